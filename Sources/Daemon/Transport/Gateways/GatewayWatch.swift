/// Detects that a different router answers at a default gateway's address. The machine is then on
/// another network, although its addresses and routes are unchanged.
struct GatewayWatch {
    /// The last known link-layer address of each gateway. It is kept if the neighbour entry fails.
    private var linkAddresses: [DefaultGateway: String] = [:]

    /// Reads the kernel's tables, and returns whether a gateway's link-layer address has changed.
    mutating func detectsChange(on interfaces: [NetworkInterface]) -> Bool {
        let gateways = DefaultGateway.all(on: interfaces)
        let neighbours = gateways.isEmpty ? [] : Neighbour.all()
        let before = linkAddresses
        linkAddresses = [:]
        for gateway in gateways {
            linkAddresses[gateway] =
                gateway.entry(among: neighbours)?.linkAddress ?? before[gateway]
        }
        return gateways.contains { before[$0] != nil && before[$0] != linkAddresses[$0] }
    }
}
