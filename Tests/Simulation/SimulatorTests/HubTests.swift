import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Members that reach each other only through other members.
@Suite(.long) struct HubTests {
    enum Shape: CaseIterable {
        case star, chain, twoSites, officeAndHomes

        func apply(to cluster: Cluster) {
            let apart = (0..<6).map { [$0] }
            switch self {
            case .star: cluster.connect(sites: apart, tunnels: (1..<6).map { (0, $0) })
            case .chain: cluster.connect(sites: apart, tunnels: (1..<6).map { ($0 - 1, $0) })
            case .twoSites: cluster.connect(sites: [[0, 1, 2], [3, 4, 5]], tunnels: [(0, 3)])
            case .officeAndHomes:
                cluster.connect(sites: [[0, 1, 2, 3], [4], [5]], tunnels: [(0, 4), (0, 5)])
            }
        }
    }

    private func started(_ shape: Shape, seed: UInt64 = 1) -> Cluster {
        let cluster = Cluster(6, seed: seed, isStarted: false)
        shape.apply(to: cluster)
        for index in 0..<6 { cluster.start(index) }
        cluster.run(.seconds(12))
        return cluster
    }

    @Test(arguments: Shape.allCases, 1...3 as ClosedRange<UInt64>)
    func `every member's claim is seen by all and established`(shape: Shape, seed: UInt64) throws {
        let cluster = started(shape, seed: seed)
        for node in cluster.nodes {
            let article = try ArticleID("by-\(node.index)")
            node.claim(article)
            cluster.run(.seconds(1))
            #expect(node.lock(article)?.seenBy == 6, "node \(node.index)")
            #expect(cluster.nodes.allSatisfy { $0.lock(article)?.isEstablished == true })
        }
        // Each relayed ack is repeated once.
        cluster.run(NewsroomLimits.ackRetryPause)
        _ = cluster.takeTraffic()
        cluster.run(.seconds(40))
        #expect(cluster.takeTraffic().messages["relayedAcks"] == nil)
        #expect(cluster.nodes.allSatisfy { $0.state.peers.unsyncableMembers.isEmpty })
        cluster.settle()
    }

    @Test(arguments: Shape.allCases)
    func `a claim made while the tunnel is down is established when it returns`(shape: Shape) throws
    {
        let cluster = started(shape)
        let article = try ArticleID("front-page")
        cluster.partition([0, 1, 2, 3, 4], [5])
        cluster.run(.seconds(30))
        cluster[5].claim(article)
        shape.apply(to: cluster)
        cluster.run(.seconds(15))
        #expect(cluster[5].lock(article)?.seenBy == 6)
        #expect(cluster[2].lock(article)?.isEstablished == true)
        cluster.settle()
    }

    /// Four members under `quorum`. The last reaches a majority only through others.
    enum FarMember: CaseIterable {
        case behindHub, atEndOfChain

        func connect(_ cluster: Cluster) {
            switch self {
            case .behindHub: cluster.connect(sites: [[0, 1, 2], [3]], tunnels: [(0, 3)])
            case .atEndOfChain:
                cluster.connect(sites: [[0], [1], [2], [3]], tunnels: [(0, 1), (1, 2), (2, 3)])
            }
        }

        func started(seed: UInt64 = 1) -> Cluster {
            let cluster = Cluster(4, founded: .quorum, seed: seed, isStarted: false)
            connect(cluster)
            for index in 0..<4 { cluster.start(index) }
            cluster.run(.seconds(12))
            return cluster
        }
    }

    @Test(arguments: FarMember.allCases, 1...5 as ClosedRange<UInt64>)
    func `I22: a claim made while reconnecting is held`(far: FarMember, seed: UInt64) throws {
        let cluster = far.started(seed: seed)
        let article = try ArticleID("front-page")
        cluster.connect(sites: [[0, 1, 2], [3]], tunnels: [])
        cluster.run(.seconds(30))
        far.connect(cluster)
        cluster.run(.seconds(Int64(seed) - 1))
        cluster[3].claim(article)
        cluster.run(.seconds(30))
        #expect(cluster.nodes.allSatisfy { $0.lock(article)?.claim.member == cluster[3].member })
    }

    @Test(arguments: FarMember.allCases)
    func `I22: a claim is held although its first acks are lost`(far: FarMember) throws {
        let cluster = far.started()
        let article = try ArticleID("front-page")
        cluster.simulation.withholds = { action, host in
            if case .message(_, .acks) = action { host.index == 3 } else { false }
        }
        cluster[3].claim(article)
        cluster.run(.seconds(1))
        #expect(cluster[3].lock(article) == nil)
        cluster.simulation.withholds = nil
        cluster.run(.seconds(29))
        #expect(cluster.nodes.allSatisfy { $0.lock(article)?.claim.member == cluster[3].member })
    }

