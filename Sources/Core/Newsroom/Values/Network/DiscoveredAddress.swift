public import Replication

/// An address at which mDNS reports a daemon of this newsroom. Anyone on the network can send such
/// a report, so it is used only for dialling.
public struct DiscoveredAddress: Hashable, Sendable, Codable {
    public let endpoint: Endpoint
    /// The reported member; nil if the name matches nobody in the roster.
    public let member: MemberID?

    public init(_ endpoint: Endpoint, of member: MemberID?) {
        self.endpoint = endpoint
        self.member = member
    }
}
