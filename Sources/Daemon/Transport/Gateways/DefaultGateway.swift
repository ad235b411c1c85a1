package import NewsroomValues
internal import Replication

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
            let defaults = defaultRoutes(among: routes, of: interface)
            let ipv4 = defaults.filter { $0.destination.count == 4 }
            for route in ipv4.isEmpty ? defaults : ipv4 {
                guard let address = route.gateway else { continue }
                let gateway = Self(
                    interface: interface.index, address: address,
                    subnet: subnet(of: address, for: route, among: routes))
                if !gateways.contains(gateway) { gateways.append(gateway) }
            }
        }
        return Array(gateways.prefix(TransportLimits.gateways))
    }

    /// Returns the default routes of the main table or, if it has none, those of the policy routing
    /// tables.
    ///
    /// If there are none at all and the interface is no tunnel, it returns the host routes, because
    /// a VPN may have replaced the default route with a route to its server through the same
    /// router.
    private static func defaultRoutes(
        among routes: [KernelRoute], of interface: NetworkInterface
    ) -> [KernelRoute] {
        let routed = routes.filter { $0.gateway != nil }
        let defaults = routed.filter { $0.prefixLength == 0 }
        let main = defaults.filter(\.isInMainTable)
        guard main.isEmpty else { return main }
        guard defaults.isEmpty else { return defaults }
        let toHosts = routed.filter { $0.prefixLength == 8 * $0.destination.count }
        return toHosts.isEmpty || NetworkMap.isTunnel(interface) ? [] : toHosts
    }

    private static func subnet(
        of address: [UInt8], for route: KernelRoute, among routes: [KernelRoute]
    ) -> String {
        let all = routes.filter {
            $0.gateway == nil && $0.destination.count == route.destination.count
                && $0.prefixLength > 0
        }
        let onLink = all.contains(where: \.isInMainTable) ? all.filter(\.isInMainTable) : all
        // An IPv6 gateway has a link-local address, which is in fe80::/64 on every network. Use the
        // highest other prefix, which prefers a unique local one (fd00::/8) that no provider
        // changes.
        let global = onLink.filter {
            $0.destination.count == 16 && $0.prefixLength < 128 && $0.destination[0] < 0xfe
        }
        let highest = global.max { $0.destination.lexicographicallyPrecedes($1.destination) }
        // DHCP clients add a host route to the gateway, so the widest route is the subnet.
        let widest = onLink.filter { $0.contains(address) }.min {
            $0.prefixLength < $1.prefixLength
        }
        // A gateway that is declared `onlink`, or is of another family, is in no subnet.
        let host = KernelRoute(
            destination: address, prefixLength: 8 * address.count, interface: route.interface,
            gateway: nil)
        return (highest ?? widest ?? host).subnet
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
    /// The link-layer address of the network's default gateway, such as `aa:bb:cc:dd:ee:ff`.
    public let gateway: String

    public init(subnet: String, gateway: String) {
        self.subnet = subnet
        self.gateway = gateway
    }
}

extension NetworkID {
    package init?(_ network: LocalNetwork) {
        guard let subnet = try? Text(network.subnet, limit: NewsroomLimits.networkBytes),
            let gateway = try? Text(network.gateway, limit: NewsroomLimits.networkBytes)
        else { return nil }
        self.init(subnet: subnet, gateway: gateway)
    }
}
