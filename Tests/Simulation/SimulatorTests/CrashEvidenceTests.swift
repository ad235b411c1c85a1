import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Tells a colleague's crash from a firewall that rejects packets.
@Suite(.long) struct CrashEvidenceTests {
    private let article: ArticleID

    init() throws { article = try ArticleID("story") }

    private func office(_ count: Int, alone: Bool = true, hasRouters: Bool = true) -> Cluster {
        let cluster = Cluster(count, isStarted: false)
        cluster.simulation.hasRouters = hasRouters
        for node in cluster.nodes { node.host.trustsKnownNetworks = alone }
        (0..<count).forEach(cluster.start)
        cluster.run(.seconds(8))
        cluster[1].claim(article)
        cluster.run(.seconds(1))
        return cluster
    }

    /// Expects that node 0 is never alone, and cannot claim node 1's article in the end.
    private func expectCutOff(_ cluster: Cluster) {
        for _ in 0..<120 {
            cluster.run(.milliseconds(500))
            guard cluster[0].state.peers.connectivity != .alone else {
                Issue.record("alone at \(cluster.simulation.now)")
                return
            }
        }
        #expect(cluster[0].state.peers.connectivity.cutOffReason != nil)
        cluster[0].claim(article)
        #expect(cluster[0].lock(article)?.claim.member == cluster[1].member)
    }

    @Test(arguments: [2, 3], [(true, true), (true, false), (false, true), (false, false)])
    func `a VPN's kill switch is not mistaken for the colleagues' crashes`(
        count: Int, setting: (Bool, Bool)
    ) {
        let (alone, resets) = setting
        let cluster = office(count, alone: alone)
        cluster.simulation.reject(cluster[0].host, at: .local, resets: resets)
        expectCutOff(cluster)
        #expect(cluster[0].state.peers.networkFinding == (alone ? .blocked : nil))
        cluster.settle()
        #expect(cluster[0].state.peers.connectivity == .connected)
    }

    @Test func `two colleagues that seem to crash together are treated as a partition`() {
        let cluster = office(3)
        cluster.simulation.reject(cluster[0].host, at: .remote, resets: true)
        expectCutOff(cluster)
        #expect(cluster[0].state.peers.connectivity == .cutOff(.suspectedPartition))
    }

    @Test func `a link that timed out is no evidence of a crash`() {
        let cluster = office(2, hasRouters: false)
        cluster.simulation.reject(cluster[0].host, at: .remote, resets: false)
        expectCutOff(cluster)
    }

    @Test func `the only colleague's crash leaves an editor alone at once`() {
        let cluster = office(2, hasRouters: false)
        cluster.crash(1)
        cluster.run(.milliseconds(100))
        #expect(cluster[0].state.peers.connectivity == .alone)
    }

    @Test func `two crashes more than ten seconds apart leave the last editor alone`() {
        let cluster = office(3, hasRouters: false)
        cluster.crash(2)
        cluster.run(.seconds(11))
        cluster.crash(1)
        cluster.run(.milliseconds(100))
        #expect(cluster[0].state.peers.connectivity == .alone)
    }

    @Test func `with alone = false, an editor is alone only after the last colleague's goodbye`() {
        let crashed = office(2, alone: false)
        crashed.crash(1)
        expectCutOff(crashed)

        let cluster = office(3, alone: false)
        cluster.crash(2)
        cluster.run(.milliseconds(100))
        #expect(cluster[0].state.peers[cluster[2].member]?.status == .gone)
        cluster.goHome(1)
        #expect(cluster[0].state.peers.connectivity == .alone)
    }
}
