import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

@testable import LocalAPI

/// Tests take-overs, activity and revisions through the command line and the API.
@Suite(.long, .timeLimit(.minutes(3))) struct TakingCommandTests {
    @Test func `take sends the reason, the confirmation and the force flag`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let words = ["take", "mayor", "--yes", "--reason", "deadline", "--revision", "42"]
        let request = try await ada.serve { server async throws in
            #expect(try await Command.run(words, home: server.home).status == 0)
        }.last?.body(of: .take)
        #expect(request == TakeRequest(reason: "deadline", confirmed: true, revision: "42"))
    }

    @Test func `an agent is refused without a prompt, unless it passes --force`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let terminal = try PseudoTerminal()
        try terminal.type("y\n")
        let refused = try await Command(
            ["take", "mayor", "--agent", "linter", "--json"], home: ada.home.state,
            input: terminal.user
        ).result()
        #expect(refused.status == 3)
        #expect(try refused.decoded(LockAnswer.self).refusal == .agentMustForce)
        let taken = try await ada.command("take", "mayor", "--agent", "linter", "--force")
        #expect(taken.status == 0)
        let locks = try await ada.command("locks")
        #expect(locks.output.contains("you (linter)"))
    }

    @Test func `take asks before it leaves an offline colleague's unsaved changes behind`()
        async throws
    {
        let (ada, grace) = try await TestOffice.pair()
        try await grace.byline("unsaved mayor")
        await ada.world.advance(by: .seconds(1))
        await grace.crash()
        await ada.world.advance(by: .seconds(30))
        let refused = try await ada.command("take", "mayor")
        #expect(refused.status == 3 && refused.errors.contains("has unsaved changes in mayor"))
        #expect(!refused.errors.contains("working") && !refused.errors.contains("byline ask"))
        try await ada.byline("take mayor --yes")
    }

    @Test func `an agent's release of all articles leaves the user's locks`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        try await ada.byline("claim derby --reserve")
        try await ada.byline("claim budget --agent linter")
        try await ada.byline("release derby --agent linter", exits: 3, saying: "an agent cannot")
        try await ada.byline("release --all --agent linter")
        await ada.world.advance(by: .seconds(1))
        #expect(try await grace.client.locks().map(\.article) == ["derby", "mayor"])
    }

    @Test func `asking ends an away note, and the answer says so`() async throws {
        let (ada, _) = try await TestOffice.pair()
        try await ada.byline("away lunch")
        try await ada.byline("ask mayor", saying: "away note has ended")
    }

    @Test func `a claim warns if its revision is not the last one saved`()
        async throws
    {
        let (ada, grace) = try await TestOffice.pair()
        for revision in ["41", "42"] {
            try await grace.claim("budget")
            try await grace.release("budget") { $0.revision = revision }
        }
        let same = try await ada.command("claim", "budget", "--revision", "42")
        #expect(same.status == 0 && same.errors.isEmpty)
        let other = try await ada.command("claim", "budget", "--revision", "41")
        #expect(other.status == 0)
        #expect(
            other.errors == "byline: warning: Grace saved revision 42 of budget, "
                + "but you have 41. Fetch the latest revision before you edit\n")
        let json = try await ada.command("claim", "budget", "--revision", "41", "--json")
        let answer = try json.decoded(LockAnswer.self)
        #expect(answer.warning != nil && answer.lock?.lastRevision?.revision == "42")
        let check = try await ada.command("check", "budget", "--revision", "41")
        #expect(check.status == 3 && check.errors.contains("42"))
        let current = try await ada.command("check", "budget", "--revision", "42")
        #expect(current.status == 0)
        _ = try await ada.command("release", "budget", "--revision", "43")
        #expect(try await grace.claim("budget").lock?.lastRevision?.revision == "43")
    }

    @Test func `view reports the article while its command runs, and claims nothing`()
        async throws
    {
        let (ada, _) = try await TestOffice.pair()
        let viewed = try await ada.command(
            "view", "budget", "--", "sh", "-c", #""$0" who --json; exit 7"#,
            Command.executable().path)
        #expect(viewed.status == 7)
        let own = try viewed.decoded([Presence].self).first { $0.isSelf }
        #expect(own?.activity == .active && own?.viewing == ["budget"] && own?.editing == [])
        #expect(try await ada.lock(of: "budget") == nil)
        let missing = try await ada.command("view", "budget", "--", "no-such-command")
        #expect(missing.status == 127)
    }

    @Test func `the suggested take-over keeps the flag of an earlier refusal`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        try await grace.byline("unsaved mayor")
        await ada.unplug()
        await ada.world.advance(by: .seconds(30))
        try await ada.byline("take mayor --offline", exits: 3, saying: "take mayor --offline --yes")
    }

    @Test func `an agent can release an article that it has taken back`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        try await ada.byline("claim essay --agent linter")
        try await grace.byline("take essay --agent speller")
        try await ada.byline("undo essay --agent linter")
        try await ada.byline("release essay --agent linter")
    }

    @Test func `a view without a command lasts until it is interrupted`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let view = ada.spawn("view", "budget")
        try await view.prints("until you press Ctrl-C")
        #expect(try await view.result(interrupting: true).status == 0)
    }

    @Test func `who shows idle members and the articles that agents hold`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        for machine in [ada, grace] { machine.setClock(aheadBy: .seconds(-4_000)) }
        try await grace.claim("b") { $0.agent = "linter" }
        let session = try await grace.openSession()
        try await grace.client.report(ActivityRequest(state: .idle, viewing: ["c"]), in: session.id)
        await ada.world.advance(by: .seconds(125))
        let presence = try #require(try await ada.presence(of: grace))
        #expect(try APICoding.decode(Presence.self, from: APICoding.encode(presence)) == presence)
        let who = try await ada.command("who")
        #expect(who.output.contains("idle 66 min  b (linter), mayor, reading c"), "\(who)")
    }
}
