import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Take-over checks: an active editor is not interrupted without confirmation, and an agent never
/// takes an article from a person.
@Suite(.long) struct TakingTests {
    private let article: ArticleID
    private let cluster = Cluster(3)

    init() throws {
        article = try ArticleID("front-page")
        cluster.run(.seconds(2))
    }

    private func details(agent: String? = nil, reason: String? = nil) throws -> ClaimDetails {
        ClaimDetails(
            metadata: ClaimMetadata(agent: try agent.map { try Text($0, limit: 64) }),
            reason: try reason.map { try Text($0, limit: 256) })
    }

    private func take(
        _ index: Int, _ details: ClaimDetails = ClaimDetails(),
        _ takeoverMode: TakeoverMode = .asking
    ) -> Reply? {
        cluster[index].ask(.take(article, details, offline: false, takeoverMode))
    }

    private func refusal(_ reply: Reply?) -> RefusalReason? {
        if case .refused(_, let reason) = reply { reason } else { nil }
    }

    private var holder: MemberID? { cluster[2].lock(article)?.claim.member }

    @Test func `a take-over from an active editor needs confirmation`() {
        cluster[0].claim(article)
        cluster.run(.seconds(3))
        #expect(refusal(take(1)) == .needsConfirmation)
        #expect(cluster[0].losses.isEmpty)
        guard case .held? = take(1, ClaimDetails(), .confirmed) else {
            Issue.record("it was confirmed")
            return
        }
        cluster.settle()
        #expect(holder == cluster[1].member)
        #expect(cluster[0].losses.count == 1)
    }

    @Test func `the previous holder learns who took the article, when and why`() throws {
        cluster[0].claim(article)
        cluster.run(.seconds(3))
        _ = take(1, try details(reason: "deadline"), .confirmed)
        cluster.run(.seconds(1))
        let winner = try #require(cluster[0].losses.first?.winner)
        #expect(winner.member == cluster[1].member)
        #expect(winner.reason?.description == "deadline")
        #expect(winner.since > .unknown)
        cluster.settle()
    }

    @Test func `a take-over from an editor who was idle for two minutes needs no confirmation`() {
        cluster[0].claim(article)
        cluster.run(.seconds(115))
        #expect(refusal(take(1)) == .needsConfirmation)
        cluster.run(.seconds(10))
        #expect(refusal(take(1)) == nil)
        cluster.run(.seconds(1))
        #expect(holder == cluster[1].member)
        cluster.settle()
    }

    @Test func `a take-over from a holder that is gone needs no confirmation`() {
        cluster[0].claim(article)
        cluster.run(.seconds(2))
        cluster.crash(0)
        cluster.run(.seconds(7))
        #expect(refusal(cluster[1].claim(article)) == .heldByOther, "no orphan yet")
        #expect(refusal(take(1)) == nil)
        cluster.start(0)
        cluster.settle()
        #expect(cluster[0].losses.count == 1)
    }

    @Test func `an agent can take a person's article only by force`() throws {
        cluster[0].claim(article)
        cluster.run(.seconds(200))
        for takeoverMode in [TakeoverMode.asking, .confirmed] {
            #expect(refusal(take(1, try details(agent: "linter"), takeoverMode)) == .agentMustForce)
        }
        #expect(refusal(take(1, try details(agent: "linter"), .forced)) == nil)
        cluster.run(.seconds(1))
        #expect(cluster[2].lock(article)?.claim.agent?.description == "linter")
        #expect(refusal(take(0)) == nil, "a program is not asked")
        cluster.run(.seconds(1))
        #expect(holder == cluster[0].member)
        cluster.settle()
    }

    @Test func `a claim in an agent's session is the agent's, and is not editor activity`() throws {
        let session = SessionID(high: 1, low: 2)
        let linter = try Text("linter", limit: 64)
        let before = cluster[0].state.locking.sessionTable.lastActivity
        cluster[0].ask(.openSession(session, agent: linter))
        cluster[0].ask(.claim(article, ClaimDetails(session: session), offline: false))
        cluster[0].ask(.report(session, ActivityReport(isActive: true, viewing: [])))
        #expect(cluster[0].lock(article)?.claim.agent == linter)
        #expect(cluster[0].state.locking.sessionTable.lastActivity == before)
        cluster.run(.seconds(1))
        #expect(refusal(take(1)) == nil)
        cluster.settle()
    }

    @Test func `under quorum, a take-over from an active editor also needs confirmation`() {
        let cluster = Cluster(3, founded: .quorum)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.seconds(2))
        let asked = cluster[1].ask(.take(article, ClaimDetails(), offline: false))
        #expect(refusal(asked) == .needsConfirmation)
        cluster[1].take(article)
        cluster.run(.seconds(2))
        #expect(cluster[2].lock(article)?.claim.member == cluster[1].member)
        cluster.settle()
    }
}
