import Newsroom

@testable import Simulator

extension Cluster {
    /// Lets only the machines of one site exchange multicast, and routes TCP between the `tunnels`.
    func connect(sites: [[Int]], tunnels: [(Int, Int)]) {
        simulation.connectivity.heal()
        for from in nodes.indices {
            for to in nodes.indices
            where !sites.contains(where: { $0.contains(from) && $0.contains(to) }) {
                let isRouted = tunnels.contains { $0 == (from, to) || $0 == (to, from) }
                simulation.connectivity.cut(from: from, to: to, streams: !isRouted)
            }
        }
        simulation.connectivityChanged()
    }

    /// Blocks multicast or TCP between all machines, or only towards one.
    func block(datagrams: Bool = false, streams: Bool = false, towards target: Int? = nil) {
        for from in nodes.indices {
            for to in nodes.indices where from != to && target ?? to == to {
                simulation.connectivity.cut(
                    from: from, to: to, datagrams: datagrams, streams: streams)
            }
        }
        simulation.connectivityChanged()
    }
}
