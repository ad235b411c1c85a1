import BylineClient
import TestSupport
import Testing
import Vocabulary

@Suite(.long) struct QuorumTests {
    private let office: TestOffice
    private let ada, grace, linus: TestDaemon

    init() async throws {
        office = try await TestOffice("Ada", "Grace", "Linus", policy: .quorum)
        ada = office.ada
        grace = office.grace
        linus = office.linus
    }

    @Test func `with a majority online, everybody sees a claim as pending and then as held`()
        async throws
    {
        #expect(try await ada.status.policy == "quorum")
        let held = try await ada.json("claim story")
        #expect(held.outcome == .held && held.lock?.established == true)
        try await office.agree(that: "Ada", holds: "story")
        #expect(linus.events(.pending).count == 1 && linus.events(.claimed).count == 1)
        try await grace.byline("claim story", exits: 3)
        #expect(try await grace.json("take story --yes").outcome == .held)
        try await linus.byline("take story --agent linter --force")
        #expect(try await linus.lock(of: "story")?.holder.agent == "linter")
        #expect(try await linus.release("story").outcome == .released)
    }

    @Test func `a minority's claim stays pending, lists the missing acks, and can be released`()
        async throws
    {
        await office.cut([ada], from: [grace, linus])
        #expect(try await ada.claim("story").outcome == .pending)
        await office.advance(by: .seconds(1))
        let lock = try #require(try await ada.lock(of: "story"))
        #expect(lock.state == .pending && lock.missing?.count == 1)
        #expect(lock.missing?.members.map(\.editor) == ["Grace", "Linus"])
        #expect(try await ada.status.pending == ["story"])
        try await ada.byline("status", saying: "is waiting for 1 more confirmation")
        try await ada.byline("locks", saying: "pending", "needs 1 more from")
        #expect(try await ada.presence(of: ada)?.editing == [])
        #expect(try await ada.release("story").outcome == .released)
        #expect(try await ada.client.locks().isEmpty)
        #expect(ada.events(.withdrawn).count == 1)
        try await ada.byline("release story", exits: 3)
    }

    @Test func `two sides of a partition never both hold, and the minority is notified once`()
        async throws
    {
        await office.cut([ada], from: [grace, linus])
        #expect(try await ada.claim("story").outcome == .pending)
        try await grace.hold("story")
        try await office.advance(by: .seconds(4), while: "only Grace holds it") {
            try await [ada.lock(of: "story")?.state, grace.lock(of: "story")?.state] == [
                .pending, .held,
            ]
        }
        await office.heal()
        try await office.agree()
        try await office.agree(that: "Grace", holds: "story")
        await office.advance(by: .seconds(2))
        #expect(ada.events(.lost).map(\.reason) == [.outvoted])
        #expect(try await office.values { try await $0.client.locks().count } == [1])
    }

    @Test func `the history omits a pending claim`() async throws {
        try await ada.hold("story")
        for machine in [grace, linus] { await machine.crash() }
        #expect(try await ada.claim("match").outcome == .pending)
        let tenures = try await ada.json("history --evidence", as: History.self).tenures
        #expect(tenures.map(\.article) == ["story"])
        #expect(tenures.first?.changes?.map(\.change) == [.claimed, .certified])
    }
}
