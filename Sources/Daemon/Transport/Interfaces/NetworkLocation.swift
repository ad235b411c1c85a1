internal import FoundationEssentials

/// A fingerprint of the machine's network, made of its addresses and default gateways. If it
/// changes, the machine may be on another network.
///
/// Containers and tunnels add and remove interfaces while the machine stays in place, so only
/// uplinks are included, or all interfaces if there is no uplink. IPv6 addresses are excluded,
/// because many networks change them daily.
struct NetworkLocation: Equatable {
    private struct Connection: Equatable {
        let interface: String
        let ipv4: String?
        let gateway: String?
        /// The kernel's carrier loss counter, which also reveals a loss between two scans.
        let carrierLosses: String?
    }

    private let connections: [Connection]

    init(of interfaces: [NetworkInterface]) {
        let connected = interfaces.filter { !$0.isLoopback && $0.reach < .noCarrier }
        let uplinks = connected.filter { $0.reach == .uplink }
        connections = (uplinks.isEmpty ? connected : uplinks).map {
            let counter = "/sys/class/net/\($0.name)/carrier_down_count"
            return Connection(
                interface: $0.name, ipv4: $0.ipv4, gateway: $0.gateway,
                carrierLosses: try? String(contentsOfFile: counter, encoding: .utf8))
        }
    }
}
