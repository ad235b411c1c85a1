import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

@Suite(.long) struct BeaconFeedTests {
    @Test
    func `a member whose beacons arrive only through a relay is never marked as gone`() throws {
        let cluster = Cluster(6)
        cluster.run(.seconds(3))
        // Nobody receives node 2's datagrams, and only node 3 can connect to it.
        cluster.simulation.connectivity.heal()
        for other in 0..<6 where other != 2 {
            cluster.simulation.connectivity.cut(from: 2, to: other, streams: false)
            if other != 3 {
                cluster.simulation.connectivity.cut(from: 2, to: other, datagrams: false)
                cluster.simulation.connectivity.cut(from: other, to: 2)
            }
        }
        cluster.simulation.connectivityChanged()
        for second in 0..<60 {
            cluster.run(.seconds(1))
            for node in cluster.nodes {
                let gone = node.state.peers.detector.peers.filter { $0.value.status == .gone }
                #expect(gone.isEmpty, "node \(node.index), second \(second)")
            }
        }
        #expect(cluster.nodes.allSatisfy { $0.state.peers.membersHere.count == 6 })
    }

    @Test func `members that start without multicast see each other and a new claim`() throws {
        let cluster = Cluster(8)
        cluster.rates.isMulticastOn = false
        cluster.run(.seconds(5))
        let article = try ArticleID("a")
        cluster[0].claim(article)
        cluster.run(.seconds(2))
        for node in cluster.nodes {
            #expect(node.state.peers.membersHere.count == 8, "node \(node.index)")
            #expect(node.lock(article)?.claim.member == cluster[0].member)
        }
    }

    @Test(arguments: [true, false])
    func `an entry that arrives over a link is relayed only if multicast does not work`(
        multicast: Bool
    ) throws {
        let cluster = Cluster(4)
        cluster.rates.isMulticastOn = multicast
        cluster.run(.seconds(20))
        let article = try ArticleID("a")
        cluster[0].claim(article)
        let entry = try #require(
            cluster[0].state.log.replica.entry(cluster[0].member, .claim(article)))
        _ = cluster.takeTraffic()
        cluster.dispatch(.message(try #require(cluster[1].links.first), .entries([entry])), to: 1)
        #expect(cluster[1].lock(article) != nil)
        #expect(cluster.takeTraffic().messages.isEmpty == multicast)
    }

    @Test func `a restarted member is seen as here by its beacons, even without a link`() throws {
        let cluster = Cluster(4)
        cluster.run(.seconds(3))
        // Connections between nodes 0 and 3 are blocked by a firewall.
        cluster.simulation.connectivity.heal()
        cluster.simulation.connectivity.cut(from: 0, to: 3, datagrams: false)
        cluster.simulation.connectivityChanged()
        cluster.crash(3)
        cluster.run(.seconds(8))
        #expect(cluster[0].state.peers.membersHere.count == 3)
        cluster.start(3)
        cluster.run(.seconds(3))
        #expect(cluster[0].state.peers.membersHere.count == 4)
        #expect(
            !cluster[0].state.peers.linkTable.links.values.contains {
                $0.member == cluster[3].member
            })
    }

    @Test func `replayed beacons do not make a crashed member appear to be here`() throws {
        let cluster = Cluster(4)
        cluster.simulation.sample.isOn = true
        cluster.run(.seconds(10))
        cluster.crash(3)
        cluster.run(.seconds(8))
        // Node 0 restarts, so it knows no instance of node 3. Then all recorded packets are
        // replayed.
        cluster.crash(0)
        cluster.start(0)
        cluster.run(.seconds(2))
        let host = cluster.simulation.hosts[0]
        for packet in cluster.simulation.sample.packets {
            cluster.simulation.deliver(packet.bytes, from: packet.from, to: host)
        }
        cluster.run(.seconds(1))
        #expect(cluster[0].state.peers.membersHere.count == 3)
        #expect((cluster[0].state.node.drops[.unprovenBeacon] ?? 0) > 0)
    }
}
