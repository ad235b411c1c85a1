import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

@Suite(.long) struct ClusterTests {
    let article: ArticleID

    init() throws {
        article = try ArticleID("politics/budget")
    }

    @Test func `three nodes see each other, and agree on an established claim`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        for node in cluster.nodes {
            #expect(node.state.peers.membersHere.count == 3)
            #expect(!node.state.peers.isCutOff)
        }
        guard case .held(let claim)? = cluster[0].claim(article) else {
            Issue.record("not held")
            return
        }
        cluster.run(.milliseconds(500))
        for node in cluster.nodes {
            let lock = node.lock(article)
            #expect(lock?.claim.id == claim.id)
            #expect(lock?.condition == .held)
            #expect(lock?.isEstablished == true)
            #expect(lock?.seenBy == (node.index == 0 ? 3 : nil), "its holder alone knows")
            #expect(lock?.membersHere == 3)
        }
        #expect(Set(cluster.nodes.map(\.digest)).count == 1)
    }

    @Test func `a colleague's claim is refused until the holder releases the article`() throws {
        let cluster = Cluster(2)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.milliseconds(50))
        guard case .refused(let lock, .heldByOther)? = cluster[1].claim(article) else {
            Issue.record("not refused")
            return
        }
        #expect(lock.member == cluster[0].member)
        guard case .refused? = cluster[1].release(article) else {
            Issue.record("released what it does not hold")
            return
        }
        guard case .released? = cluster[0].release(article) else {
            Issue.record("not released")
            return
        }
        cluster.run(.milliseconds(50))
        #expect(cluster[1].lock(article) == nil)
        guard case .held(let claim)? = cluster[1].claim(article) else {
            Issue.record("not held")
            return
        }
        #expect(claim.term == Term(clamping: 2))
    }

    @Test func `a holder that claims again keeps its token and writes no entry`() throws {
        let cluster = Cluster(2)
        cluster.run(.seconds(2))
        let first = cluster[0].claim(article)
        cluster.run(.seconds(1))
        let version = cluster[0].state.log.version
        guard case .held(let again)? = cluster[0].claim(article), case .held(let claim)? = first
        else {
            Issue.record("not held")
            return
        }
        #expect(again.id == claim.id)
        #expect(cluster[0].state.log.version == version)
    }

    @Test func `a take-over gives one loss notice, to the previous holder only`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.milliseconds(50))
        cluster[1].take(article)
        cluster.run(.seconds(2))
        #expect(cluster[0].losses.map(\.reason) == [.takenOver])
        #expect(cluster[0].losses.first?.winner?.member == cluster[1].member)
        #expect(cluster[1].losses.isEmpty && cluster[2].losses.isEmpty)
        #expect(cluster.nodes.allSatisfy { $0.lock(article)?.claim.member == cluster[1].member })
    }

    @Test func `claims on both sides of a partition leave one holder after it heals`() throws {
        let cluster = Cluster(2)
        cluster.run(.seconds(2))
        cluster.partition([0], [1])
        cluster[0].claim(article)
        cluster[1].claim(article)
        cluster.run(.seconds(20))
        #expect(cluster[0].state.peers.isCutOff && cluster[1].state.peers.isCutOff)
        #expect(cluster[0].lock(article)?.condition == .unverified)
        cluster.heal()
        cluster.run(.seconds(10))
        let holders = Set(cluster.nodes.compactMap { $0.lock(article)?.claim.member })
        #expect(holders.count == 1)
        #expect(cluster.nodes.map(\.losses.count).sorted() == [0, 1])
        #expect(cluster[0].digest == cluster[1].digest)
        // The winner's token is higher than any token that the loser showed.
        let loser = cluster.nodes.first { !$0.losses.isEmpty }
        let token = cluster[0].lock(article)?.claim.id.lamport ?? .zero
        #expect((loser?.losses.first?.claim.lamport ?? .max) < token)
    }

    /// Returns three nodes, of which the last has just crashed while holding the article.
    private func crashedHolder() -> Cluster {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster[2].claim(article)
        cluster.run(.seconds(1))
        cluster.crash(2)
        return cluster
    }

    @Test func `a crashed holder's lock can be claimed once it is orphaned`() throws {
        let cluster = crashedHolder()
        cluster.run(.seconds(1))
        #expect(
            cluster[0].state.locking.presence.first { $0.member.id == cluster[2].member }?.status
                == .gone)
        guard case .refused? = cluster[0].claim(article) else {
            Issue.record("taken within the grace time")
            return
        }
        cluster.run(.seconds(16))
        #expect(cluster[0].lock(article)?.condition == .orphaned)
        #expect(
            cluster[0].announcements.contains { if case .orphaned = $0 { true } else { false } })
        guard case .held? = cluster[0].claim(article) else {
            Issue.record("an orphan was refused")
            return
        }
        cluster.run(.seconds(1))
        cluster.start(2)
        cluster.run(.seconds(3))
        #expect(cluster[2].losses.count == 1)
        #expect(cluster[2].losses.first?.winner?.member == cluster[0].member)
        cluster.crash(2)
        cluster.start(2)
        cluster.run(.seconds(3))
        #expect(cluster[2].losses.count == 1, "told once, even across a restart")
    }

    @Test func `an orphaned lock is announced as restored only when its holder returns`() throws {
        let cluster = crashedHolder()
        cluster.run(.seconds(17))
        cluster.partition([0], [1, 2])
        cluster.run(.seconds(10))
        #expect(cluster[0].state.peers.isCutOff)
        cluster.heal()
        cluster.run(.seconds(30))
        func told(_ isMeant: (Announcement) -> Bool) -> Int {
            cluster[0].announcements.count(where: isMeant)
        }
        #expect(cluster[0].lock(article)?.condition == .orphaned)
        #expect(told { if case .orphaned = $0 { true } else { false } } == 1)
        #expect(told { if case .restored = $0 { true } else { false } } == 0, "it is down")
        cluster.start(2)
        cluster.run(.seconds(3))
        #expect(cluster[0].lock(article)?.condition == .held)
        #expect(told { if case .restored = $0 { true } else { false } } == 1)
    }

    @Test func `a holder that restarts within the grace period keeps its lock`() throws {
        let cluster = crashedHolder()
        cluster.run(.seconds(5))
        cluster.start(2)
        cluster.run(.milliseconds(2))
        #expect(cluster[2].lock(article)?.condition == .unverified)
        cluster.run(.seconds(2))
        for node in cluster.nodes {
            #expect(node.lock(article)?.claim.member == cluster[2].member)
            #expect(node.lock(article)?.condition == .held)
        }
        #expect(Set(cluster.nodes.map(\.digest)).count == 1)
        let freed = cluster[0].announcements.contains {
            if case .released = $0 { true } else { false }
        }
        #expect(!freed, "no flicker while the new instance came in")
    }

    @Test
    func `an isolated node reports that it is cut off, and the others mark it as gone`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster[2].claim(article)
        cluster.run(.seconds(1))
        cluster.partition([0, 1], [2])
        cluster.run(.seconds(6))
        #expect(cluster[2].state.peers.isCutOff)
        #expect(!cluster[2].state.locking.presence.contains { $0.status == .gone })
        #expect(cluster[2].lock(article)?.condition == .unverified)
        #expect(cluster[0].state.peers[cluster[2].member]?.status == .gone)
        #expect(!cluster[0].state.peers.isCutOff)
        cluster.heal()
        cluster.run(.seconds(5))
        #expect(!cluster[2].state.peers.isCutOff)
        #expect(Set(cluster.nodes.map(\.digest)).count == 1)
    }

    @Test func `all nodes converge within five seconds after a long partition`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster.partition([0, 1], [2])
        cluster.run(.seconds(90))
        cluster[0].claim(article)
        cluster.heal()
        cluster.run(.seconds(5))
        #expect(Set(cluster.nodes.map(\.digest)).count == 1)
        #expect(cluster[2].lock(article)?.claim.member == cluster[0].member)
    }

    @Test
    func `a reconnected node does not orphan the lock of a member that returned meanwhile`() throws
    {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster.crash(2)
        cluster.run(.seconds(20))
        #expect(cluster[0].state.peers.detector.lapsed == [cluster[2].member])
        cluster.partition([0], [1, 2])
        cluster.run(.seconds(10))
        cluster.start(2)
        cluster.run(.seconds(5))
        cluster[2].claim(article)
        cluster.run(.seconds(1))
        // Only node 1 is heard at first. The lock that it relays must not look orphaned.
        cluster.partition([0, 1], [2])
        cluster.run(.milliseconds(4_500))
        #expect(cluster[0].lock(article)?.condition == .held)
        guard case .refused? = cluster[0].claim(article) else {
            Issue.record("a living holder's lock was taken")
            return
        }
    }

    @Test func `without multicast, a claim still reaches every member in two seconds`() throws {
        let cluster = Cluster(8)
        cluster.rates.isMulticastOn = false
        cluster.run(.seconds(5))
        #expect(cluster.nodes.allSatisfy { $0.state.peers.membersHere.count == 8 })
        cluster[7].claim(article)
        cluster.run(.seconds(2))
        #expect(cluster.nodes.allSatisfy { $0.lock(article)?.claim.member == cluster[7].member })
        cluster.run(.seconds(30))
        #expect(cluster.nodes.allSatisfy { $0.state.peers.membersHere.count == 8 })
    }

    @Test func `replaying a node's recording gives the same state`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster[1].take(article)
        cluster.run(.seconds(1))
        for node in cluster.nodes { try node.expectReplay() }
    }

    @Test
    func `a recording with joins, a removal and a new key replays without private keys`() throws {
        let cluster = Cluster(5, founded: .quorum, knowing: 3)
        cluster.run(.seconds(2))
        cluster.start(3)
        cluster.start(4)
        cluster.run(.seconds(5))
        cluster[4].claim(article)
        cluster.run(.seconds(1))
        #expect(cluster[0].lock(article)?.claim.member == cluster[4].member)
        cluster[0].ask(.remove(cluster[4].member))
        cluster.run(.seconds(5))
        cluster[1].claim(article)
        cluster.run(.seconds(1))
        // One node starts its run with the new key, and the others end theirs with it.
        cluster.crash(2)
        cluster.start(2)
        cluster.run(.seconds(3))
        for node in cluster.nodes.prefix(4) {
            #expect(node.state.membership.keyring.newsroomKey?.generation == 2)
            #expect(node.lock(article)?.claim.member == cluster[1].member)
        }
        // A newcomer's first run is not recorded, because it also signs with the invite's key.
        for node in cluster.nodes.prefix(3) { try node.expectReplay() }
    }

    @Test
    func `no ack is sent before its promise is on disk, even to a reconnecting holder`() throws {
        let cluster = Cluster(2)
        cluster.rates.isMulticastOn = false
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.setDiskDelay(.milliseconds(1_000))
        cluster.run(.milliseconds(10))
        // The holder reconnects while the acknowledging node's promise is being written.
        cluster.crash(0)
        cluster.start(0)
        cluster.run(.milliseconds(500))
        #expect(cluster[0].state.peers.linkTable.links.values.contains { $0.isGreeted })
        // Each write takes a second: the ceiling, the claim with its certificate, and those in
        // between.
        cluster.run(.seconds(10))
        #expect(cluster[0].lock(article)?.isEstablished == true)
    }

    @Test func `a release does not overtake a claim that waits for a slow disk`() throws {
        let cluster = Cluster(1, isStarted: false)
        // The first ceiling is still being written to a slow disk.
        cluster.setDiskDelay(.milliseconds(600))
        cluster.start(0)
        cluster.run(.milliseconds(300))
        cluster[0].claim(article)
        cluster.run(.milliseconds(400))
        cluster[0].release(article)
        cluster.run(.seconds(3))
        cluster.crash(0)
        cluster.start(0)
        #expect(cluster[0].lock(article) == nil, "a released lock rose again")
    }

    @Test func `a slow disk delays no claim once Lamport stamps are reserved on it`() throws {
        let cluster = Cluster(3)
        cluster.setDiskDelay(.milliseconds(600))
        for index in 0..<3 { cluster.crash(index) }
        for index in 0..<3 { cluster.start(index) }
        cluster.run(.seconds(3))
        #expect(cluster[0].claim(article) != nil, "the answer waits for the disk")
        cluster.run(.milliseconds(20))
        #expect(cluster[1].lock(article)?.claim.member == cluster[0].member)
    }

    @Test func `a member that is restored from an old disk reconnects and can claim`() throws {
        let cluster = Cluster(3)
        let copy = cluster[2].disk
        cluster.run(.seconds(2))
        for _ in 0..<2 {
            cluster.crash(2)
            cluster.start(2)
            cluster.run(.seconds(2))
        }
        cluster.restore(copy, to: 2)
        cluster[2].claim(article)
        cluster.run(.seconds(25))
        for node in cluster.nodes {
            #expect(node.state.peers.membersHere.count == 3)
            #expect(node.lock(article)?.condition == .held)
        }
    }

    @Test
    func `on a slow disk, a loss is still announced before the take-over that follows`() throws {
        let cluster = Cluster(2)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.milliseconds(50))
        cluster.setDiskDelay(.milliseconds(600))
        cluster[1].take(article)
        cluster.run(.milliseconds(50))
        cluster[0].take(article)
        cluster.run(.seconds(3))
        let told = cluster[0].announcements.filter { announcement in
            if case .seen = announcement { false } else { true }
        }.suffix(2)
        guard case .lost? = told.first, case .taken? = told.last else {
            Issue.record("told \(told)")
            return
        }
        #expect(cluster[0].losses.count == 1 && cluster[1].losses.count == 1)
    }
}
