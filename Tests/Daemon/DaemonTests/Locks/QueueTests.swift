import BylineClient
import TestSupport
import Testing

@Suite(.long) struct QueueTests {
    private let office: TestOffice
    private let ada, grace, linus: TestDaemon

    init() async throws {
        office = try await TestOffice("Ada", "Grace", "Linus")
        ada = office.ada
        grace = office.grace
        linus = office.linus
        try await ada.hold("story")
    }

    @Test func `waiting editors get the article in order, and nobody gets it in between`()
        async throws
    {
        let first = try await TestWait(grace, for: "story")
        let second = try await TestWait(linus, for: "story")
        try #require(try await linus.line(for: "story") == ["Grace", "Linus"])
        #expect(try await first.says("you are number 1 in line"))
        #expect(try await second.says("you are number 2 in line"))
        let released = try await ada.json("release story")
        #expect(released.outcome == .released && released.next?.editor == "Grace")
        try await office.agree(that: "Grace", holds: "story")
        let answer = try await first.end()
        #expect(answer?.outcome == .held && answer?.lock?.holder.editor == "Grace")
        #expect(try await second.says("you are number 1 in line"))
        try await office.advance(by: .seconds(12), while: "her claim outlasts her session") {
            try await ada.holder(of: "story") == "Grace"
        }
        #expect(try await grace.release("story").next?.editor == "Linus")
        try await office.agree(that: "Linus", holds: "story")
        #expect(try await second.end()?.outcome == .held)
        #expect(ada.events(.claimed).map(\.lock?.holder.editor) == ["Ada", "Grace", "Linus"])
        #expect(ada.events(.offered).map(\.to?.editor) == ["Grace", "Linus"])
        #expect(ada.events(.released).isEmpty)
    }

    @Test func `a crashed holder's article goes to the first in line, even after her restart`()
        async throws
    {
        for machine in [grace, linus] { try await machine.perform(.wait, "story") }
        try await grace.restart(isCrash: true)
        try await office.agree()
        #expect(try await linus.line(for: "story") == ["Grace", "Linus"])
        await ada.crash()
        try await office.agree(that: "Grace", holds: "story", within: .seconds(25))
        try await ada.start()
        try await office.agree(that: "Grace", holds: "story")
        #expect(try await grace.line(for: "story") == ["Linus"])
    }

    @Test func `each misuse of the line has its exit status and an explanation`() async throws {
        try await ada.byline("claim story --wait", saying: "You hold story")
        try await ada.byline("claim --wait soon story", exits: 64, saying: "a duration such as")
        try await ada.byline(
            "unwait story", exits: 3, saying: "you hold story, so you are not in line for it")
        try await ada.byline("unwait essay", exits: 3, saying: "byline claim essay --wait")
        try await ada.byline("release essay", exits: 3, saying: "nobody holds essay")
        for command in ["give story Linus", "release story"] {
            try await grace.byline(command, exits: 3, saying: "Ada holds story, not you")
        }
    }

    @Test func `each misuse of give has its exit status and an explanation`() async throws {
        try await ada.byline("give story Ada", exits: 3, saying: "Name someone else")
        try await ada.byline("give story Eve", exits: 1, saying: "Grace, Linus")
        try await ada.byline("give essay Grace", exits: 3, saying: "nobody holds essay")
        try await ada.byline("give story", exits: 64, saying: "an article and a recipient")
        await linus.stop()
        #expect(try await ada.sees(linus) == .gone)
        try await ada.byline("give story Linus", exits: 3, saying: "Linus is offline")
        #expect(try await grace.holder(of: "story") == "Ada")
    }
}
