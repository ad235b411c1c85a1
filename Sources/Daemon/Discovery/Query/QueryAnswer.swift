/// A daemon's answer to a fresh query. Anyone on the LAN can forge one.
public struct QueryAnswer: Hashable, Sendable {
    /// The part of the instance name that identifies the member.
    public let prefix: String
    /// The address that the answer came from.
    public let host: String
    /// The daemon's TCP port, if the answer included it.
    public let port: UInt16?
    /// Whether the answer came by unicast, which client isolation would have dropped.
    public let isUnicast: Bool

    /// Returns the ``prefix`` of the member with this tag.
    public static func prefix(memberTag: String) -> String {
        InstanceNames.prefix(memberTag: memberTag)
    }
}
