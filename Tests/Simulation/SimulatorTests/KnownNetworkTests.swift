import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// When a further network counts as the office.
@Suite(.long) struct KnownNetworkTests {
    private let cluster = Cluster.office(3)

    /// Takes two editors to a hotspot, and returns that network.
    private func shareHotspot() throws -> NetworkID {
        cluster.simulation.carry([cluster[0].host, cluster[1].host], to: "hotspot")
        cluster.run(.seconds(30))
        #expect(cluster[0].state.peers.connectivity == .connected)
        return try #require(cluster.simulation.network(of: cluster[0].host))
    }

    private func restartAlone() -> ConnectivityState {
        cluster.goHome(0, 1)
        cluster.arrive(0)
        return cluster[0].state.peers.connectivity
    }

    @Test func `a shared hotspot is not the office, unless the editor trusts it`() throws {
        let hotspot = try shareHotspot()
        #expect(restartAlone() == .cutOff(.hearsNobody))
        #expect(cluster[0].state.peers.networkFinding == .unknownNetwork)
        #expect(cluster[0].ask(.setNetwork(hotspot, isKnown: true)) == .noted)
        cluster.run(.seconds(1))
        #expect(cluster[0].state.peers.connectivity == .alone)
        #expect(restartAlone() == .alone)
        cluster[0].ask(.setNetwork(hotspot, isKnown: false))
        #expect(cluster[0].state.peers.connectivity == .cutOff(.hearsNobody))
    }

    @Test(arguments: [false, true])
    func `on a hotspot, only goodbyes show that everybody has left`(isOfficeEmpty: Bool) throws {
        if isOfficeEmpty { cluster.goHome(2) }
        let hotspot = try shareHotspot()
        cluster.goHome(1)
        cluster.run(.seconds(10))
        #expect(
            cluster[0].state.peers.connectivity == (isOfficeEmpty ? .alone : .cutOff(.hearsNobody)))
        #expect(cluster[0].state.peers.networkFinding == (isOfficeEmpty ? nil : .unknownNetwork))
        cluster[0].ask(.setNetwork(hotspot, isKnown: true))
        cluster.run(.seconds(1))
        #expect(cluster[0].state.peers.connectivity == .alone)
    }

    @Test func `the time on a network adds up across restarts, and only while connected`() throws {
        let hotspot = try shareHotspot()
        cluster.goHome(0, 1)
        let nearly = CandidateNetwork(network: hotspot, connected: .seconds(4 * 3_600 - 150))
        cluster[0].host.disk.apply([.memory(.candidateNetworks([nearly]))])
        cluster.arrive(0)
        cluster.run(.seconds(200))
        cluster.arrive(1)
        cluster.run(.seconds(100))
        #expect(!cluster[0].state.peers.knownNetworks.contains(hotspot))
        cluster.run(.seconds(150))
        #expect(cluster[0].state.peers.knownNetworks.last == hotspot)
        #expect(restartAlone() == .alone)
    }

    @Test func `the time on a network is stored every ten minutes`() throws {
        _ = try shareHotspot()
        cluster.run(.seconds(700))
        cluster.crash(0)
        cluster.start(0)
        let stored = try #require(cluster[0].state.peers.candidateNetworks.first).connected
        #expect(stored >= .seconds(600) && stored <= .seconds(730))
    }

    @Test func `a forgotten network is not trusted again at once, even if it was the only one`()
        throws
    {
        let office = try #require(cluster[0].state.peers.knownNetworks.first)
        cluster[0].ask(.setNetwork(office, isKnown: false))
        cluster.goHome(0)
        cluster.arrive(0)
        cluster.run(.seconds(120))
        #expect(cluster[0].state.peers.knownNetworks.isEmpty)
    }
}
