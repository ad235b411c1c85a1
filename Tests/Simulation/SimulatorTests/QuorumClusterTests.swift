import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

@Suite(.long) struct QuorumClusterTests {
    let article: ArticleID

    init() throws {
        article = try ArticleID("politics/budget")
    }

    private func newsroom(_ count: Int, seed: UInt64 = 1) throws -> Cluster {
        let cluster = Cluster(count, founded: .quorum, seed: seed)
        cluster.run(.seconds(2))
        return cluster
    }

    private func holders(_ cluster: Cluster) -> [Int] {
        cluster.nodes.filter { $0.isAlive && $0.lock(article)?.claim.member == $0.member }
            .map(\.index)
    }

    private func isPending(_ reply: Reply?) -> Bool {
        if case .pending? = reply { true } else { false }
    }

    @Test func `a claim is pending until a majority has acknowledged it`() throws {
        let cluster = try newsroom(3)
        #expect(isPending(cluster[0].claim(article)))
        #expect(cluster[0].lock(article) == nil)
        let pending = try #require(cluster[0].state.locking.claims.pending(of: article).first)
        #expect(pending.missing == 2)
        #expect(pending.waitingFor.count == 3)
        cluster.run(.milliseconds(100))
        for node in cluster.nodes {
            #expect(node.lock(article)?.claim.member == cluster[0].member)
            #expect(node.lock(article)?.isEstablished == true)
            #expect(node.state.locking.claims.pending(of: article).isEmpty)
        }
        let told = cluster[0].announcements.filter {
            if case .claimed = $0 { true } else { false }
        }
        #expect(told.count == 1)
        guard case .refused(_, .heldByOther)? = cluster[1].claim(article) else {
            Issue.record("not refused")
            return
        }
    }

    @Test func `the only member's claim succeeds as soon as it is on disk`() throws {
        let cluster = try newsroom(1)
        #expect(cluster[0].claim(article) == nil)
        cluster.run(.milliseconds(50))
        guard case .held(let claim)? = cluster[0].replies.last else {
            Issue.record("not held")
            return
        }
        #expect(cluster[0].lock(article)?.claim == claim)
    }

    @Test func `repeating a pending claim changes nothing, and releasing cancels it`() throws {
        let cluster = try newsroom(3)
        cluster.partition([0], [1, 2])
        cluster[0].claim(article)
        let claim = cluster[0].state.locking.claims.pending(of: article).first?.claim
        #expect(cluster[0].claim(article) == claim.map { .pending($0) })
        guard case .released? = cluster[0].release(article) else {
            Issue.record("not released")
            return
        }
        #expect(cluster[0].state.locking.claims.pending(of: article).isEmpty)
        #expect(cluster[0].state.locking.claims.ownPending.isEmpty)
        #expect(cluster[0].losses.isEmpty)
    }

    @Test(arguments: 1...6)
    func `when both sides of a partition claim, only the majority gets the lock`(seed: UInt64)
        throws
    {
        let cluster = try newsroom(5, seed: seed)
        cluster.partition([0, 1], [2, 3, 4])
        #expect(isPending(cluster[0].claim(article)))
        #expect(isPending(cluster[2].claim(article)))
        for _ in 0..<40 {
            cluster.run(.milliseconds(500))
            #expect(holders(cluster).allSatisfy { $0 == 2 })
        }
        #expect(holders(cluster) == [2], "the majority's side works on")
        #expect(!cluster[0].state.locking.claims.pending(of: article).isEmpty)
        cluster.heal()
        cluster.run(.seconds(10))
        #expect(holders(cluster) == [2])
        #expect(cluster[0].losses.map(\.reason) == [.outvoted])
        #expect(cluster[0].state.locking.undoDeadline(of: article) == nil)
        #expect(cluster[2].losses.isEmpty)
    }

