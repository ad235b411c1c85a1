import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// What each member knows about who hears whom.
@Suite(.long) struct PathTests {
    private let cluster = Cluster(3)

    /// Lets the members get the newsroom key, and stops them.
    init() {
        cluster.run(.seconds(3))
        for index in 0..<3 { cluster.stop(index) }
        cluster.run(.seconds(1))
    }

    private func start(for span: Span) {
        for index in 0..<3 { cluster.start(index) }
        cluster.run(span)
    }

    /// Returns how `listener` hears `other`, according to the first member.
    private func path(from other: Int, to listener: Int) -> Path? {
        cluster[0].state.peers.path(from: cluster[other].member, to: cluster[listener].member)
    }

    @Test func `on a healthy network all hear all by multicast without loss`() {
        start(for: .seconds(10))
        for (other, listener) in [(1, 0), (0, 1), (2, 1), (1, 2)] {
            let path = path(from: other, to: listener)
            #expect(path?.kind == .multicast && path?.multicastLoss == 0)
            #expect(path?.isLinked == true && path?.isDialFailing == false)
        }
    }

    @Test(arguments: [300, 600])
    func `the loss rate of multicast is measured`(perThousand: Int) throws {
        cluster.rates.loss = perThousand
        start(for: .seconds(80))
        let pairs = [(1, 0), (2, 0), (0, 1), (2, 1), (0, 2), (1, 2)]
        let losses = try pairs.map { try #require(path(from: $0, to: $1)?.multicastLoss) }
        #expect(abs(losses.reduce(0, +) / losses.count - perThousand / 10) <= 8, "\(losses)")
    }

    @Test func `multicast that arrives after its relayed copy is not lost`() {
        cluster.rates.isMulticastOn = false
        start(for: .seconds(5))
        cluster.rates.isMulticastOn = true
        cluster.rates.jitter = .milliseconds(200)
        cluster.run(.seconds(80))
        #expect(
            path(from: 1, to: 0)?.kind == .multicast && path(from: 1, to: 0)?.multicastLoss == 0)
    }

    @Test func `beacons missed before multicast first works do not count as multicast loss`() {
        cluster.rates.isMulticastOn = false
        start(for: .seconds(2))
        cluster.rates.isMulticastOn = true
        cluster.run(.seconds(7))
        #expect(
            path(from: 1, to: 0)?.multicastLoss == 0 && path(from: 0, to: 1)?.multicastLoss == 0)
    }

    @Test func `beacons missed during a partition do not count as multicast loss`() {
        start(for: .seconds(10))
        cluster.partition([0, 2], [1])
        cluster.run(.seconds(20))
        #expect(path(from: 1, to: 0)?.kind == .unheard && path(from: 0, to: 1) == nil)
        cluster.heal()
        cluster.run(.seconds(10))
        #expect(path(from: 1, to: 0)?.multicastLoss == 0)
        #expect(path(from: 1, to: 0)?.isDialFailing == false)
    }

    @Test func `an outage of multicast that has ended does not count as loss`() {
        start(for: .seconds(10))
        cluster.block(datagrams: true)
        cluster.run(.seconds(15))
        #expect(path(from: 1, to: 0)?.kind == .link)
        cluster.heal()
        cluster.run(.seconds(7))
        #expect(path(from: 1, to: 0)?.multicastLoss == 0)
    }

    @Test func `a member's path shows whether it is heard over a direct link or a relay`() {
        cluster.connect(sites: [[0], [1], [2]], tunnels: [(0, 1), (1, 2)])
        start(for: .seconds(15))
        #expect(path(from: 1, to: 0)?.kind == .link && path(from: 1, to: 0)?.multicastLoss == 100)
        #expect(path(from: 2, to: 0)?.kind == .relay && path(from: 0, to: 2)?.kind == .relay)
    }

    @Test func `a member that hears nobody still reports its paths to the others`() {
        cluster.block(datagrams: true, streams: true, towards: 1)
        start(for: .seconds(15))
        #expect(!cluster[0].state.peers.membersHere.contains(cluster[1].member))
        #expect(path(from: 1, to: 0)?.kind == .multicast && path(from: 0, to: 1)?.kind == .unheard)
    }

    @Test func `members that are heard but cannot be dialled are reported until a link is up`() {
        cluster.block(streams: true)
        start(for: .seconds(8))
        #expect(cluster[0].state.peers.unsyncableMembers.isEmpty)
        cluster.run(.seconds(12))
        #expect(
            Set(cluster[0].state.peers.unsyncableMembers) == [cluster[1].member, cluster[2].member])
        #expect(path(from: 2, to: 1)?.isDialFailing == true)
        cluster.heal()
        cluster.run(.seconds(6))
        #expect(cluster.nodes.allSatisfy { $0.state.peers.unsyncableMembers.isEmpty })
    }

    @Test func `a member that cannot be dialled is reported only once its claim is missed`() throws
    {
        cluster.block(streams: true, towards: 1)
        start(for: .seconds(20))
        #expect(cluster[0].state.peers.unsyncableMembers.isEmpty)
        cluster.rates.loss = 1_000
        cluster[1].claim(try ArticleID("front-page"))
        cluster.run(.milliseconds(500))
        cluster.rates.loss = 0
        cluster.run(.seconds(13))
        #expect(cluster[0].state.peers.unsyncableMembers == [cluster[1].member])
        cluster.settle()
    }
}
