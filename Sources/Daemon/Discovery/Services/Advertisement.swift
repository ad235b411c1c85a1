/// What a daemon advertises on the LAN: opaque tags and a port, but no names of people or articles.
/// See Protocol.md, Discovery.
public struct Advertisement: Hashable, Sendable {
    /// The newsroom, as a tag of 1 to 64 visible ASCII characters.
    public let newsroomTag: String
    /// The member, as a tag of 1 to 64 visible ASCII characters.
    public let memberTag: String
    /// The TCP port that the daemon listens on.
    public let port: UInt16
    /// The tag of the newsroom that this machine has recently left.
    public let formerTag: String?

    /// Creates an advertisement. The values come from this daemon, so an invalid one is a
    /// programmer error.
    public init(newsroomTag: String, memberTag: String, port: UInt16, formerTag: String? = nil) {
        precondition(
            TXTRecord.isTag(newsroomTag) && TXTRecord.isTag(memberTag),
            "a tag has 1 to \(DiscoveryLimits.tagBytes) visible ASCII characters")
        precondition(port > 0, "a service without a port cannot be dialled; pass the bound port")
        self.newsroomTag = newsroomTag
        self.memberTag = memberTag
        self.port = port
        self.formerTag = formerTag.flatMap { TXTRecord.isTag($0) ? $0 : nil }
    }
}

extension Advertisement {
    /// Members' tags are hexadecimal, so none begins like this.
    static let doorTag = "door"

    /// An open door for joining by six digits. To daemons, it is a member of another newsroom.
    package static func door(port: UInt16) -> Self {
        let number = String(UInt64.random(in: .min ... .max), radix: 16)
        return Self(newsroomTag: doorTag, memberTag: doorTag + number, port: port)
    }

    static func isDoor(_ instance: String) -> Bool {
        instance.hasPrefix(InstanceNames.prefix(memberTag: doorTag))
    }
}
