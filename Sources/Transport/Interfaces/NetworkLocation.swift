internal import FoundationEssentials

/// The network that the machine is on, as its own addresses and default gateways tell. If any of
/// them changes, the machine may be on another network.
///
/// Containers and tunnels bring interfaces that come and go while the machine stays where it is. So
/// only uplinks count, and all interfaces where there is none. IPv6 addresses do not: many networks
/// change them every day.
struct NetworkLocation: Equatable {
    private struct Connection: Equatable {
        let interface: String
        let ipv4: String?
        let gateway: String?
        /// The kernel's count, which also shows a loss that began and ended between two looks.
        let carrierLosses: String?
    }

    private let connections: [Connection]

    init(of interfaces: [NetworkInterface]) {
        let connected = interfaces.filter { !$0.isLoopback && $0.reach < .nobody }
        let uplinks = connected.filter { $0.reach == .uplink }
        connections = (uplinks.isEmpty ? connected : uplinks).map {
            let counter = "/sys/class/net/\($0.name)/carrier_down_count"
            return Connection(
                interface: $0.name, ipv4: $0.ipv4, gateway: $0.gateway,
                carrierLosses: try? String(contentsOfFile: counter, encoding: .utf8))
        }
    }
}
