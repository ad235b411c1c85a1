/// A default gateway on one interface.
struct DefaultGateway: Hashable {
    let interface: UInt32
    let address: [UInt8]
    /// The subnet that this machine shares with the gateway, such as `10.0.0.0/24`.
    let subnet: String

    /// Returns the gateways of the interfaces that have a carrier: the IPv4 gateways, or the IPv6
    /// gateways if an interface has none for IPv4.
    static func all(
        on interfaces: [NetworkInterface], routes: [KernelRoute] = KernelRoute.all()
    ) -> [DefaultGateway] {
        var gateways: [DefaultGateway] = []
        for interface in interfaces where interface.reach < .noCarrier {
            let routes = routes.filter { $0.interface == interface.index }
            let addresses = routes.filter { $0.prefixLength == 0 }.compactMap(\.gateway)
            let ipv4 = addresses.filter { $0.count == 4 }
            for address in ipv4.isEmpty ? addresses : ipv4 {
                guard let subnet = subnet(of: address, among: routes) else { continue }
                let gateway = Self(interface: interface.index, address: address, subnet: subnet)
                if !gateways.contains(gateway) { gateways.append(gateway) }
            }
        }
        return Array(gateways.prefix(TransportLimits.gateways))
    }

    private static func subnet(of address: [UInt8], among routes: [KernelRoute]) -> String? {
        let onLink = routes.filter {
            $0.gateway == nil && $0.destination.count == address.count && $0.prefixLength > 0
        }
        // An IPv6 gateway has a link-local address, which is in fe80::/64 on every network. Use the
        // highest other prefix, which prefers a unique local one (fd00::/8) that no provider
        // changes.
        let global = onLink.filter {
            address.count == 16 && $0.prefixLength < 128 && $0.destination[0] < 0xfe
        }
        let highest = global.max { $0.destination.lexicographicallyPrecedes($1.destination) }
        // DHCP clients add a host route to the gateway, so the widest route is the subnet.
        let widest = onLink.filter { $0.contains(address) }.min {
            $0.prefixLength < $1.prefixLength
        }
        return (highest ?? widest)?.subnet
    }

    func entry(among neighbours: [Neighbour]) -> Neighbour? {
        neighbours.first { $0.interface == interface && $0.address == address }
    }

    func network(with entry: Neighbour) -> LocalNetwork {
        LocalNetwork(subnet: subnet, gateway: entry.linkAddress)
    }
}

/// A network, identified as in RFC 4436.
public struct LocalNetwork: Hashable, Sendable {
    /// The subnet, such as `10.0.0.0/24`.
    public let subnet: String
    /// The link-layer address of its default gateway, such as `aa:bb:cc:dd:ee:ff`.
    public let gateway: String
}
