import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// No bytes crash a node, on any transport (invariant I11).
@Suite(.long) struct GarbageTests {
    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func `garbage packets crash no node and change no lock`(seed: UInt64) throws {
        let cluster = Cluster(3, seed: seed)
        cluster.simulation.sample.isOn = true
        let article = try ArticleID("a")
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        var random = SplitMix64(seed: seed)
        let hosts = cluster.simulation.hosts
        for step in 0..<300 {
            cluster.simulation.sendGarbage(
                from: hosts[step % 3], to: hosts[(step + 1) % 3], using: &random)
            cluster.run(.milliseconds(20))
        }
        #expect(cluster.nodes.allSatisfy { $0.lock(article)?.claim.member == cluster[0].member })
        cluster.settle()
    }

    @Test func `every truncation of a packet is dropped`() {
        let cluster = Cluster(2)
        cluster.simulation.sample.isOn = true
        cluster.run(.seconds(3))
        let host = cluster.simulation.hosts[0]
        let actions = cluster.simulation.actions
        for packet in cluster.simulation.sample.packets.suffix(3) {
            for length in 0..<packet.bytes.count {
                cluster.simulation.receive(
                    Array(packet.bytes.prefix(length)), from: packet.from, on: host)
            }
        }
        #expect(cluster.simulation.actions == actions)
        cluster.settle()
    }
}
