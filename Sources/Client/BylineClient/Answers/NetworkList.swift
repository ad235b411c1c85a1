/// The networks that a daemon is on or remembers.
public struct NetworkList: Codable, Hashable, Sendable {
    /// A network, identified by its subnet and its router.
    public struct Network: Codable, Hashable, Sendable {
        /// The subnet, such as `10.0.0.0/24`.
        public let subnet: String
        /// The router's link-layer address, such as `aa:bb:cc:dd:ee:ff`.
        public let router: String
        /// Whether it counts as the office, where an editor who hears nobody may save.
        public let known: Bool
        /// Whether the machine is on it now.
        public let current: Bool
        /// The time of connection to colleagues there after which it becomes known; nil if it is.
        public let remainingSeconds: Int?

        /// Creates a value from its fields.
        public init(
            subnet: String, router: String, known: Bool, current: Bool, remainingSeconds: Int?
        ) {
            self.subnet = subnet
            self.router = router
            self.known = known
            self.current = current
            self.remainingSeconds = remainingSeconds
        }
    }

    /// The networks, the current ones first.
    public let networks: [Network]
    /// False if known networks have no effect: under the policy `quorum`, or with `alone = false`.
    public let used: Bool
    /// Whether a colleague is heard on this machine's LAN. The user's own machines do not count.
    public var colleagueNearby: Bool?

    /// Creates a list.
    public init(networks: [Network], used: Bool) {
        self.networks = networks
        self.used = used
    }
}

/// The body of `POST /v1/networks`.
public struct NetworkRequest: Codable, Hashable, Sendable {
    /// The network's subnet.
    public let subnet: String
    /// The link-layer address of its router.
    public let router: String
    /// True to trust the network, and false to forget it.
    public let known: Bool

    /// Creates a request.
    public init(subnet: String, router: String, known: Bool) {
        self.subnet = subnet
        self.router = router
        self.known = known
    }
}
