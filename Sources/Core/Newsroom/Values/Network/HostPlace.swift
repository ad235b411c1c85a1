/// Where an address leads, as this machine's routes say. The nearest place is the lowest.
public enum HostPlace: Hashable, Comparable, Sendable, Codable {
    /// To this machine.
    case own
    /// To a network that this machine is on.
    case onLink
    /// Through a router or a tunnel.
    case remote
}