    @Test func `a minority's claim stays pending, and succeeds when the partition heals`() throws {
        let cluster = try newsroom(5)
        cluster.partition([0, 1], [2, 3, 4])
        cluster[0].claim(article)
        cluster.run(.seconds(30))
        #expect(holders(cluster).isEmpty)
        let pending = try #require(cluster[0].state.locking.claims.pending(of: article).first)
        #expect(pending.missing == 1)
        #expect(!pending.waitingFor.contains(cluster[1].member))
        cluster.heal()
        cluster.run(.seconds(8))
        #expect(holders(cluster) == [0])
        #expect(cluster[0].losses.isEmpty)
    }

    @Test(arguments: 1...20)
    func `of two simultaneous claims one wins, and the loser is notified once`(seed: UInt64) throws
    {
        let cluster = try newsroom(4, seed: seed)
        if seed.isMultiple(of: 2) { cluster.rates.isMulticastOn = false }
        cluster[0].claim(article)
        cluster[1].claim(article)
        cluster.run(.seconds(4))
        #expect(holders(cluster).count == 1, "seed \(seed)")
        let losers = [0, 1].filter { !holders(cluster).contains($0) }
        for index in [0, 1] {
            #expect(cluster[index].losses.count == (losers.contains(index) ? 1 : 0))
        }
        #expect(Set(cluster.nodes.map { $0.lock(article)?.claim }).count == 1)
    }

    @Test
    func `a surviving majority can claim a crashed holder's article with a higher token`() throws {
        let cluster = try newsroom(5)
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        let dead = try #require(cluster[2].lock(article)?.claim)
        cluster.crash(0)
        cluster.crash(1)
        cluster.run(.seconds(20))
        #expect(isPending(cluster[2].claim(article)))
        cluster.run(.seconds(2))
        #expect(holders(cluster) == [2])
        let taken = try #require(cluster[2].lock(article)?.claim)
        #expect(taken.supersedes.contains(dead.id))
        #expect(taken.id.lamport > dead.id.lamport, "its token rises")
        #expect(taken.term > dead.term)
        cluster.start(0)
        cluster.start(1)
        cluster.run(.seconds(10))
        #expect(cluster[0].losses.map(\.reason) == [.away])
        #expect(Set(cluster.nodes.map { $0.lock(article)?.claim }).count == 1)
    }

    @Test func `a crashed member's pending claim blocks a claim, but not a take-over`() throws {
        let cluster = try newsroom(5)
        cluster.partition([0, 1], [2, 3, 4])
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster.crash(0)
        cluster.heal()
        cluster.run(.seconds(4))
        // Member 1 promised it, and it may have been certified without this node's knowledge.
        guard case .refused(_, .pendingOther)? = cluster[2].claim(article) else {
            Issue.record("not refused")
            return
        }
        #expect(isPending(cluster[2].take(article)))
        cluster.run(.seconds(30))
        #expect(holders(cluster) == [2])
    }

    @Test
    func `a take-over moves the lock once it is certified, and notifies the holder once`() throws {
        let cluster = try newsroom(3)
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        let first = try #require(cluster[0].lock(article)?.claim)
        #expect(isPending(cluster[1].take(article)))
        #expect(holders(cluster) == [0], "until the taker is certified")
        cluster.run(.seconds(1))
        #expect(holders(cluster) == [1])
        let second = try #require(cluster[1].lock(article)?.claim)
        #expect(second.id.lamport > first.id.lamport)
        #expect(cluster[0].losses.map(\.reason) == [.takenOver])
        cluster[1].release(article)
        cluster.run(.seconds(1))
        #expect(cluster[2].lock(article) == nil)
        cluster[1].claim(article)
        cluster.run(.seconds(1))
        #expect(holders(cluster) == [1])
    }

