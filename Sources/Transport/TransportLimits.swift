internal import NIOCore
internal import Newsroom

/// Every cap of the transport, with its reason.
public enum TransportLimits {
    /// The bytes that may wait unsent on one link: sixteen of the largest frames. A peer that reads
    /// slower than that for long is better off with a fresh link and a fresh sync.
    public static let unsentBytesPerLink = 4 * 1024 * 1024

    /// The dials that run at once; from mDNS and beacons anyone on the LAN can name endpoints.
    public static let dialsAtOnce = 32

    /// The dials that wait for a slot: twice the members of a large newsroom.
    public static let dialsQueued = 512

    /// The inbound links in handshake: each costs a signature, and nothing is known of the other
    /// side yet.
    public static let inboundHandshakes = 16

    /// The links to one member, dialled or not: each side dials, the last run's may linger, and a
    /// clone has the same key.
    public static let linksPerMember = 8

    /// The signatures verified for strangers in a second, all together: some 5 ms of work. A
    /// newcomer brings three, and twenty may come at once. The handshakes of one host are as many.
    public static let strangersVerifications = 50

    /// The hosts whose useless handshakes are counted, each against as many a second: a busy LAN's.
    static let chargedHosts = 256

    /// The frames read from a stranger before it is a member: a greeting, its credential, its facts
    /// in a few frames, and the newsroom's key.
    public static let strangersFrames = 8

    /// The bytes of a link that may wait for the owner before nothing more is read from its socket:
    /// one of the largest frames, so that there is always work.
    static let untoldBytesPerLink = NewsroomLimits.frameBytes

    /// The connections that the kernel may hold for us before we accept them.
    static let acceptBacklog: Int32 = 128

    /// The interfaces followed at once: a host of many containers has hundreds of virtual ones, and
    /// every multicast goes out on each.
    public static let interfaces = 32

    /// The time for TCP to connect, host name look-up included: on a LAN a live host answers in
    /// milliseconds; 3 s lets one SYN be lost twice.
    static let dialTimeout: TimeAmount = .seconds(3)

    /// The time for the TLS handshake from the first byte on: generous for a busy laptop, and still
    /// short enough that silent connections cannot hold the handshake slots for long.
    static let handshakeTimeout: TimeAmount = .seconds(5)

    /// The time that a closing link has to get its last frames out and to hear the other side's
    /// goodbye: a LAN round trip many times over, and no shutdown is felt.
    static let closeGrace: TimeAmount = .milliseconds(200)

    /// From what the kernel tells of the network to the look at the interfaces.
    static let interfaceScanPause: TimeAmount = .milliseconds(100)
    /// The time between two looks at the interfaces for which there is no cause: for joins that
    /// failed, and for kernels that tell nothing.
    static let interfaceScanPeriod: TimeAmount = .seconds(10)

    /// The UDP port of the gateway probe: traceroute's first, which routers keep closed.
    static let probePort: UInt16 = 33_434
    /// How long a gateway has to answer: enough for Wi-Fi that saves power.
    public static let probeTimeout = Duration.seconds(1)
    /// The probes in a row that a gateway may miss: Wi-Fi loses one now and then.
    static let missedProbes = 3
    /// The gateways probed at once: a laptop has one or two.
    static let gateways = 8
    /// The networks of which earlier probes are remembered.
    static let probedNetworks = 64
    /// A smaller step between the two system clocks comes from reading them one after the other.
    static let shortestSleep = Duration.seconds(1)
    /// The largest message of a netlink dump (netlink(7)).
    static let netlinkBufferBytes = 32 * 1_024
    /// The routes or neighbours read from the kernel: only a router has more.
    static let tableEntries = 8_192

    /// The time, in milliseconds, that sent bytes may stay unacknowledged before the kernel gives
    /// the link up: the same 5 s after which a silent member is gone (TCP_USER_TIMEOUT, RFC 5482).
    static let tcpUserTimeoutMilliseconds: Int32 = 5_000

    /// The idle time, in seconds, before the kernel probes a link, so that a link on which nobody
    /// speaks dies too when its cable is pulled. Nobody waits for that: beacons tell who is there,
    /// and more probes would cost an idle laptop more than its beacons do.
    static let keepAliveIdleSeconds: Int32 = 10

    /// The time, in seconds, between two such probes.
    static let keepAliveIntervalSeconds: Int32 = 1

    /// The probes without an answer that end a link.
    static let keepAliveProbes: Int32 = 3

    /// The receive buffer of a datagram, in bytes: over `NewsroomLimits.datagramBytes`, so that a
    /// longer datagram is seen to be longer instead of being cut to a size that passes.
    static let datagramBufferBytes = 2_048
    /// Datagrams read in one turn of the loop, which answers one request of each program. With too
    /// few, members claim faster than they hear each other, and links must bring what was lost.
    static let datagramsAtOnce: UInt = 32
    /// Room in the kernel for datagrams that are not read yet, if it grants so much: a thousand
    /// claims, as of a program that takes a whole edition.
    static let unreadDatagramBytes: CInt = 1_024 * 1_024
}
