import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Mornings of Ada and Bo, who have no configured peers.
@Suite struct StoredAddressTests {
    private let cluster = Cluster(2, knowsAddresses: false)

    init() { cluster.run(.seconds(10)) }

    private var haveMet: Bool { cluster.nodes.allSatisfy { $0.state.peers.membersHere.count == 2 } }

    private func stored(by index: Int) -> [Endpoint] {
        let node = cluster[index]
        return node.host.disk.boot(member: node.member, newsroom: node.newsroom).peersOldestFirst
    }

    private func night() {
        for node in cluster.nodes { cluster.stop(node.index) }
        cluster.run(.seconds(5))
    }

    private func move(_ index: Int, to host: String) {
        let machine = cluster[index].host
        cluster.simulation.hostsByEndpoint[machine.endpoint] = nil
        machine.endpoint = Endpoint(host: host, port: machine.endpoint.port)
        cluster.simulation.hostsByEndpoint[machine.endpoint] = machine
    }

    @Test(arguments: [0, 1], [false, true])
    func `without multicast they meet within 5 s, whoever starts first`(first: Int, hasMoved: Bool)
    {
        night()
        cluster.rates.isMulticastOn = false
        if hasMoved { move(first, to: "10.9.0.1") }
        cluster.start(first)
        cluster.run(.seconds(600))
        cluster.start(1 - first)
        cluster.run(.seconds(5))
        #expect(haveMet)
    }

    @Test func `with new addresses every day, they meet within 8 s and store three`() {
        for day in 1...20 {
            night()
            for index in 0...1 { move(index, to: "10.\(day).0.\(index + 1)") }
            for index in 0...1 { cluster.start(index) }
            cluster.run(.seconds(8))
            #expect(haveMet, "day \(day)")
        }
        #expect(stored(by: 0).map(\.host) == ["10.18.0.2", "10.19.0.2", "10.20.0.2"])
    }

    @Test func `a start trims an older home, and retries only the newest address for ever`() {
        night()
        let old = (1...20).map { Endpoint(host: "10.\($0).0.2", port: 7_947) }
        cluster[0].host.disk.apply(old.map { .peer(cluster[1].member, $0) })
        cluster.start(0)
        cluster.run(.seconds(300))
        #expect(stored(by: 0) == old.suffix(3))
        #expect(Array(cluster[0].state.peers.linkTable.addresses.addresses.keys) == old.suffix(1))
    }

    @Test func `a refusal at Bo's earlier address is not his crash`() throws {
        let earlier = cluster[1].host.endpoint
        cluster.stop(1)
        cluster.run(.seconds(5))
        move(1, to: "10.9.0.2")
        cluster.start(1)
        cluster.run(.seconds(10))
        let link = try #require(cluster[0].state.peers.linkTable.direct(to: cluster[1].member))
        cluster[0].dispatch(.linkDown(link, isClosedByPeer: true))
        for (endpoint, status) in [(earlier, PeerStatus.quiet), (cluster[1].host.endpoint, .gone)] {
            cluster[0].dispatch(.dialFailed(endpoint, isRefused: true))
            cluster[0].dispatch(.pathProbed(endpoint, isSent: true))
            #expect(cluster[0].state.peers[cluster[1].member]?.status == status)
        }
    }
}
