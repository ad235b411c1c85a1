import Logging
import Newsroom
import Synchronization
import TestSupport
import Testing

@testable import NewsroomAPI
@testable import Node

/// The lines that Ada's daemon writes at the level `debug`.
@Suite(.long) struct ProtocolLogTests {
    private final class Lines: Sendable {
        let all = Mutex<[(message: String, fields: [String: String])]>([])
    }

    private struct Recording: LogHandler {
        let lines: Lines
        var metadata = Logger.Metadata()
        var logLevel = Logger.Level.debug

        subscript(metadataKey key: String) -> Logger.Metadata.Value? {
            get { metadata[key] }
            set { metadata[key] = newValue }
        }

        func log(event: LogEvent) {
            let fields = (event.metadata ?? [:]).mapValues(\.description)
            lines.all.withLock { $0.append(("\(event.message)", fields)) }
        }
    }

    private let office: TestOffice
    private let ada, grace: TestDaemon
    private let lines = Lines()

    init() async throws {
        office = try await TestOffice("Ada", "Grace")
        ada = office.ada
        grace = office.grace
        ada.logger = Logger(label: "test") { [lines] _ in Recording(lines: lines) }
        await ada.stop()
        try await ada.start()
        try await office.agree()
    }

    private func fields(of message: String) -> [[String: String]] {
        lines.all.withLock { $0.filter { $0.message == message }.map(\.fields) }
    }

    @Test func `a conflict is logged once, with the stamps of both claims`() async throws {
        await office.cut([ada], from: [grace])
        for machine in [ada, grace] { try await machine.hold("story") }
        await office.heal()
        try await office.advance(until: "the conflict is settled", within: .seconds(8)) {
            !fields(of: "settled a conflict").isEmpty
        }
        await office.advance(by: .seconds(10))
        let claims = fields(of: "sent a claim") + fields(of: "received a claim")
        let settled = try #require(fields(of: "settled a conflict").first)
        // The winner claims a second time, for a token above the loser's.
        #expect(Set(claims.map { [$0["author"], $0["lamport"]] }).count == claims.count)
        #expect(fields(of: "settled a conflict").count == 1)
        for side in ["winner", "loser"] {
            let claim = try #require(claims.first { $0["author"] == settled[side] })
            #expect(claim["lamport"] == settled[side + "Lamport"])
        }
    }

    @Test func `a member that mDNS reports is logged once`() async throws {
        let state = try await #require(ada.run).newsroom.node.read { $0 }
        let member = try await #require(grace.run).newsroom.node.read { $0.member }
        let address = DiscoveredAddress(Endpoint(host: "10.0.0.9", port: 7_947), of: member)
        var log = try #require(ProtocolLog(to: ada.logger))
        for _ in 0..<2 { log.record(.discovered([address]), [], in: state) }
        #expect(
            fields(of: "found a member").filter { $0["at"] == "10.0.0.9:7947" } == [
                ["member": "Grace", "at": "10.0.0.9:7947", "by": "mDNS"]
            ])
    }
}
