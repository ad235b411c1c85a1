public import Newsroom

/// The daemon's settings that decide where it looks for colleagues.
public struct NetworkSettings: Sendable {
    /// The interfaces to use, or empty for all.
    public var interfaces: [String] = []
    public var peers: [Endpoint] = []
    public var usesMDNS = true
    /// The error in the settings that keeps the daemon from starting.
    public var problem: String?

    public init() {}

    func uses(_ interface: String) -> Bool { interfaces.isEmpty || interfaces.contains(interface) }
}
