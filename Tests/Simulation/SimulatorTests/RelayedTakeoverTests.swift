import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// A member who hears a take-over only through its loser keeps her place in line.
@Suite struct RelayedTakeoverTests {
    private let article: ArticleID

    init() throws { article = try ArticleID("front-page") }

    /// Ada (0) holds the article, and Cy (2) waits. Cy hears Bo (1) only through Ada.
    private func cyWaits(seed: UInt64 = 1) -> Cluster {
        let cluster = Cluster(3, seed: seed, isStarted: false)
        cluster.connect(sites: [[0], [1], [2]], tunnels: [(0, 1), (0, 2)])
        for index in 0..<3 { cluster.start(index) }
        cluster.run(.seconds(12))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster[2].wait(for: article)
        cluster.run(.seconds(1))
        return cluster
    }

    private func expectCyFollowsBo(in cluster: Cluster) {
        #expect(cluster.nodes.allSatisfy { $0.lock(article)?.claim.member == cluster[1].member })
        #expect(cluster[2].state.locking.place(of: cluster[2].member, for: article) == 1)
        cluster[1].release(article)
        cluster.run(.seconds(1))
        #expect(cluster[2].lock(article)?.claim.member == cluster[2].member)
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func `the next in line follows the taker`(seed: UInt64) {
        let cluster = cyWaits(seed: seed)
        cluster[1].take(article)
        cluster.run(.seconds(12))
        expectCyFollowsBo(in: cluster)
    }

    @Test func `the loser's release alone does not start the next turn at once`() {
        let cluster = cyWaits()
        cluster[1].take(article)
        cluster.simulation.withholds = { action, host in
            guard host.index == 2, case .message(_, .entries(let entries)) = action else {
                return false
            }
            let others = entries.filter { $0.member != cluster[1].member }
            guard others.count < entries.count, case .message(let link, _) = action else {
                return false
            }
            if !others.isEmpty { cluster[2].dispatch(.message(link, .entries(others))) }
            return true
        }
        cluster.run(.seconds(1))
        cluster.simulation.withholds = nil
        cluster.run(.seconds(12))
        expectCyFollowsBo(in: cluster)
    }

    @Test func `after a split, the taker's claim may arrive before his beacon`() {
        let cluster = cyWaits()
        cluster.connect(sites: [[0], [1], [2]], tunnels: [(0, 2)])
        cluster.run(.seconds(40))
        cluster[1].take(article, offline: true)
        cluster.simulation.withholds = { action, host in
            switch action {
            case .message(_, .beacons(let beacons)):
                host.index == 2 && beacons.contains { $0.member == cluster[1].member }
            case .message(_, .heardBeacons): host.index == 2
            default: false
            }
        }
        cluster.connect(sites: [[0], [1], [2]], tunnels: [(0, 1), (0, 2)])
        for _ in 1...300 where cluster[2].lock(article)?.claim.member == cluster[0].member {
            cluster.run(.milliseconds(100))
        }
        cluster.run(.seconds(1))
        #expect(cluster[2].lock(article)?.condition == .orphaned)
        cluster.simulation.withholds = nil
        cluster.run(.seconds(12))
        expectCyFollowsBo(in: cluster)
    }
}
