import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// A claim with a lease outlasts its session's connections until the lease ends, and no longer.
@Suite(.long) struct LeaseTests {
    private static let policies = [LockPolicy.advisory, .quorum]
    private let article: ArticleID

    init() throws { article = try ArticleID("budget") }

    /// Returns a newsroom in which an agent has just claimed the article for 30 seconds.
    private func leased(_ policy: LockPolicy) -> (Cluster, SessionID) {
        let cluster = Cluster.office(under: policy)
        let agent = cluster[0].openAgent()
        cluster[0].claim(article, in: agent, lease: .seconds(30))
        return (cluster, agent)
    }

    /// Expects the claim to last for a second less than `seconds`, and to be over a second after.
    private func expectEnd(in seconds: Int64, _ cluster: Cluster) {
        cluster.run(.seconds(seconds - 1))
        #expect(cluster[1].lock(article)?.claim.member == cluster[0].member)
        cluster.run(.seconds(2))
        #expect(cluster[1].lock(article) == nil)
    }

    @Test(arguments: policies, [false, true])
    func `a leased claim ends when the lease expires, whether or not its session is connected`(
        policy: LockPolicy, isOpen: Bool
    ) {
        let (cluster, agent) = leased(policy)
        if !isOpen { cluster[0].dispatch(.sessionClosed(agent)) }
        expectEnd(in: 30, cluster)
        #expect((cluster[0].state.locking.sessionTable.sessions[agent] != nil) == isOpen)
        let notice = Announcement.moved(article, of: agent, to: .nowhere)
        #expect(cluster[0].announcements.contains(notice) == isOpen)
    }

    @Test(arguments: policies, [Int64?.none, 5, 40])
    func `claiming a held article again replaces or removes the claim's time limit`(
        policy: LockPolicy, seconds: Int64?
    ) {
        let (cluster, agent) = leased(policy)
        cluster.run(.seconds(2))
        cluster[0].claim(article, in: agent, lease: seconds.map { Span.seconds($0) })
        cluster[0].dispatch(.sessionClosed(agent))
        expectEnd(in: seconds ?? 10, cluster)
    }

    @Test(arguments: policies)
    func `a lease does not prolong the session's other claims and waits`(policy: LockPolicy) throws
    {
        let (cluster, agent) = leased(policy)
        let plain = try ArticleID("plain")
        let awaited = try ArticleID("awaited")
        cluster[1].claim(awaited)
        cluster[0].claim(plain, in: agent)
        cluster.run(.seconds(1))
        cluster[0].wait(for: awaited, session: agent)
        #expect(cluster[0].state.locking.articles(of: agent).count == 3)
        cluster[0].dispatch(.sessionClosed(agent))
        cluster.run(.seconds(11))
        #expect(cluster[0].state.locking.articles(of: agent) == [article])
        expectEnd(in: 18, cluster)
    }

    @Test(arguments: policies, [false, true])
    func `a claim of several articles and a take-over can both have a time limit`(
        policy: LockPolicy, isBatch: Bool
    ) {
        let cluster = Cluster.office(under: policy)
        var details = ClaimDetails(session: cluster[0].openAgent())
        details.lease = .seconds(5)
        cluster[0].ask(
            isBatch
                ? .claimAll([article], details, offline: false)
                : .take(article, details, offline: false))
        expectEnd(in: 5, cluster)
    }

    @Test(arguments: policies)
    func `a lease does not end the next claim of the article`(policy: LockPolicy) {
        let (cluster, agent) = leased(policy)
        cluster.run(.seconds(1))
        cluster[0].ask(.release(article, session: agent))
        cluster.run(.seconds(1))
        cluster[0].wait(for: article, session: agent)
        cluster.run(.seconds(35))
        #expect(cluster[0].holds(article))
    }

    @Test(arguments: policies)
    func `after a restart, the session's grace period replaces the lease`(policy: LockPolicy) {
        let (cluster, _) = leased(policy)
        cluster.run(.seconds(1))
        cluster.crash(0)
        cluster.start(0)
        expectEnd(in: 10, cluster)
    }
}
