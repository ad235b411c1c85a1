import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Waits and asks end at their time, also across restarts and sleep.
@Suite(.long) struct WaitExpiryTests {
    let article: ArticleID

    init() throws { article = try ArticleID("front-page") }

    /// A newsroom of three in which node 0 holds the article.
    private func held(_ policy: LockPolicy = .advisory) -> Cluster {
        let cluster = Cluster(3, founded: policy == .quorum ? .quorum : .advisory)
        cluster.leaveNoticesUnseen()
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        return cluster
    }

    private func expiries(_ node: Node) -> [ArticleID] {
        node.state.locking.claims.unseen.compactMap {
            if case .answered(let heard) = $0, heard.isExpiry { heard.answer.article } else { nil }
        }
    }

    private func timesAsked(_ node: Node) -> Int {
        node.announcements.count { if case .asked = $0 { true } else { false } }
    }

    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `an ask that expired while its daemon was off claims nothing at the next start`(
        policy: LockPolicy
    ) {
        let cluster = held(policy)
        cluster[1].ask(for: article, within: .seconds(120))
        cluster.run(.seconds(1))
        cluster.stop(1)
        cluster.run(.seconds(20))
        cluster[0].release(article)
        cluster.run(.seconds(1))
        cluster.leap(.days(3))
        cluster.start(1)
        cluster.run(.seconds(40))
        #expect(cluster.nodes.allSatisfy { $0.lock(article) == nil })
        #expect(cluster.nodes.allSatisfy { $0.state.locking.line(of: article).isEmpty })
        #expect(expiries(cluster[1]) == [article])
        cluster.settle()
    }

    @Test(arguments: [true, false])
    func `an idle holder keeps the article if the asker returns after the ask expired`(sleeps: Bool)
    {
        let cluster = held()
        cluster[1].ask(for: article, within: .seconds(120))
        cluster.run(.seconds(1))
        if sleeps { cluster.suspend(1) } else { cluster.stop(1) }
        cluster.run(.seconds(200))
        if sleeps { cluster.wake(1) } else { cluster.start(1) }
        cluster.run(.seconds(160))
        #expect(cluster.nodes.allSatisfy { $0.lock(article)?.claim.member == cluster[0].member })
        #expect(timesAsked(cluster[0]) == 1)
        #expect(cluster[0].state.locking.allOpenAsks.isEmpty)
        #expect(expiries(cluster[1]) == [article])
    }

    @Test func `a member with very many waits gets a released article, and the orphans`() throws {
        let cluster = held()
        let others = try (0...NewsroomLimits.waitsReviewedAlways).map { try ArticleID("a-\($0)") }
        for other in others { cluster[0].claim(other) }
        cluster.run(.seconds(1))
        for wanted in others + [article] { cluster[1].wait(for: wanted) }
        cluster.run(.seconds(1))
        cluster[0].release(article)
        cluster.run(.milliseconds(100))
        #expect(cluster[1].lock(article)?.claim.member == cluster[1].member)
        cluster.stop(0)
        cluster.run(.seconds(25))
        #expect(others.allSatisfy { cluster[1].lock($0)?.claim.member == cluster[1].member })
    }

    @Test func `an ask that has not expired survives a restart`() {
        let cluster = held()
        cluster[1].ask(for: article, within: .seconds(120))
        cluster.run(.seconds(1))
        cluster.crash(1)
        cluster.start(1)
        cluster.run(.seconds(60))
        cluster[0].release(article)
        cluster.run(.seconds(2))
        #expect(cluster[1].lock(article)?.claim.member == cluster[1].member)
        #expect(expiries(cluster[1]).isEmpty)
    }

    @Test func `an editor who waited before asking keeps her place when the ask expires`() {
        let cluster = held()
        cluster[1].wait(for: article)
        cluster[1].ask(for: article, within: .seconds(120))
        cluster.run(.seconds(1))
        cluster.leap(.days(1))
        cluster.run(.seconds(30))
        #expect(cluster[0].state.locking.line(of: article).map(\.ask) == [nil])
        #expect(cluster[0].lock(article)?.claim.member == cluster[0].member)
        #expect(expiries(cluster[1]) == [article])
    }

    @Test func `a postponed ask stays in line until an hour after the promised time`() {
        let cluster = held()
        cluster[1].ask(for: article, within: .seconds(30))
        cluster.run(.seconds(1))
        cluster[0].answer(article, .later(.seconds(1_200)))
        cluster.run(.seconds(1))
        cluster.leap(.seconds(4_700))
        cluster.run(.seconds(30))
        #expect(cluster[0].state.locking.place(of: cluster[1].member, for: article) == 1)
        cluster.run(.seconds(80))
        #expect(cluster[0].state.locking.line(of: article).isEmpty)
        #expect(expiries(cluster[1]) == [article])
    }

    @Test func `a timed wait that expires during sleep reports the new holder`() throws {
        let cluster = held()
        let session = SessionID(high: 1, low: 1)
        cluster[1].ask(.openSession(session))
        var request = Acquisition(
            of: article, entering: .wait(article, ClaimDetails(session: session), isLasting: true),
            within: .seconds(30), in: cluster[1].state.locking)
        func advance() -> Reply? {
            while let step = request.next(in: cluster[1].state.locking) {
                if case .ask(let command) = step { cluster[1].ask(command) }
                if case .end(let reply) = step { return reply }
            }
            return nil
        }
        #expect(advance() == nil)
        cluster.run(.seconds(1))
        cluster.suspend(1)
        cluster.run(.seconds(40))
        cluster[0].release(article)
        cluster.run(.seconds(1))
        cluster[2].claim(article)
        cluster.run(.seconds(1))
        cluster.wake(1)
        var last: Reply?
        for _ in 0..<600 where last == nil {
            cluster.run(.milliseconds(10))
            last = advance()
        }
        guard case .refused(let lock, .heldByOther)? = last else {
            Issue.record("the wait ended with \(String(describing: last))")
            return
        }
        #expect(lock.member == cluster[2].member && request.hasTimedOut)
        #expect(cluster[1].state.locking.waitQueue.waits.isEmpty)
    }

    @Test func `a timed wait that expires while its daemon is off claims nothing`() {
        let cluster = held()
        var details = ClaimDetails()
        details.waitDeadline = cluster[1].state.now.wall.deadline(after: .seconds(30))
        cluster[1].ask(.wait(article, details, isLasting: true))
        cluster.run(.seconds(1))
        cluster.stop(1)
        cluster.run(.seconds(40))
        cluster[0].release(article)
        cluster.start(1)
        cluster.run(.seconds(20))
        #expect(cluster.nodes.allSatisfy { $0.lock(article) == nil })
        #expect(expiries(cluster[1]) == [article])
    }
}
