public enum DiscoveryLimits {
    /// The maximum number of tracked services. A newsroom has tens of members, so this allows for
    /// several newsrooms on one LAN. It bounds the memory and resolution work that fake
    /// announcements can cause.
    public static let services = 1_024
    /// The maximum number of open resolvers, one per service, interface and address family.
    /// avahi-daemon allows only 1,024 objects per client; the embedded responder has no limit of
    /// its own.
    public static let resolvers = 4 * services
    /// The maximum bytes of a tag in a TXT record. A SHA-256 digest in hexadecimal fits.
    public static let tagBytes = 64
    /// The maximum bytes of a TXT record, several times the size of Byline's three pairs. RFC 6763
    /// section 6.2 recommends staying below 400.
    public static let txtBytes = 512
    /// The maximum number of strings in a TXT record, which bounds the cost of empty strings.
    public static let txtStrings = 16
    /// The number of names tried in a row after collisions. Names are random, so repeated
    /// collisions are deliberate, and the publisher backs off.
    public static let nameAttempts = 4
    /// The bytes of the member tag used in an instance name. A DNS label holds 63 bytes (RFC 1035,
    /// 2.3.4).
    static let tagBytesInName = 24

    /// The maximum number of published local addresses, so that a machine with hundreds of
    /// container networks does not flood the LAN with records.
    static let localAddresses = 64
    /// The interval at which the embedded responder checks this machine's addresses.
    static let addressCheck: Duration = .seconds(2)

    /// The delay before a fresh query is repeated. Avahi suppresses a record for 500 ms after
    /// multicasting it, and for 700 ms after this machine's browser listed it as a known answer.
    static let queryRepeat: Duration = .milliseconds(750)
    /// How long a fresh query listens. Responders wait up to 120 ms, and Wi-Fi delays multicast by
    /// up to 300 ms.
    public static let queryTime: Duration = .milliseconds(1_200)
    /// The largest mDNS message (RFC 6762, section 17).
    static let messageBytes = 9_000
    /// The maximum number of labels and compression pointers in a name. Byline's names have four
    /// labels.
    static let nameParts = 128

    /// The initial delay before a retry.
    static let firstRetry: Duration = .seconds(1)
    /// The maximum delay between attempts to reach avahi-daemon or open sockets. It bounds the wait
    /// after a user starts the service.
    static let longestReconnect: Duration = .seconds(5)
    /// The maximum delay between attempts to resolve an unresponsive service. It is long because
    /// queries go to the whole LAN.
    static let longestResolve: Duration = .seconds(60)
    /// The maximum delay between attempts to announce the service. It is long because an
    /// avahi-daemon that is configured to refuse will keep refusing.
    static let longestPublish: Duration = .seconds(60)
    /// How long avahi-daemon may be unavailable in mode `auto` before the embedded responder takes
    /// over. A restart by the package manager takes less.
    static let fallbackGrace: Duration = .seconds(2)
    /// How long a failed backend's sightings are kept, so that a local restart does not make peers
    /// appear to leave. Probing, announcing and resolving again take about 3 s.
    static let sightingLinger: Duration = .seconds(10)
    /// The interval at which the configured interfaces are checked, because one may come up later.
    static let interfaceCheck: Duration = .seconds(5)
    /// The questions for single services within one fresh query. Forged answers must not cause a
    /// flood of them.
    static let followUpQueries = 64
}
