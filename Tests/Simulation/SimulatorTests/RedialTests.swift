import Newsroom
import Replication
import Testing

@testable import Simulator

@Suite struct RedialTests {
    /// Returns two members in a long cut, of whom one has just begun a dial.
    private func dialling() -> Cluster {
        let cluster = Cluster(2)
        cluster.run(.seconds(20))
        cluster.partition([0], [1])
        cluster.run(.seconds(40))
        cluster.log.forgetTraffic()
        for _ in 0..<1_000 where cluster.log.dials == 0 { cluster.run(.milliseconds(10)) }
        return cluster
    }

    @Test func `a dial that began in a cut connects with its second SYN`() {
        let cluster = dialling()
        cluster.simulation.rates.isMulticastOn = false
        cluster.run(.milliseconds(900))
        cluster.heal()
        cluster.run(.milliseconds(150))
        #expect(cluster[0].state.peers.linkTable.direct(to: cluster[1].member) != nil)
    }

    @Test func `a member who returns during a failing dial is dialled again at once`() {
        let cluster = dialling()
        cluster.run(.milliseconds(1_600))
        cluster.heal()
        cluster.run(.milliseconds(1_450))
        #expect(cluster[0].state.peers.linkTable.direct(to: cluster[1].member) != nil)
    }
}
