import Newsroom
import Replication
import Testing
import Wire

@testable import Simulator

/// The recovery key appoints an admin who is senior to all others, including the founder.
@Suite struct RecoveryTests {
    private func recover(_ node: Node) throws {
        let founded = TestNewsroom.advisory
        let grant = try Wire.Founding.recovery(
            code: founded.recovery, .grant(Grant(member: node.member)), in: founded.newsroom,
            lamport: node.state.node.clock.now.advanced())
        #expect(node.ask(.adopt(grant)) == .adopted)
    }

    @Test
    func `a member with the recovery code can remove a founder whose machine is lost`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(3))
        cluster.crash(0)
        try recover(cluster[1])
        cluster.run(.seconds(1))
        #expect(cluster[1].ask(.remove(cluster[0].member)) == .adopted)
        cluster.run(.seconds(4))
        #expect(
            cluster[2].state.roster.orderedIDs == [cluster[1].member, cluster[2].member].sorted())
        #expect(cluster[2].state.membership.keyring.newsroomKey?.generation == 2)
        cluster.start(0)
        cluster.run(.seconds(5))
        #expect(cluster[0].state.membership.isOutsider)
    }

    /// The founder's machine and the owner of the recovery code remove each other.
    @Test
    func `if the founder and a recovered admin remove each other, the founder is out`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(3))
        cluster.partition([0, 2], [1])
        cluster.run(.seconds(7))
        #expect(cluster[0].ask(.remove(cluster[1].member)) == .adopted)
        try recover(cluster[1])
        #expect(cluster[1].ask(.remove(cluster[0].member)) == .adopted)
        cluster.run(.seconds(2))
        cluster.heal()
        cluster.run(.seconds(30))
        #expect(cluster[0].state.membership.isOutsider && !cluster[1].state.membership.isOutsider)
        for node in cluster.nodes {
            #expect(node.state.roster.includes(cluster[1].member), "node \(node.index)")
            #expect(!node.state.roster.includes(cluster[0].member), "node \(node.index)")
        }
        #expect(Set(cluster.nodes.dropFirst().map(\.digest)).count == 1)
    }
}
