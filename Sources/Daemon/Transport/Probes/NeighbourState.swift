/// Whether a host on the LAN answers ARP, or IPv6 neighbour discovery. The kernel answers those
/// whatever its firewall allows, whereas client isolation drops them.
public enum NeighbourState: Hashable, Sendable {
    /// The host last answered this long ago. The kernel asks again only after up to 45 seconds.
    case confirmed(ago: Duration)
    case unanswered

    /// Reads the states of numeric addresses to which packets have just been sent.
    public static func of(_ hosts: [String]) -> [String: NeighbourState] {
        let table = Neighbour.all()
        let states = hosts.map { host -> (String, NeighbourState) in
            let address = NetworkMap.parse(host)?.address
            let ages = table.filter { $0.address == address && !$0.isProbed }
                .map { $0.confirmedAgo ?? .seconds(Int32.max) }
            return (host, ages.min().map(Self.confirmed) ?? .unanswered)
        }
        return Dictionary(states) { first, _ in first }
    }
}