    @Test func `a claimant that restarts with a pending claim still gets the lock`() throws {
        let cluster = try newsroom(3)
        cluster.partition([0], [1, 2])
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster.crash(0)
        cluster.heal()
        cluster.start(0)
        cluster.run(.seconds(6))
        #expect(holders(cluster) == [0])
        cluster.crash(0)
        cluster.start(0)
        cluster.run(.seconds(6))
        #expect(holders(cluster) == [0])
        #expect(cluster[0].lock(article)?.condition == .held)
        #expect(cluster[0].losses.isEmpty)
    }

    /// A promised claim ends without an entry about its article: its member starts an instance that
    /// does not know of it, which only other entries and beacons show.
    @Test
    func `a claim blocked by its member's ack of a rival succeeds once the rival expires`() throws {
        let cluster = try newsroom(5)
        cluster.partition([0, 1], [2, 3, 4])
        cluster.run(.seconds(8))
        #expect(isPending(cluster[0].claim(article)))
        cluster.run(.seconds(1))
        cluster.suspend(0)
        cluster.crashForgettingPeers(1)
        cluster.heal()
        cluster.start(1)
        cluster.run(.seconds(3))
        #expect(isPending(cluster[1].claim(article)))
        cluster.run(.seconds(1))
        let claim = try #require(
            cluster[1].state.locking.claims.pending(of: article).first { $0.missing != nil })
        #expect(claim.waitingFor.contains(cluster[1].member))
        cluster.wake(0, leap: NewsroomLimits.horizon)
        cluster.run(.seconds(10))
        #expect(holders(cluster) == [1])
        #expect(cluster[1].lock(article)?.claim.supersedes.isEmpty == true, "nothing was named")
        cluster.settle()
    }

    @Test func `a claim succeeds despite heavy packet loss and slow disks`() throws {
        let cluster = try newsroom(5)
        cluster.rates.loss = 800
        cluster.setDiskDelay(.milliseconds(300))
        cluster[3].claim(article)
        cluster.run(.seconds(5))
        #expect(holders(cluster) == [3])
    }

    @Test
    func `a lock that was taken over does not return when the taker cancels a later claim`() throws
    {
        let cluster = try newsroom(3)
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster.crash(0)
        cluster.run(.seconds(20))
        cluster[1].claim(article)
        cluster.run(.seconds(2))
        let taken = try #require(cluster[1].lock(article)?.claim)
        cluster[1].release(article)
        cluster.run(.seconds(1))
        cluster.partition([1], [0, 2])
        #expect(isPending(cluster[1].claim(article)))
        #expect(cluster[1].lock(article) == nil)
        cluster[1].release(article)
        cluster.heal()
        cluster.run(.seconds(3))
        #expect(cluster[1].lock(article) == nil)
        #expect(cluster[2].lock(article) == nil)
        cluster.start(0)
        cluster.run(.seconds(6))
        #expect(holders(cluster).isEmpty)
        #expect(cluster[0].losses.map(\.winner?.id) == [taken.id])
        #expect(Set(cluster.nodes.map(\.digest)).count == 1)
    }

    /// Three members have a majority of two. If one admits two more during a partition, the three
    /// on that side would be a majority of five. See `VoterChain`.
    @Test func `a minority cannot become a majority by adding two members in a partition`() throws {
        let cluster = Cluster(5, founded: .quorum, knowing: 3)
        cluster.run(.seconds(2))
        cluster.partition([0, 1], [2, 3, 4])
        cluster.run(.seconds(8))
        cluster.start(3)
        cluster.start(4)
        cluster.run(.seconds(8))
        cluster[0].claim(article)
        cluster[3].claim(article)
        cluster.run(.seconds(5))
        #expect(holders(cluster) == [0])
        #expect(!cluster[3].state.facts.voters.includes(cluster[3].member))
        cluster.heal()
        cluster.run(.seconds(15))
        #expect(Set(cluster.nodes.map { $0.lock(article)?.claim }).count == 1, "one is left")
        for node in cluster.nodes {
            #expect(node.state.facts.voters.current?.configuration.voters.count == 5, "all vote")
        }
    }
}
