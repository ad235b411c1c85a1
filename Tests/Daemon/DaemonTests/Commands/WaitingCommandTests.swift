import APITestSupport
import BylineClient
import TestSupport
import Testing
import Vocabulary

@testable import LocalAPI

/// Tests how the real program waits for a claim that is not decided immediately.
@Suite(.long, .timeLimit(.minutes(3))) struct WaitingCommandTests {
    private var pending: Regex<Substring> { /byline: your claim of budget is waiting for .*\n/ }

    @Test func `a pending claim is sent once, and then only waits for acks`() async throws {
        let (ada, grace) = try await TestOffice.pair(policy: .quorum)
        await grace.setDisk(.stalled)
        let calls = try await ada.serve { server in
            let claim = ada.spawn("claim", "budget", at: server)
            try await claim.prints("is waiting", advancing: .seconds(1))
            let late = try await claim.result()
            #expect(late.status == 4 && late.errors.wholeMatch(of: pending) != nil, "\(late)")
        }
        try #require(
            calls.map(\.request.path) == ["/v1/locks/budget/claim", "/v1/locks/budget/wait"])
        let request = try calls[1].body(of: .wait)
        #expect(request.acksOnly && request.seconds.map { $0 <= 2 } == true)
    }

    @Test func `a waiter prints every change of its state`() async throws {
        let office = try await TestOffice("Ada", "Grace", "Linus", policy: .quorum)
        await office.cut([office.ada], from: [office.grace, office.linus])
        try await office.grace.claim("budget")
        let waiting = office.ada.spawn("claim", "budget", "--wait")
        try await waiting.prints("is waiting for")
        await office.heal()
        try await waiting.prints("number 1 in line", advancing: .seconds(1))
        try await office.grace.release("budget")
        try await waiting.prints("You hold budget", advancing: .seconds(1))
        let done = try await waiting.result()
        #expect(done.status == 0 && done.output.hasPrefix("You hold budget"), "\(done)")
        let said = done.errors.split(separator: "\n")
        // The claim that follows the release may be seen pending, too.
        try #require((2...3).contains(said.count), "\(done)")
        #expect(said[1].contains("number 1 in line"), "\(done)")
        #expect(said.count { $0.contains("is waiting for") } == said.count - 1, "\(done)")
    }

    @Test func `an asker gets the answer after a daemon outage`() async throws {
        let office = try await TestOffice("Ada", "Grace", "Linus")
        let ada = office.ada
        let grace = office.grace
        try await ada.lose("essay", to: grace)
        try await grace.claim("mayor")
        let asking = ada.spawn("ask", "mayor", "--wait")
        try await asking.prints("number 1 in line")
        try await office.linus.perform(.wait, "mayor")
        await ada.crash()
        try await ada.start()
        try await asking.prints("the daemon is back")
        await office.advance(by: .seconds(6))
        #expect(try await grace.lock(of: "mayor")?.line.map(\.who.editor) == ["Ada", "Linus"])
        try await grace.perform(.answer, "mayor") {
            $0.answer = .later
            $0.seconds = 600
        }
        try await asking.prints("expects to finish")
        #expect(try await ada.notices.map(\.name) == [.lost, .answered], "neither is seen")
        try await grace.release("mayor")
        let done = try await asking.result()
        #expect(done.status == 0 && done.errors.contains("expects to finish"), "\(done)")
        #expect(try await ada.notices.map(\.name) == [.lost], "the article outdates the answer")
    }

    @Test func `a client can send another request immediately after a wait ends`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let request = WaitRequest(seconds: 1, acksOnly: true)
        for _ in 1...50 {
            for try await _ in try await ada.client.waiting(for: "budget", request) {}
            _ = try await ada.client.locks()
        }
    }

    @Test func `a claim that is still pending at the timeout exits with 4`() async throws {
        let (ada, grace) = try await TestOffice.pair(policy: .quorum)
        await grace.setDisk(.stalled)
        let waiting = ["claim", "budget", "--wait"]
        let said = try await ada.command(waiting + ["0s"])
        #expect(said.status == 4)
        #expect(said.output.isEmpty)
        #expect(said.errors.wholeMatch(of: pending) != nil, "\(said)")
        let json = try await ada.command(waiting + ["0", "--json"])
        #expect(json.status == 4)
        #expect(try json.decoded(LockAnswer.self).outcome == .pending)
        let wrong = try await ada.command(waiting + ["soon"])
        #expect(wrong.status == 64)
    }

    @Test func `waiting in line prints the position, and exits with 3 at the timeout`() async throws
    {
        let (ada, _) = try await TestOffice.pair()
        let waiting = ada.spawn("claim", "mayor", "--wait", "30s")
        try await waiting.prints("you are number 1 in line")
        await ada.world.advance(by: .seconds(31))
        let late = try await waiting.result()
        #expect(late.status == 3)
        #expect(late.output.isEmpty)
        let held = try await ada.command("claim", "budget", "--wait")
        #expect(held.status == 0, "\(held)")
        #expect(held.output == "You hold budget.\n")
    }

    @Test func `a waiter gets the article, or is notified that it left the line`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        let leaving = ada.spawn("claim", "mayor", "--wait")
        try await leaving.prints("in line")
        try await ada.perform(.unwait, "mayor")
        let left = try await leaving.result()
        #expect(left.status == 3 && left.errors.contains("you are no longer waiting"), "\(left)")

        let request = try await ada.serve { server in
            let waiting = ada.spawn("claim", "mayor", "--wait", at: server)
            try await waiting.prints("in line")
            try await grace.release("mayor")
            let held = try await waiting.result()
            #expect(held.status == 0 && held.output.hasPrefix("You hold mayor."), "\(held)")
            #expect(held.errors.contains("you are number 1 in line"), "\(held)")
        }.first?.body(of: .wait)
        #expect(request?.lasting == true && request?.session?.count == 32)
        #expect(try await ada.holder(of: "mayor") == "Ada")
    }

    @Test func `ask --wait prints the answer, and succeeds only if it gets the article`()
        async throws
    {
        let (ada, grace) = try await TestOffice.pair()
        let asked = try await ada.command("ask", "mayor", "please", "--within", "90s")
        #expect(asked.status == 0, "\(asked)")
        #expect(
            asked.output.contains("Grace for mayor") && asked.output.contains("90 s"))
        let declined = ada.spawn("ask", "mayor", "--wait")
        try await declined.prints("number 1 in line")
        try await grace.perform(.answer, "mayor") { $0.answer = .decline }
        let no = try await declined.result()
        #expect(no.status == 3 && no.errors.contains("Grace declined"), "\(no)")

        let waiting = ada.spawn("ask", "mayor", "--wait")
        try await waiting.prints("number 1 in line")
        try await grace.perform(.answer, "mayor") {
            $0.answer = .later
            $0.seconds = 600
        }
        try await waiting.prints("expects to finish")
        try await grace.release("mayor")
        let yes = try await waiting.result()
        #expect(yes.status == 0 && yes.errors.contains("Grace expects to finish"), "\(yes)")
    }
}
