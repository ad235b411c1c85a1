import BylineClient
import Crypto
import Foundation
import TestSupport
import Testing
import Vocabulary

@testable import NewsroomAPI
@testable import Storage

extension TestDaemon {
    fileprivate func history(_ options: String) async throws -> [PastTenure] {
        try await json("history " + options, as: History.self).tenures
    }

    /// The parts of the history that are the same on every machine.
    fileprivate func outline() async throws -> [[String?]] {
        try await client.history().tenures.map {
            [$0.article, $0.holder.editor, "\($0.since)", $0.end?.way.rawValue, $0.end?.by?.editor]
        }
    }
}

extension PastTenure.Change {
    /// Verifies it as another program would: a member's id is its Ed25519 key in hexadecimal.
    fileprivate func isSigned(by member: String) throws -> Bool {
        let bytes = member.matches(of: /../).compactMap { UInt8($0.output, radix: 16) }
        return try Curve25519.Signing.PublicKey(rawRepresentation: bytes).isValidSignature(
            signature, for: content)
    }
}

@Suite(.long) struct HistoryTests {
    private let office: TestOffice
    private let ada, grace: TestDaemon

    init() async throws {
        office = try await TestOffice("Ada", "Grace")
        ada = office.ada
        grace = office.grace
    }

    private func claimTakeAndRelease() async throws {
        try await ada.claim("story") { $0.desk = "politics" }
        try await grace.hold("story", by: .take)
        try await grace.release("story")
        try await grace.claim("match") { $0.desk = "sports" }
    }

    @Test func `two machines record the same claim, take-over and release, and only once`()
        async throws
    {
        try await claimTakeAndRelease()
        for machine in office.machines {
            let story = try await machine.history("story")
            try #require(story.map(\.holder.editor) == ["Ada", "Grace"])
            #expect(story.map(\.end?.way) == [.takenOver, .released])
            #expect(story.map(\.end?.by?.editor) == ["Grace", nil])
            #expect(story[0].end?.at == story[1].since && story.allSatisfy { $0.changes == nil })
            let match = try await machine.history("match")
            #expect(match.map(\.holder.editor) == ["Grace"] && match[0].end == nil)
        }
        let before = try await ada.outline()
        try await ada.restart()
        await office.advance(by: .seconds(5))
        #expect(try await office.values { try await $0.outline() } == [before])
    }

    @Test func `the history can be filtered and exported, and a wrong filter is explained`()
        async throws
    {
        try await claimTakeAndRelease()
        // U+017F is a long s, which SQLite's NOCASE does not know.
        #expect(try await ada.history("--desk \u{17F}PORTS").map(\.article) == ["match"])
        #expect(try await ada.history("--editor Ada").map(\.article) == ["story"])
        let tenures = try await ada.history("--since 1h")
        #expect(tenures.count == 3)
        for tenure in tenures {
            // The command would refuse a simulated time, which lies in its future.
            let then = try await ada.client.history(HistoryQuery(at: tenure.since))
            #expect(then.tenures.map(\.claim).contains(tenure.claim))
        }
        let past = try await ada.json("history --at '2020-01-01 15:00'", as: History.self)
        #expect(past.tenures.isEmpty && past.begins != nil)
        #expect(try await ada.history("--until 2020-01-01").isEmpty)
        #expect(try await ada.byline("history story --csv").ranges(of: "\r\n").count == 3)
        try await ada.byline("history --editor Eve", exits: 1, saying: "Ada, Grace")
        try await ada.byline("history --desk sport", exits: 1, saying: "politics, sports")
        try await ada.byline("history --at teatime", exits: 64)
    }

    @Test func `each change has its holder's signature as evidence`() async throws {
        try await claimTakeAndRelease()
        let tenures = try await ada.history("story --evidence") + grace.history("story --evidence")
        #expect(tenures.count == 4)
        for tenure in tenures {
            let changes = try #require(tenure.changes)
            #expect(changes.first?.change == .claimed && changes.last?.change == .released)
            for change in changes {
                #expect(try change.isSigned(by: tenure.holder.member))
                #expect(try !change.isSigned(by: String(repeating: "0a", count: 32)))
            }
        }
    }

    @Test func `a give, a release to the line and an answer are all recorded as given`()
        async throws
    {
        try await ada.hold("story")
        try await ada.perform(.give, "story") { $0.to = "Grace" }
        try await ada.perform(.wait, "story")
        #expect(try await grace.release("story").next?.editor == "Ada")
        try await office.agree(that: "Ada", holds: "story")
        try await grace.perform(.ask, "story")
        try await ada.byline("answer story --give")
        try await office.agree(that: "Grace", holds: "story")
        for machine in office.machines {
            let tenures = try await machine.client.history().tenures
            #expect(tenures.map(\.holder.editor) == ["Ada", "Grace", "Ada", "Grace"])
            #expect(tenures.map(\.end?.way) == [.given, .given, .given, nil])
            #expect(tenures.map(\.end?.by?.editor) == ["Grace", "Ada", "Grace", nil])
        }
        try await ada.byline("history", saying: "given to Grace")
    }

