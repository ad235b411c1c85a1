import BylineClient
import Foundation
import Testing

@testable import Seats

@Suite struct SeatRegistryTests {
    private let now = Date(timeIntervalSince1970: 1_800_000_000)
    private var registry = SeatRegistry(
        seats: ["Mia", "Noor"].map { .init(name: $0, member: $0.lowercased(), directory: $0) })

    private mutating func signIn(_ member: String) throws -> String {
        let code = registry.issueCode(for: member, until: now + 60)
        let token = registry.redeem(code, at: now)
        return try #require(token)
    }

    @Test
    mutating func `previewing a sign-in link does not use it up, and signing out ends one browser`()
        throws
    {
        let code = registry.issueCode(for: "mia", until: now + 60)
        #expect(registry.name(for: code, at: now) == "Mia")
        let tokens = [registry.redeem(code, at: now), try signIn("mia")].compactMap(\.self)
        #expect(registry.name(for: code, at: now) == nil)
        let pageCode = registry.issueCode(for: "mia", until: now + 60, endingWith: tokens[0])
        let pageToken = registry.redeem(pageCode, at: now)
        registry.signOut(tokens[0], at: now)
        let names = (tokens + [try #require(pageToken)]).map {
            registry.seat(of: $0, at: now)?.name
        }
        #expect(names == [nil, "Mia", nil])
    }

    @Test mutating func `a guest's different alerts are all kept until she has seen them`() {
        for text in ["overwritten", "opened", "opened"] {
            registry.add(Event(.fileChanged, text, of: "a"), for: "mia")
        }
        #expect(registry.seats.map { $0.alerts?.map(\.text) } == [["overwritten", "opened"], nil])
        registry.removeAlerts(about: "a", for: "mia")
        #expect(registry.seats[0].alerts == [])
    }

    @Test mutating func `a sign-in link works once, and not after it expires`() {
        let codes = (0..<2).map { _ in registry.issueCode(for: "mia", until: now + 60) }
        let tokens = [(0, 59), (0, 59), (1, 60)].map {
            registry.redeem(codes[$0], at: now + Double($1))
        }
        #expect(tokens.map { $0 != nil } == [true, false, false])
    }

    @Test mutating func `a token belongs to one seat, and cannot be used as a sign-in code`() throws
    {
        let tokens = [try signIn("mia"), try signIn("noor")]
        let names = tokens.map { registry.seat(of: $0, at: now)?.name }
        let again = registry.redeem(tokens[0], at: now)
        #expect(names == ["Mia", "Noor"] && again == nil)
        let stored = String(decoding: try JSONEncoder().encode(registry), as: UTF8.self)
        #expect(!stored.contains(tokens[0]))
    }

    @Test mutating func `a revocation ends one seat's tokens and links`() throws {
        let tokens = [try signIn("mia"), try signIn("noor")]
        let code = registry.issueCode(for: "mia", until: now + 60)
        registry.revoke("mia")
        let names = tokens.map { registry.seat(of: $0, at: now)?.name }
        let token = registry.redeem(code, at: now)
        #expect(names == [nil, "Noor"] && token == nil)
    }

    @Test mutating func `a token lasts for 90 days after its last use`() throws {
        let token = try signIn("mia")
        let works = [89.0, 178, 269].map { registry.seat(of: token, at: now + $0 * 86_400) != nil }
        #expect(works == [true, true, false])
    }

    @Test mutating func `the host's sign-in link stays valid however many links the guest creates`()
    {
        let first = registry.issueCode(for: "mia", until: now + 86_400)
        for _ in 0..<100 { _ = registry.issueCode(for: "mia", until: now + 300) }
        #expect(registry.seats[0].links.count == SeatLimits.secrets)
        let token = registry.redeem(first, at: now)
        #expect(token != nil)
    }
}
