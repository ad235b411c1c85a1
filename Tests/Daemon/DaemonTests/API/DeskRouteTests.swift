import APITestSupport
import BylineClient
import TestSupport
import Testing

@testable import LocalAPI

/// Tests lists and streams that are filtered by desk.
@Suite(.long, .timeLimit(.minutes(3))) struct DeskRouteTests {
    private let ada, grace: TestDaemon

    init() async throws {
        (ada, grace) = try await TestOffice.pair()
        try await ada.claim("match") { $0.desk = "sports" }
        try await grace.claim("vote") { $0.desk = "politics" }
    }

    @Test func `locks and presence are filtered by desk`() async throws {
        let lock = try await ada.lock(of: "match")
        #expect(try await ada.client.locks(desk: "sports") == [lock])
        let mine = try await ada.http("GET /v1/locks?mine=true")
        #expect(mine.contains("match") && !mine.contains("mayor"))
        #expect(try await ada.client.locks(desk: "a&b=c").isEmpty)
        #expect(try await ada.client.locks().count == 3)
        let politics = try await ada.client.presence(desk: "politics")
        #expect(politics.map(\.editor) == ["Grace"])
        #expect(try await ada.client.presence(desk: "arts").isEmpty)
    }

    @Test func `a filtered stream has its desk's events, member events and every loss`()
        async throws
    {
        let stream = try await ada.client.events(EventFilter(desk: "sports"))
        try await grace.claim("race") { $0.desk = "sports" }
        try await grace.release("race")
        try await ada.lose("essay", to: grace)
        await grace.crash()
        await ada.world.advance(by: .seconds(21))
        #expect(ada.events(.orphaned).count == 2)
        try ada.hub.publish(.change(.withdrawn, of: "race", desk: "sports", lock: nil))
        try ada.hub.finish()
        var told: [String] = []
        for try await event in stream where event.name != .refreshed && event.article != "match" {
            told.append("\(event.name.rawValue) \(event.article ?? "-")")
        }
        #expect(
            told == [
                "snapshot -", "caughtUp -", "claimed race", "released race", "lost essay",
                "memberGone -", "withdrawn race",
            ])
    }

    @Test func `commands filter by desk, and report an empty result`() async throws {
        let locks = try await ada.command("locks", "--desk", "SPORTS")
        #expect(locks.output.contains("match") && !locks.output.contains("mayor"))
        let who = try await ada.command("who", "--desk", "Politics")
        #expect(who.output.contains("Grace") && !who.output.contains("Ada"))
        let none = try await ada.command("locks", "--desk", "nope")
        #expect(none.status == 0 && none.output == "No article of the desk nope is held.\n")
        let nobody = try await ada.command("who", "--desk", "nope")
        #expect(nobody.output == "Nobody is editing an article of the desk nope.\n")
        let watch = ada.spawn("watch", "--desk", "Sports")
        try await watch.prints("Held:")
        try await grace.claim("essay")
        try await ada.release("match")
        try await watch.prints("released")
        let lines = try await watch.result(interrupting: true).output.split(separator: "\n")
        try #require(lines.count == 2)
        #expect(lines[0].hasSuffix("Held: match (you)."))
        #expect(lines[1].hasSuffix(" released match."))
    }

    @Test(arguments: ["who", "locks", "watch", "history"])
    func `an empty or overlong desk name is a usage error`(command: String) async throws {
        let long = String(repeating: "d", count: 65)
        for (desk, cause) in [("", "is empty"), (long, "at most 64")] {
            let result = try await Command.run([command, "--desk", desk], home: "/nowhere")
            #expect(result.status == 64 && result.errors.contains("the desk's name"))
            #expect(result.errors.contains(cause))
        }
    }

    @Test(arguments: ["presence", "locks", "events"])
    func `an invalid query is rejected`(route: String) async throws {
        for query in ["desk=", "dsk=sports", "desk=%", "desk=a&desk=b"] {
            let raw = try await ada.http("GET /v1/\(route)?\(query)")
            #expect(raw.hasPrefix("HTTP/1.1 400 ") && raw.contains("badRequest"), "\(raw)")
        }
    }
}
