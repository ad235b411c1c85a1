/// A service that another daemon announces. It is unauthenticated, because any host on the LAN can
/// announce anything, so it is only a hint for dialling.
public struct DiscoveredService: Hashable, Sendable {
    /// The DNS-SD instance name, unique on the LAN.
    public let name: String
    /// The announced newsroom tag.
    public let newsroomTag: String
    /// The announced member tag.
    public let memberTag: String
    /// One or more numeric addresses, sorted. A link-local IPv6 address ends in `%interface`.
    public let addresses: [String]
    /// The TCP port.
    public let port: UInt16
    /// The tag of the newsroom that it claims to have left.
    public var formerTag: String?
}
