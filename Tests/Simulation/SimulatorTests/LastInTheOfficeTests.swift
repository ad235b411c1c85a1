import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// The last editor in the office can keep working, and a machine that has left the office is cut
/// off.
@Suite(.long) struct LastInTheOfficeTests {
    private let article: ArticleID

    init() throws {
        article = try ArticleID("front-page")
    }

    /// How colleagues leave.
    enum Leaving: CaseIterable {
        case stopped, crashed
    }

    /// Returns three machines. The first holds the article, then it and the second are off for the
    /// night.
    private func evening(
        _ leaving: Leaving, founded: TestNewsroom = .advisory
    ) -> Cluster {
        let cluster = Cluster(3, founded: founded)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        for index in 0...1 {
            switch leaving {
            case .stopped: cluster.stop(index)
            case .crashed:
                cluster.crash(index)
                // Two crashes in quick succession look like a firewall.
                cluster.run(.seconds(11))
            }
        }
        cluster.run(.seconds(25))
        return cluster
    }

    @Test(arguments: Leaving.allCases)
    func `the last editor in the office can claim free and orphaned articles`(leaving: Leaving)
        throws
    {
        let cluster = evening(leaving)
        #expect(!cluster[2].state.peers.isCutOff)
        #expect(cluster[2].lock(article)?.condition == .orphaned)
        let other = try ArticleID("other")
        guard case .held? = cluster[2].claim(article), case .held? = cluster[2].claim(other) else {
            Issue.record("\(cluster[2].replies)")
            return
        }
        #expect(cluster[2].lock(other)?.condition == .held)
        cluster.start(0)
        cluster.start(1)
        cluster.settle()
    }

    @Test(arguments: Leaving.allCases, [TestNewsroom.advisory, .quorum])
    func `a laptop that leaves the empty office is cut off, and cannot claim an orphan`(
        leaving: Leaving, founded: TestNewsroom
    ) {
        let cluster = evening(leaving, founded: founded)
        cluster.carryAway(2)
        #expect(cluster[2].state.peers.isCutOff)
        cluster.start(0)
        cluster.start(1)
        cluster.run(.seconds(20))
        #expect(cluster[0].lock(article)?.condition == .held, "she is back at work")
        #expect(cluster[2].lock(article)?.condition == .unverified)
        guard case .refused(_, .cutOff)? = cluster[2].claim(article) else {
            Issue.record("\(cluster[2].replies)")
            return
        }
        if case .current = cluster[2].state.locking.claims.check(article, nil) {
            Issue.record("a save is permitted on both sides")
        }
        cluster.settle()
        #expect(cluster.nodes.allSatisfy { $0.lock(article)?.claim.member == cluster[0].member })
        #expect(cluster[0].losses.isEmpty)
        #expect(!cluster[2].state.peers.isCutOff, "somebody is heard again")
    }

    @Test func `a network change does not cut off a node that still hears colleagues`() {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster.dispatch(.networkChanged, to: 2)
        cluster.run(.seconds(2))
        #expect(!cluster[2].state.peers.isCutOff)
        cluster.stop(0)
        cluster.stop(1)
        cluster.run(.seconds(20))
        #expect(!cluster[2].state.peers.isCutOff, "their goodbyes came over the new network")
        cluster.start(0)
        cluster.start(1)
        cluster.settle()
    }

    @Test func `the only member of a newsroom is not cut off by a network change`() {
        let cluster = Cluster(1)
        cluster.run(.seconds(2))
        cluster.dispatch(.networkChanged, to: 0)
        cluster.run(.seconds(10))
        #expect(!cluster[0].state.peers.isCutOff)
    }
}
