import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Lids, docks, late networks and shutdowns.
@Suite(.long) struct LaptopTests {
    private let file: ArticleID
    private let tab = SessionID(high: 1, low: 1)

    init() throws { file = try ArticleID("Articles/story.md") }

    private func openTab(on node: Node, isUnsaved: Bool) {
        node.ask(.openSession(tab))
        node.ask(.claim(file, ClaimDetails(session: tab), offline: false))
        if isUnsaved { node.ask(.reportChanges(file, ChangeReport(.unsaved, session: tab))) }
    }

    @Test(arguments: UInt64(0)..<6)
    func `a late network and a dock raise no alarm, and permit no wrong save`(seed: UInt64) {
        #expect(LateNetwork(seed: seed).faults == [])
    }

    @Test func `a laptop looks for colleagues for 20 s, and again for 5 s when its network comes`()
    {
        let cluster = Cluster.office(2)
        cluster.goHome(1)
        cluster.closeLid(0)
        cluster.run(.seconds(10))
        cluster.simulation.delayNetwork(of: cluster[0].host, by: .seconds(30))
        cluster.wake(0)
        let states = [19, 3, 12, 3].map { (seconds: Int64) -> ConnectivityState in
            cluster.run(.seconds(seconds))
            return cluster[0].state.peers.connectivity
        }
        #expect(
            states == [.cutOff(.listening), .cutOff(.hearsNobody), .cutOff(.listening), .alone])
    }

    @Test func `a machine is no longer alone once only a foreign interface remains`() {
        let cluster = Cluster.office(2)
        cluster.goHome(1)
        let wifi = InterfaceReport(fingerprint: "wifi 0", isUsable: true, network: nil)
        let phone = InterfaceReport(fingerprint: "phone", isUsable: true, network: nil)
        cluster.run(.seconds(10))
        let isAlone = [[wifi, phone], [wifi], [wifi, phone], [phone]].map { interfaces in
            cluster[0].dispatch(.cardsChanged(interfaces))
            return cluster[0].state.peers.connectivity == .alone
        }
        #expect(isAlone == [true, true, true, false])
    }

    @Test(arguments: [LockPolicy.advisory, .quorum], [false, true])
    func `a file that was claimed by hand stays hers while she sleeps`(
        policy: LockPolicy, losesPower: Bool
    ) throws {
        let cluster = Cluster.office(3, founded: policy == .quorum ? .quorum : .advisory)
        cluster[1].ask(.setFolders([try Text("Articles", limit: 8)], nil))
        cluster[0].claim(file)
        cluster.run(.seconds(1))
        StepRunner(cluster.simulation).act(.save, cluster[0].host, file, .value(.revision, 1))
        cluster[1].wait(for: file)
        cluster.closeLid(0)
        cluster.run(.seconds(60))
        #expect(cluster[1].lock(file)?.claim.member == cluster[0].member)
        if losesPower { cluster.cutPower(0) } else { cluster.wake(0) }
        cluster.arrive(0)
        #expect(cluster[0].maySave(file) && cluster[1].lock(file)?.claim.changes?.state == .saved)
        cluster.goHome(0)
        cluster.run(.seconds(25))
        #expect(cluster[1].maySave(file), "a shutdown frees it")
    }

    @Test(arguments: [false, true])
    func `the goodbye frees the article of a closed tab, but not of an open one`(isClosed: Bool) {
        let cluster = Cluster.office(2)
        openTab(on: cluster[0], isUnsaved: true)
        if isClosed { cluster[0].dispatch(.sessionClosed(tab)) }
        cluster.closeLid(0)
        #expect((cluster[1].lock(file) == nil) == isClosed)
    }

    @Test(arguments: [false, true], [false, true])
    func `a boot ends a session's claim without a notice, unless it is unsaved`(
        boots: Bool, isUnsaved: Bool
    ) {
        let cluster = Cluster.office(2)
        openTab(on: cluster[0], isUnsaved: isUnsaved)
        cluster.goHome(0)
        cluster[0].host.isOn = !boots
        cluster.run(.seconds(20))
        cluster[1].take(file)
        cluster.arrive(0)
        #expect(cluster[0].losses.isEmpty == (boots && !isUnsaved))
        #expect(cluster[1].maySave(file) && cluster[1].state.locking.claims.unseen.isEmpty)
    }
}
