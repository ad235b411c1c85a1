public import Replication

/// Identifies a network as RFC 4436 does: many networks share a subnet, but not a gateway.
public struct NetworkID: Hashable, Sendable, Codable {
    /// The subnet, such as `10.0.0.0/24`.
    public let subnet: Text
    /// The gateway's link-layer address, such as `aa:bb:cc:dd:ee:ff`.
    public let gateway: Text

    /// Creates an id.
    public init(subnet: Text, gateway: Text) {
        self.subnet = subnet
        self.gateway = gateway
    }
}

/// The gateways and daemons that answered when this daemon probed the local network.
public struct NetworkSurvey: Hashable, Sendable, Codable {
    /// A default gateway that is not known to have failed.
    public struct Gateway: Hashable, Sendable, Codable {
        /// The network that it serves.
        public let network: NetworkID
        /// The age of its latest answer. A gateway that ignores probes answers only the kernel's
        /// neighbour discovery, which runs about twice a minute.
        public let answeredAgo: Span

        /// Creates a result for one gateway.
        public init(network: NetworkID, answeredAgo: Span) {
            self.network = network
            self.answeredAgo = answeredAgo
        }
    }

    /// The gateways.
    public let gateways: [Gateway]
    /// The other members whose daemons answered a fresh mDNS query.
    public let responders: [MemberID]

    /// Creates a survey.
    public init(gateways: [Gateway], responders: [MemberID]) {
        self.gateways = gateways
        self.responders = responders
    }
}