    @Test func `acks that a restarting hub loses are sent again`() throws {
        let cluster = started(.star)
        let article = try ArticleID("front-page")
        cluster[5].claim(article)
        cluster.run(.milliseconds(50))
        cluster.crash(0)
        cluster.run(.seconds(1))
        #expect(cluster[5].lock(article)?.isEstablished == false)
        cluster.start(0)
        cluster.run(.seconds(10))
        #expect(cluster[5].lock(article)?.isEstablished == true)
        cluster.settle()
    }

    @Test(arguments: [0, 5])
    func `an ack that is lost when a second link replaces the first is sent again`(claimant: Int)
        throws
    {
        let cluster = started(.star)
        let article = try ArticleID("front-page")
        // Node 4 learns of the claim only after it is established.
        cluster.connect(sites: (0..<6).map { [$0] }, tunnels: [1, 2, 3, 5].map { (0, $0) })
        cluster[claimant].claim(article)
        cluster.run(.seconds(1))
        #expect(cluster[claimant].lock(article)?.isEstablished == true)
        // Its ack waits for the disk, while both ends dial each other.
        cluster.setDiskDelay(.milliseconds(600))
        Shape.star.apply(to: cluster)
        cluster.run(.milliseconds(400))
        let links = cluster[4].links
        cluster.simulation.dial(cluster[0].host.endpoint, from: cluster[4].host)
        cluster.simulation.dial(cluster[4].host.endpoint, from: cluster[0].host)
        cluster.run(.seconds(6))
        #expect(cluster[4].links != links)
        #expect(cluster[claimant].lock(article)?.seenBy == 6)
        cluster.settle()
    }

    @Test func `a relayed ack is not forwarded once its hop limit is reached`() throws {
        let cluster = started(.star)
        let article = try ArticleID("front-page")
        let link = try #require(cluster[0].links.first)
        let claim = StampID(lamport: LamportStamp(clamping: 1), member: cluster[5].member)
        let acks = [PlainAck(article: article, claim: claim)]
        for (hops, forwarded) in [(1, nil), (2, 1)] {
            _ = cluster.takeTraffic()
            cluster[0].dispatch(
                .message(link, .relayedAcks(acks, by: cluster[1].member, hops: hops)))
            #expect(cluster.takeTraffic().messages["relayedAcks"] == forwarded)
        }
    }

    @Test func `the only link between two large sites is kept`() {
        let cluster = Cluster(20, founded: .large, isStarted: false)
        let sites = [Array(0..<10), Array(10..<20)]
        cluster.connect(sites: sites, tunnels: [])
        for index in 0..<20 { cluster.start(index) }
        cluster.run(.seconds(10))
        cluster.connect(sites: sites, tunnels: [(0, 10)])
        cluster.run(.seconds(45))
        for _ in 0..<60 {
            cluster.run(.milliseconds(500))
            #expect(cluster.nodes.allSatisfy { $0.state.peers.membersHere.count == 20 })
        }
    }

    @Test func `a peer that is added is dialled at once, and one that is removed is forgotten`() {
        let cluster = Cluster(2, isStarted: false, knowsAddresses: false)
        cluster.rates.isMulticastOn = false
        for index in 0..<2 { cluster.start(index) }
        cluster.run(.seconds(3))
        #expect(cluster[0].state.peers.membersHere.count == 1)
        let own = cluster[0].host.endpoint
        let other = cluster[1].host.endpoint
        let nobody = Endpoint(host: "10.99.0.1", port: 7_947)
        cluster[0].dispatch(.peersConfigured([other, own, nobody, other]))
        #expect(
            cluster[0].state.peers.configuredPeers.map(\.status) == [
                .connecting, .connecting, .connecting,
            ])
        cluster.run(.milliseconds(100))
        #expect(cluster[0].state.peers.membersHere.count == 2)
        cluster.run(.seconds(6))
        #expect(
            cluster[0].state.peers.configuredPeers.map(\.status) == [
                .connected, .own, .unreachable,
            ])
        cluster.stop(1)
        cluster.run(.seconds(2))
        #expect(cluster[0].state.peers.configuredPeers.first?.status == .unreachable)
        cluster[0].dispatch(.peersConfigured([]))
        cluster.run(.seconds(5))
        cluster.crash(0)
        cluster.start(0)
        #expect(cluster[0].state.peers.linkTable.addresses.addresses.isEmpty)
    }
}

extension TestNewsroom {
    /// A newsroom in which not every pair of members has a link.
    static let large = TestNewsroom(members: 20, policy: .advisory)
}
