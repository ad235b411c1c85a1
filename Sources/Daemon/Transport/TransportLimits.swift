internal import NIOCore
internal import NewsroomValues

public enum TransportLimits {
    /// The maximum unsent bytes per link: 16 frames of the maximum size. A peer that falls this far
    /// behind is better served by a new link and a new sync.
    public static let unsentBytesPerLink = 4 * 1024 * 1024

    /// The maximum number of concurrent dials. Any host on the LAN can supply endpoints through
    /// mDNS and beacons.
    public static let dialsAtOnce = 32

    /// The maximum number of queued dials: twice the members of a large newsroom.
    public static let dialsQueued = 512

    /// The maximum number of concurrent inbound handshakes. Each costs a signature before the peer
    /// is authenticated.
    public static let inboundHandshakes = 16

    /// The maximum number of links to one member, in both directions. Both sides dial, links of a
    /// previous instance may linger, and a duplicated machine has the same key.
    public static let linksPerMember = 8

    /// The signatures verified per second for all strangers together, about 5 ms of work. A joining
    /// member needs three, and 20 may join at once. The same rate limits each host's handshakes.
    public static let strangersVerifications = 50

    /// The maximum number of hosts tracked for the handshake rate limit: enough for a busy LAN.
    static let chargedHosts = 256

    /// The maximum number of frames accepted from a stranger: a hello, its credential, a few frames
    /// of facts, and the newsroom key.
    public static let strangersFrames = 8

    /// The largest frame of a pairing link. A greeting with three long names has 405 bytes.
    static let pairingFrameBytes = 512

    /// The undelivered bytes per link above which reading from its socket pauses. One frame of the
    /// maximum size keeps the owner supplied with work.
    static let pendingBytesPerLink = NewsroomLimits.frameBytes

    /// The time that the owner may spend on the events of all links before the links pause, which
    /// is enough for about 30 claims.
    static let linkWorkAtOnce: TimeAmount = .milliseconds(10)
    /// That work decays by the time between two events, divided by this number. So links that use
    /// less than a fifth of the loop's time never pause.
    static let linkWorkDecayDivisor: Int64 = 4
    /// How long the links pause, so that the owner's loop can finish its other tasks and read its
    /// sockets.
    static let linkPause: TimeAmount = .milliseconds(2)

    /// The maximum number of connections that the kernel queues before they are accepted.
    static let acceptBacklog: Int32 = 128

    /// The maximum number of interfaces in use. A host with many containers has hundreds of virtual
    /// ones, and every datagram is sent on each.
    public static let interfaces = 32

    /// The TCP connect timeout, including the host name lookup. A live host on a LAN answers in
    /// milliseconds, and 3 s allows for two lost SYNs.
    static let dialTimeout: TimeAmount = .seconds(3)

    /// The TLS handshake timeout. It is long enough for a busy laptop, and short enough that idle
    /// connections cannot occupy the handshake slots for long.
    static let handshakeTimeout: TimeAmount = .seconds(5)

    /// The time for a closing link to flush its frames and receive the peer's TLS shutdown. It is
    /// many LAN round trips, but does not noticeably delay a shutdown.
    static let closeGrace: TimeAmount = .milliseconds(200)

    /// The delay between a kernel notification and the interface scan.
    static let interfaceScanDelay: TimeAmount = .milliseconds(100)
    /// The interval of periodic interface scans, which retry failed joins and cover kernels that
    /// send no notifications.
    static let interfaceScanPeriod: TimeAmount = .seconds(10)

    /// The interval of unsolicited membership reports. A switch prunes a group after 260 s by
    /// default (RFC 3376, 8.4), and after 130 s if it queries every minute.
    ///
    /// The reports keep multicast working if a firewall drops the switch's queries. They need a
    /// switch that understands IGMPv3 or MLDv2, and have no effect on a machine that runs several
    /// daemons.
    static let membershipReportPeriod: TimeAmount = .seconds(60)

    /// The UDP port of the gateway probe: traceroute's first, which routers keep closed.
    static let probePort: UInt16 = 33_434
    /// The time to wait for a gateway's answer: enough for Wi-Fi in power-saving mode.
    public static let probeTimeout = Duration.seconds(1)
    /// The consecutive missed probes after which a gateway has failed. Wi-Fi occasionally loses
    /// one.
    static let missedProbes = 3
    /// The maximum number of gateways probed at once. A laptop has one or two.
    static let gateways = 8
    /// The maximum number of networks in the probe history.
    static let probedNetworks = 64
    /// The shortest detected sleep. A smaller difference comes from reading the two system clocks
    /// one after the other.
    static let shortestSleep = Duration.seconds(1)
    /// The largest message of a netlink dump (netlink(7)).
    static let netlinkBufferBytes = 32 * 1_024
    /// The maximum number of routes or neighbours read from the kernel. Only a router has more.
    static let tableEntries = 8_192

    /// The milliseconds that sent data may stay unacknowledged before the kernel closes the link
    /// (TCP_USER_TIMEOUT, RFC 5482). It equals the 5 s after which a silent member is gone.
    static let tcpUserTimeoutMilliseconds: Int32 = 5_000

    /// The idle seconds before the kernel sends keepalive probes, so that an idle link also closes
    /// when its cable is pulled. Failure detection uses beacons and does not wait for this. More
    /// frequent probes would cost an idle laptop more than its beacons do.
    static let keepAliveIdleSeconds: Int32 = 10

    /// The seconds that the kernel waits for the answer to a keepalive probe. The user timeout has
    /// passed by then, and it overrides the count of probes (tcp(7)). One lost probe therefore
    /// closes the link, which is then dialled again.
    static let keepAliveIntervalSeconds: Int32 = 1

    /// The size of the datagram receive buffer, in bytes. It exceeds
    /// `NewsroomLimits.datagramBytes`, so that an oversized datagram is detected instead of being
    /// truncated to a valid size.
    static let datagramBufferBytes = 2_048
    /// The maximum number of datagrams read per loop iteration, in which each local client gets one
    /// request answered. If it is too low, members claim faster than they receive each other's
    /// claims, and links must resend the lost ones. If it is too high, a colleague's bulk release
    /// delays every answer: a full datagram has about five signatures to verify.
    static let datagramsAtOnce: UInt = 8
    /// The requested size of the kernel's receive buffer. It holds 1,000 claims, as when a program
    /// claims a whole edition. The kernel may grant less.
    static let unreadDatagramBytes: CInt = 1_024 * 1_024
}
