public import Replication

/// A TCP link to a peer that has proved its key.
public struct Link: Hashable, Sendable {
    /// The key that the peer proved.
    public let member: MemberID
    /// The peer's address.
    public let endpoint: Endpoint
    /// Whether this node opened the link.
    public let isDialled: Bool
    /// When the link came up.
    public let since: Moment
    /// The peer's hello, once it has arrived.
    public internal(set) var hello: Hello?
    /// Whether this node has sent its hello.
    var hasGreeted = false
    /// Whether this node has sent proof of its membership.
    var isIntroduced = false
    /// Whether both sides are members and have exchanged hellos, so that entries can flow.
    public internal(set) var isGreeted = false
    /// Whether the link was opened over the limit to fetch entries that no other link delivers.
    var isCatchingUp = false
    /// Whether the link is being closed on purpose, so that its end does not indicate a failure.
    public internal(set) var isEnding = false
    /// The facts that the peer sent with an expired invite, kept until it proves its membership.
    var expired: [Fact]?
    /// The generation of the newsroom key that was sent on this link.
    var handedKey: UInt32?

    /// Whether the peer listens on another port than the one that this node dialled. The address
    /// then belongs to a tunnel such as `ssh -L`, and says nothing about where the peer is.
    var isForwarded: Bool { isDialled && hello.map { $0.port != endpoint.port } ?? false }

    /// Creates a link that has just come up.
    public init(member: MemberID, endpoint: Endpoint, isDialled: Bool, since: Moment) {
        self.member = member
        self.endpoint = endpoint
        self.isDialled = isDialled
        self.since = since
    }
}
