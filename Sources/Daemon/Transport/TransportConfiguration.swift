public import Crypto

public struct TransportConfiguration: Sendable {
    /// The IPv4 multicast group (administratively scoped, RFC 2365).
    public static let ipv4Group = "239.255.66.76"

    /// The IPv6 multicast group (link-local scope, RFC 4291).
    public static let ipv6Group = "ff02::42:4c"

    /// The default multicast port. Links use it too if it is free, so that firewall rules can name
    /// one port.
    public static let usualPort: UInt16 = 7947

    /// The TCP ports for further daemons on a machine, such as other users'. The firewall profiles
    /// open them too.
    public static let furtherPorts: ClosedRange<UInt16> = 7950...7957

    /// The member's private key. Its public key is this node's `MemberID`.
    public var identity: Curve25519.Signing.PrivateKey

    /// The TCP port to listen on; 0 lets the system choose.
    public var port: UInt16

    /// The UDP port of the multicast groups.
    public var multicastPort: UInt16

    /// The names of the interfaces to listen and multicast on. Empty means all interfaces that are
    /// up.
    public var interfaces: [String]

    /// Whether multicast is enabled. Without it, everything still works over TCP, but more slowly.
    public var multicastEnabled: Bool

    public init(
        identity: Curve25519.Signing.PrivateKey,
        port: UInt16 = 0,
        multicastPort: UInt16 = usualPort,
        interfaces: [String] = [],
        multicastEnabled: Bool = true
    ) {
        self.identity = identity
        self.port = port
        self.multicastPort = multicastPort
        self.interfaces = interfaces
        self.multicastEnabled = multicastEnabled
    }
}
