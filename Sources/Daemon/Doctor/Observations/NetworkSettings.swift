public import Newsroom

/// The daemon's settings that decide where it looks for colleagues.
public struct NetworkSettings: Sendable {
    /// The interfaces to use, or empty for all.
    public var interfaces: [String] = []
    /// The configured peers.
    public var peers: [Endpoint] = []
    /// Whether discovery is on.
    public var usesMDNS = true
    /// The error in the settings that keeps the daemon from starting.
    public var problem: String?

    /// Creates the default settings.
    public init() {}

    func uses(_ interface: String) -> Bool { interfaces.isEmpty || interfaces.contains(interface) }
}