    @Test func `all machines record the same loss after a partition`() async throws {
        let linus = try await office.join("Linus")
        try await office.agree()
        await office.cut([ada], from: [grace, linus])
        for machine in [ada, grace] { try await machine.hold("story") }
        #expect(try await ada.history("story").map(\.holder.editor) == ["Ada"])
        await office.heal()
        try await office.agree(that: "Grace", holds: "story", within: .seconds(8))
        try await office.advance(until: "all have the same history", within: .seconds(8)) {
            try await office.values { try await $0.outline() }.count == 1
        }
        let tenures = try await linus.history("story")
        #expect(tenures.map(\.holder.editor) == ["Ada", "Grace"])
        #expect(tenures.map(\.end?.way) == [.lost, nil] && tenures[0].end?.by?.editor == "Grace")
    }

    @Test func `a machine that was offline fetches the missed history with its evidence`()
        async throws
    {
        let linus = try await office.join("Linus")
        try await ada.hold("story")
        try await office.agree()
        await linus.stop()
        // The replicated state keeps only a member's newest claim of each article.
        for round in 1...3 {
            for machine in [grace, ada] { try await machine.hold("story", by: .take) }
            try await grace.hold("match \(round)")
            try await grace.release("match \(round)")
        }
        let tenures = try await ada.client.history().tenures
        #expect(tenures.count == 10 && tenures.count { $0.end == nil } == 1)
        let outline = try await ada.outline()
        try await linus.start()
        try await office.advance(until: "Linus has caught up", within: .seconds(20)) {
            try await linus.outline() == outline
        }
        for tenure in try await linus.history("story --evidence") {
            for change in try #require(tenure.changes) {
                #expect(try change.isSigned(by: tenure.holder.member))
            }
        }
        await ada.stop()
        try await linus.hold("vote")
        try await linus.release("vote")
        try await ada.start()
        try await office.advance(until: "Ada has caught up", within: .seconds(20)) {
            try await office.values { try await $0.outline() }.count == 1
        }
    }

    @Test func `a removed holder's tenure ends with the removal`() async throws {
        try await grace.hold("story")
        try await office.agree()
        await office.advance(by: .seconds(3))
        try await ada.byline("remove Grace --yes")
        let tenure = try #require(try await ada.history("story").first)
        let end = try #require(tenure.end?.at)
        #expect(tenure.end?.way == .departed && end.milliseconds > tenure.since.milliseconds)
        #expect(try await ada.client.history(HistoryQuery(at: end)).tenures.isEmpty)
        await office.advance(by: .seconds(3))
        try await ada.restart()
        try await ada.hold("story")
        let tenures = try await ada.history("story")
        #expect(tenures.map(\.end) == [tenure.end, nil])
    }

    @Test func `a colleague's claim from just before a crash gets no end`() async throws {
        await office.advance(by: .seconds(3))
        await ada.setDisk(.stalled)
        try await grace.claim("story")
        try #require(try await ada.history("story").count == 1)
        await ada.crash()
        await office.cut([ada], from: [grace])
        try await ada.start()
        try #require(try await ada.lock(of: "story") == nil, "only the journal has the claim")
        #expect(try await ada.history("story").map(\.end) == [nil])
    }

    @Test func `a removal is dated without a query`() async throws {
        let run = try #require(ada.run)
        let index = try #require(run.newsroom.tenureIndex(under: .advisory))
        let upkeep = Task { await run.newsroom.indexHistoryAtRosterChanges() }
        defer { upkeep.cancel() }
        try await grace.hold("story")
        try await office.agree()
        try await ada.byline("remove Grace --yes")
        try await eventually("the index has the end", within: .generous) {
            try await run.journal.access {
                try !index.drops(of: Data("story".utf8), from: 0, in: $0).isEmpty
            }
        }
        await office.advance(by: .seconds(60))
        let tenure = try #require(try await ada.history("story").first)
        let end = try #require(tenure.end?.at)
        #expect(end.milliseconds - tenure.since.milliseconds < 60_000)
    }

    @Test func `the history finds an editor whose name has a dotted capital I`() async throws {
        let ipek = try await TestOffice("Ada").join("İpek")
        _ = try await ipek.http("POST /v1/locks/budget/claim", body: "{}")
        await ipek.world.settle()
        #expect(try await ipek.http("GET /v1/history?editor=ipek").contains("budget"))
    }
}
