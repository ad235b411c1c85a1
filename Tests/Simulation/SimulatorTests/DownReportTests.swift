import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import Simulator

/// How members without a link to a crashed daemon learn of the crash.
@Suite(.long) struct DownReportTests {
    private let cluster = Cluster(16, founded: .large)

    /// Returns a member to which the first has no link.
    private func unlinked() throws -> Node {
        let linked = cluster[0].state.peers.linkTable.links.values.map(\.member)
        return try #require(cluster.nodes.dropFirst().first { !linked.contains($0.member) })
    }

    @Test(arguments: [true, false])
    func `every member sees a crash within a second`(isMulticastOn: Bool) throws {
        cluster.rates.isMulticastOn = isMulticastOn
        cluster.run(.seconds(20))
        let crashed = try unlinked()
        cluster.crash(crashed.index)
        cluster.run(.seconds(1))
        for node in cluster.nodes where node.isAlive {
            #expect(
                node.state.peers[crashed.member]?.status == .gone, "node \(node.index)")
        }
    }

    @Test func `a false crash report changes no status, and is checked with only one dial`() throws
    {
        cluster.run(.seconds(20))
        let accused = try unlinked()
        let report = Message.downReport(accused.member, accused.state.node.instance)
        let announced = cluster[0].announcements.count
        _ = cluster.takeTraffic()
        for _ in 0..<40 {
            cluster[0].dispatch(.datagram(report, from: cluster[1].host.endpoint))
            cluster.run(.milliseconds(100))
            #expect(cluster[0].state.peers[accused.member]?.status == .here)
        }
        #expect(cluster.takeTraffic().dials == 1)
        #expect(cluster[0].announcements.count == announced)
    }

    @Test func `a refused connection to a port that a member used before is no proof of a crash`()
        throws
    {
        cluster.run(.seconds(20))
        let (id, link) = try #require(
            cluster[0].state.peers.linkTable.links.min { $0.key < $1.key })
        let earlier = Endpoint(host: "10.9.0.1", port: 33_563)
        let tag = Hello.tag(
            of: cluster[0].newsroom, from: link.member, to: cluster[0].member,
            hash: cluster[0].signer.hash)
        let hello = Hello(
            tag: tag, instance: try #require(link.hello).instance, lamport: .zero,
            factsDigest: cluster[0].state.facts.digest, port: earlier.port, digestHint: 0)
        let other = LinkID(9_999)
        for action in [
            Action.linkUp(other, link.member, earlier, isDialled: false),
            .message(other, .hello(hello)), .linkDown(id, isClosedByPeer: true),
            .linkDown(other, isClosedByPeer: true),
        ] { cluster[0].dispatch(action) }
        #expect(cluster[0].state.peers.linkTable.addresses.addresses[earlier]?.isKept == true)
        #expect(cluster[0].state.peers[link.member]?.isSuspect == true)
        cluster[0].dispatch(.dialFailed(earlier, isRefused: true))
        cluster[0].dispatch(.pathProbed(earlier, isSent: true))
        #expect(cluster[0].state.peers[link.member]?.status == .quiet)
    }

    @Test func `a dial that a dying daemon resets is repeated at once`() throws {
        cluster.run(.seconds(20))
        let (id, link) = try #require(
            cluster[0].state.peers.linkTable.links.min { $0.key < $1.key })
        let address = try #require(cluster[0].state.peers.addresses(of: link.member).first)
        cluster[0].dispatch(.linkDown(id))
        for dials in [1, 0] {
            _ = cluster.takeTraffic()
            cluster[0].dispatch(.dialFailed(address, isRefused: false))
            #expect(cluster.takeTraffic().dials == dials)
        }
    }

    @Test func `a crash report about an earlier run of a member's daemon is ignored`() throws {
        cluster.run(.seconds(20))
        let accused = try unlinked()
        _ = cluster.takeTraffic()
        let report = Message.downReport(accused.member, Instance(start: .zero, nonce: 1))
        cluster[0].dispatch(.datagram(report, from: cluster[1].host.endpoint))
        #expect(cluster.takeTraffic().dials == 0)
    }
}
