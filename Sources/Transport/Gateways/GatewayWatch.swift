/// Notices that another router answers for a default gateway's address. The machine is then on
/// another network, although its addresses and routes are the same.
struct GatewayWatch {
    /// The last link-layer address of each gateway. It outlasts a failed neighbour entry.
    private var linkAddresses: [DefaultGateway: String] = [:]

    /// Reads the kernel's tables; true if a link-layer address differs from the last one seen.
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
