import Newsroom
import Redux
import Replication
import Testing
import Wire

@testable import Simulator

/// Safety rules whose preconditions random runs rarely produce. Each test sets one up directly.
@Suite struct SafetyGuardTests {
    private let article: ArticleID

    init() throws { article = try ArticleID("front-page") }

    /// Returns a member's entry for the article, as a peer has it.
    private func entry(of author: Node, on peer: Node) throws -> NewsroomEntry {
        let log = peer.state.log.replica.namespaces[author.member]?.current
        return try #require(log?.entries[.claim(article)])
    }

    /// Restarts a machine with more records on its disk.
    private func restart(_ index: Int, of cluster: Cluster, adding records: [Record]) {
        var disk = cluster[index].disk
        let isApplied = disk.apply(records)
        #expect(isApplied)
        cluster.restore(disk, to: index)
    }

    @Test(arguments: [false, true])
    func `a node that has a new key but lacks the removal behind it keeps the key to itself`(
        hasRotation: Bool
    ) throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(3))
        cluster.partition([0], [1, 2])
        #expect(cluster[0].ask(.remove(cluster[2].member)) == .adopted)
        cluster.run(.seconds(10))
        let key = try #require(cluster[0].state.membership.keyring.newsroomKey)
        try #require(key.generation == 2)
        let rotations = cluster[0].state.facts.ordered.filter {
            if case .newsroomKey = $0.body { hasRotation } else { false }
        }
        restart(1, of: cluster, adding: rotations.map(Record.fact) + [.newsroomKey(key)])
        cluster.run(.seconds(5))
        #expect(cluster[1].state.membership.keyring.newsroomKey == key && !cluster[1].links.isEmpty)
        for case .action(let timed) in cluster[2].recorded {
            if case .message(_, .newsroomKey(let received)) = timed.action {
                #expect(received != key)
            }
        }
    }

    @Test(arguments: [0, 5])
    func `a node acknowledges no term whose promise it may have forgotten`(
        forgotten: UInt64
    ) throws {
        let cluster = Cluster(2)
        cluster.run(.seconds(3))
        // The claimant must not learn what was forgotten, or it chooses a later term.
        cluster.cut([(from: 1, to: 0)])
        restart(1, of: cluster, adding: [.forgotten(LamportStamp(clamping: forgotten))])
        cluster.run(.seconds(5))
        cluster[0].claim(article, offline: true)
        cluster.run(.seconds(2))
        let claim = try #require(cluster[1].lock(article)?.claim)
        let promised = cluster[1].state.locking.claims.promises[article]?[claim.term]
        #expect(promised == (forgotten == 0 ? claim.id : nil))
    }

    @Test func `a peer's report of a claim lost in a crash is accepted only over a link`() throws {
        let cluster = Cluster(2)
        cluster.run(.seconds(3))
        cluster.setDiskDelay(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.milliseconds(200))
        let reminder = Message.entries([try entry(of: cluster[0], on: cluster[1])])
        cluster.rates = .calm
        for index in 0...1 { cluster.crash(index) }
        for index in 0...1 { cluster.start(index) }
        cluster.run(.seconds(5))
        cluster[0].dispatch(.datagram(reminder, from: cluster[1].host.endpoint))
        cluster.run(.seconds(1))
        #expect(cluster[0].losses.isEmpty)
        cluster[0].dispatch(.message(try #require(cluster[0].links.first), reminder))
        cluster.run(.seconds(1))
        #expect(cluster[0].losses.map(\.reason) == [.unwritten])
    }

    @Test func `a member that knows of its removal acknowledges nothing`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(3))
        cluster.partition([0, 1], [2])
        cluster[1].claim(article)
        cluster.run(.seconds(1))
        #expect(cluster[0].ask(.remove(cluster[2].member)) == .adopted)
        // The claim and the removal arrive together.
        let link = try #require(cluster[2].links.first)
        cluster[2].dispatch(.message(link, .entries([try entry(of: cluster[1], on: cluster[0])])))
        cluster[2].dispatch(.message(link, .facts(cluster[0].state.facts.ordered)))
        cluster.run(.seconds(2))
        #expect(cluster[2].state.membership.isOutsider)
        #expect(cluster[2].state.locking.claims.promises[article] == nil)
    }

    @Test func `an echo of a beacon from before a sleep does not prove that a node is heard`() {
        let cluster = Cluster(2)
        cluster.run(.seconds(5))
        #expect(cluster[0].state.peers.connectivity == .connected)
        cluster.cut([(from: 0, to: 1)])
        cluster.closeLid(0)
        cluster.run(.milliseconds(200))
        cluster.wake(0)
        for _ in 0..<60 {
            cluster.run(.milliseconds(100))
            #expect(cluster[0].state.peers.connectivity != .connected)
        }
    }

    @Test func `a new claim is announced after the previous one expired during a long sleep`()
        throws
    {
        let cluster = Cluster(2)
        cluster.run(.seconds(3))
        cluster[1].claim(article)
        cluster.run(.seconds(1))
        cluster.partition([0], [1])
        cluster[1].release(article)
        cluster[0].take(article, offline: true)
        cluster.run(.seconds(1))
        cluster.suspend(0)
        // Node 1 forgets its release, and its presence entry says so.
        for _ in 1...2 {
            cluster.suspend(1)
            cluster.wake(1, leap: .days(4))
            cluster.run(.seconds(30))
        }
        let log = cluster[1].state.log.replica.namespaces[cluster[1].member]?.current
        let presence = try #require(log?.entries[.presence])
        cluster.wake(0, leap: .days(8))
        cluster[0].dispatch(.datagram(.entries([presence]), from: cluster[1].host.endpoint))
        cluster.run(.seconds(1))
        #expect(cluster[0].lock(article) == nil && cluster[0].losses.count == 1)
        cluster[0].claim(article, offline: true)
        let claim = try #require(cluster[0].lock(article)?.claim)
        #expect(cluster[0].announcements.contains(.claimed(claim)))
    }
}
