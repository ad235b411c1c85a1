import BylineClient
import TestSupport
import Testing

@Suite(.long) struct AskingTests {
    private let office: TestOffice
    private let ada, grace, linus: TestDaemon

    init() async throws {
        office = try await TestOffice("Ada", "Grace", "Linus")
        ada = office.ada
        grace = office.grace
        linus = office.linus
        try await ada.hold("story")
    }

    @Test func `a holder is notified of a request, and can decline, name a time, or give`()
        async throws
    {
        try await grace.byline("ask story 'only a comma'")
        #expect(
            ada.events(.asked).map { [$0.by?.editor, $0.message] } == [["Grace", "only a comma"]])
        try await ada.byline("answer story --decline")
        #expect(try await ada.line(for: "story") == [])
        try await grace.byline("ask story")
        try await ada.byline("answer story Grace --in 20m")
        #expect(grace.events(.answered).map(\.answer) == [.decline, .later])
        #expect(try await ada.lock(of: "story")?.line.map(\.asks) == [false])
        try await linus.perform(.ask, "story")
        #expect(ada.events(.asked).count == 3)
        try await ada.byline("answer story Linus --give")
        try await office.agree(that: "Linus", holds: "story")
        #expect(try await linus.release("story").next?.editor == "Grace")
        try await office.agree(that: "Grace", holds: "story")
        #expect(grace.events(.given).map(\.by?.editor) == ["Linus"])
    }

    @Test func `a new watcher receives a request until it is answered, also after a restart`()
        async throws
    {
        try await grace.byline("ask story 'only a comma' --within 10m")
        #expect(try await linus.lock(of: "story")?.line.map(\.asks) == [true])
        for _ in 1...2 {
            let asked = try await ada.replayed(.asked)
            #expect(asked.map { [$0.by?.editor, $0.message] } == [["Grace", "only a comma"]])
            #expect((1...600).contains(asked.first?.seconds ?? 0))
        }
        #expect(try await linus.replayed(.asked).isEmpty)
        try await ada.restart()
        try await office.agree()
        #expect(try await ada.replayed(.asked).count == 1)
        try await ada.perform(.answer, "story") { $0.answer = .decline }
        #expect(try await ada.replayed(.asked).isEmpty)
    }

    @Test func `the shortest request does not take an article from an active holder`() async throws
    {
        let asked = try await grace.json("ask story --within 1s")
        #expect(asked.text.contains("have 30 s to answer"))
        let wait = try await TestWait(grace, for: "story") { $0.question = asked.question }
        await office.advance(by: .seconds(32))
        try #require(grace.events(.answered).map(\.answer) == [.busy])
        let answer = try #require(try await wait.end())
        #expect(answer.outcome == .refused && answer.text.contains("may be working on"))
        try await office.agree(that: "Ada", holds: "story")
    }

    @Test func `a decline is kept and delivered even if both daemons crash first`() async throws {
        try await grace.perform(.ask, "story") { $0.seconds = 4 }
        await grace.crash()
        try await ada.byline("answer story --decline --message 'not now'")
        try await ada.restart(isCrash: true)
        try await grace.start()
        await office.advance(by: .seconds(8))
        #expect(try await grace.notices.map(\.answer) == [.decline])
        #expect(try await grace.holder(of: "story") == "Ada")
        #expect(try await ada.replayed(.asked).isEmpty)
        #expect(ada.events(.asked).count == 1)
        try await grace.restart(isCrash: true)
        try await grace.byline(
            "notices", saying: "Ada declined your request for story, saying \"not now\"")
        #expect(try await grace.notices.isEmpty)
    }

    @Test func `a request that expired while its daemon was off leaves a notice and no claim`()
        async throws
    {
        try await grace.perform(.ask, "story") { $0.seconds = 30 }
        for machine in [linus, grace] { await machine.stop() }
        try await office.advance(by: .seconds(46), while: "Ada keeps it") {
            try await ada.holder(of: "story") == "Ada"
        }
        try await ada.release("story")
        try await grace.start()
        let text = "your request for story expired. You are no longer in line. It is free now"
        try await office.advance(until: "the notice describes the present", within: .seconds(10)) {
            try await grace.notices.map(\.text) == [text]
        }
        #expect(try await office.values { try await $0.client.locks() } == [[]])
    }

    @Test func `each misuse of ask and answer has its exit status and an explanation`() async throws
    {
        try await ada.byline("ask story", exits: 3, saying: "no need to ask")
        try await ada.byline("ask essay", exits: 3, saying: "nobody holds essay. You can claim it")
        try await ada.byline("ask story --within 2d", exits: 64, saying: "86400")
        try await ada.byline(
            "answer story --decline", exits: 3, saying: "nobody is asking you for story")
        try await ada.byline("answer essay --give", exits: 3, saying: "nothing to answer")
        try await ada.byline("answer story", exits: 64, saying: "specify exactly one")
        try await grace.perform(.ask, "story")
        try await ada.byline("answer story Linus --decline", exits: 3, saying: "Grace")
    }

    @Test func `a key prefix identifies a member wherever a name does`() async throws {
        let key = try await grace.member.prefix(8)
        try await grace.perform(.ask, "story")
        try await ada.byline("answer story \(key) --decline")
        try await ada.byline("give story \(key)")
        try await ada.byline("devices --add \(key)")
        try await ada.byline("history --editor \(key)", saying: "Grace")
        try await ada.byline("give story \(key.prefix(7))", exits: 1)
    }

    @Test func `an editor who asks and then takes over is not told that it is her turn`()
        async throws
    {
        try await grace.perform(.ask, "story")
        try await grace.takeNow("story")
        try await office.agree(that: "Grace", holds: "story")
        let gift = try #require(grace.events(.given).first)
        #expect(gift.editorText?.hasPrefix("You took over story.") == true)
        // A time would be in the daemon's zone, and the board shows this beside its own times.
        let explanation = try await grace.client.explain("story")
        #expect(explanation.editorText?.hasPrefix("You hold story. ") == true)
    }
}
