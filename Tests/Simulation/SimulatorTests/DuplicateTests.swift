import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Two machines run with one key, because a home or a disk was copied. No other member is harmed,
/// and all are notified.
@Suite(.long) struct DuplicateTests {
    let old: ArticleID
    let new: ArticleID

    init() throws {
        old = try ArticleID("politics/budget")
        new = try ArticleID("sports/derby")
    }

    /// Returns a cluster in which node 0 holds two articles, and node 2 waits for both. One was
    /// claimed after node 0's disk was copied.
    private func cluster(_ founded: TestNewsroom, seed: UInt64, multicast: Bool) -> (Cluster, Int) {
        let cluster = Cluster(3, founded: founded, seed: seed)
        cluster.run(.seconds(2))
        cluster[0].claim(old)
        cluster.run(.seconds(1))
        let copy = cluster[0].disk
        cluster[0].claim(new)
        cluster.run(.seconds(1))
        cluster[2].wait(for: old)
        cluster[2].wait(for: new)
        cluster.run(.seconds(2))
        cluster.rates.isMulticastOn = multicast
        return (cluster, cluster.duplicate(0, as: copy))
    }

    private func isCurrent(_ node: Node, _ claim: Claim) -> Bool {
        if case .current = node.state.locking.claims.check(claim.article, claim.id) {
            true
        } else {
            false
        }
    }

    @Test(
        arguments: [LockPolicy.advisory, .quorum],
        [(true, 1), (true, 2), (true, 3), (false, 4), (false, 5)] as [(Bool, UInt64)])
    func `all members detect a duplicate, and its locks become unverified but do not move`(
        policy: LockPolicy, road: (multicast: Bool, seed: UInt64)
    ) throws {
        let founded = policy == .quorum ? TestNewsroom.quorum : .advisory
        let (cluster, duplicate) = cluster(founded, seed: road.seed, multicast: road.multicast)
        let before = [1, 2].map { cluster[$0].announcements.count }
        let claims = try [old, new].map { try #require(cluster[0].lock($0)?.claim) }
        cluster.run(.seconds(5))
        for node in cluster.nodes {
            #expect(node.state.peers.isDuplicated(cluster[0].member), "node \(node.index)")
            for claim in claims { #expect(!isCurrent(node, claim), "node \(node.index)") }
        }
        #expect(cluster[0].claim(try ArticleID("other")) == .cloned)
        #expect(cluster[duplicate].claim(try ArticleID("other")) == .cloned)
        let runs = [0, duplicate].map { cluster[$0].state.node.instance }
        cluster.run(.seconds(60))
        #expect(
            [0, duplicate].map { cluster[$0].state.node.instance } == runs, "neither goes on above")
        for (index, told) in zip([1, 2], before) {
            #expect(Array(cluster[index].announcements.dropFirst(told)) == [], "node \(index)")
            for claim in claims {
                #expect(cluster[index].lock(claim.article)?.claim.id == claim.id)
                #expect(cluster[index].lock(claim.article)?.condition == .unverified)
            }
        }
        #expect(cluster[0].losses.isEmpty)
        // Until the two meet, the copy behaves like a machine whose old disk was restored.
        #expect(cluster[duplicate].losses.allSatisfy { $0.reason == .unwritten })
    }

    @Test(arguments: [true, false])
    func `a duplicated member works normally again once one of its machines stops`(
        isOriginalKept: Bool
    )
        throws
    {
        let (cluster, duplicate) = cluster(.advisory, seed: 7, multicast: true)
        cluster.run(.seconds(10))
        let kept = isOriginalKept ? 0 : duplicate
        cluster.stop(isOriginalKept ? duplicate : 0)
        cluster.run(.seconds(23))
        for node in cluster.nodes where node.isAlive {
            #expect(!node.state.peers.isDuplicated(cluster[0].member), "node \(node.index)")
        }
        guard isOriginalKept else {
            // The copy now has its locks, except those that another member claimed in the meantime.
            let other = try ArticleID("other")
            guard case .held = cluster[kept].claim(other) else {
                Issue.record("the copy that is left cannot claim")
                return
            }
            cluster.run(.seconds(2))
            #expect(cluster[1].lock(other)?.claim.member == cluster[0].member)
            return
        }
        for article in [old, new] {
            let lock = try #require(cluster[0].lock(article)?.claim)
            #expect(lock.member == cluster[0].member)
            #expect(cluster.nodes.filter(\.isAlive).allSatisfy { isCurrent($0, lock) })
        }
    }

    @Test func `a restored disk or a quick restart is not mistaken for a duplicate`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        let copy = cluster[0].disk
        cluster[0].claim(old)
        cluster.run(.seconds(2))
        cluster.crash(0)
        cluster.start(0)
        for _ in 0..<100 {
            cluster.run(.milliseconds(100))
            #expect(!cluster.nodes.contains { $0.state.peers.isDuplicated(cluster[0].member) })
        }
        cluster.restore(copy, to: 0)
        for _ in 0..<100 {
            cluster.run(.milliseconds(100))
            #expect(!cluster.nodes.contains { $0.state.peers.isDuplicated(cluster[0].member) })
        }
        cluster[0].claim(new)
        cluster.run(.seconds(1))
        #expect(cluster[1].lock(new)?.claim.member == cluster[0].member, "it goes on")
    }
}
