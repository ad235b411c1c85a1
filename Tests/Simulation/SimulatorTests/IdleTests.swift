import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

@Suite(.long) struct IdleTests {
    @Test(arguments: [true, false])
    func `an idle newsroom exchanges only beacons, about one per member and second`(
        isMulticastOn: Bool
    ) throws {
        let cluster = Cluster(8)
        cluster.rates.isMulticastOn = isMulticastOn
        cluster.run(.seconds(2))
        cluster[3].claim(try ArticleID("a"))
        cluster.run(.seconds(20))
        _ = cluster.takeTraffic()
        cluster.run(.seconds(60))
        let traffic = cluster.takeTraffic()
        let beacons = traffic.messages["beacons"] ?? 0
        if isMulticastOn {
            // Each node multicasts one beacon a second, and sends none over links.
            #expect(Array(traffic.messages.keys) == ["beacons"])
            #expect((8 * 54...8 * 67).contains(beacons))
        } else {
            // Each node multicasts one beacon a second in vain. Every peer receives it over one
            // link.
            #expect(Set(traffic.messages.keys) == ["beacons", "beaconRequest"])
            #expect(beacons < 8 * 67 * 9)
        }
        #expect(traffic.dials == 0)
        #expect(Set(cluster.nodes.map(\.digest)).count == 1)
        for node in cluster.nodes {
            #expect(node.state.peers.linkTable.links.count <= 2 * NewsroomLimits.activeLinks)
        }
    }

    @Test
    func `a claim is established while members join, and then only beacons are sent`() throws {
        let cluster = Cluster(6, knowing: 3)
        cluster.run(.seconds(2))
        // Delay the claim's third ack, so that the claim stays open while others join.
        cluster.partition([0, 3], [1], [2], [4], [5])
        let article = try ArticleID("a")
        cluster[0].claim(article)
        cluster.start(3)
        cluster.run(.milliseconds(500))
        cluster.start(4)
        cluster.start(5)
        cluster.heal()
        cluster.run(.seconds(20))
        #expect(cluster.nodes.allSatisfy { $0.lock(article)?.isEstablished == true })
        _ = cluster.takeTraffic()
        cluster.run(.seconds(10))
        #expect(Array(cluster.takeTraffic().messages.keys) == ["beacons"])
    }
}
