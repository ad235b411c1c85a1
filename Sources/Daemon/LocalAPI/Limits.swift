internal import BylineClient
internal import FoundationEssentials
internal import NIOCore

/// The limits of the local API. Its callers are this user's own programs and pages, so the limits
/// protect the daemon from a runaway program.
enum Limits {
    /// Maximum bytes in a request body. Clients enforce the same limit.
    static let bodyBytes = BylineClient.Limits.requestBytes
    /// Maximum bytes in all headers of a request. Byline's own requests use about a hundred.
    static let headerBytes = 16 * 1024
    /// Maximum number of headers in a request.
    static let headers = 64
    /// Maximum concurrent connections, enough for tabs, scripts and watchers. More must wait.
    static let connections = 512
    /// How long a further connection to the socket waits: long enough for a burst of commands.
    static let connectionWait = TimeAmount.seconds(1)
    /// The length of the listen backlog.
    static let backlog: Int32 = 256
    /// The buffer for one read from a connection. A stream keeps its buffer, so it starts small.
    static let readBuffer = AdaptiveRecvByteBufferAllocator(
        minimum: 512, initial: 512, maximum: 16 * 1024)
    /// The bytes that are buffered for a full socket. All later events wait in the hub's log.
    static let unsentBytes = ChannelOptions.Types.WriteBufferWaterMark(low: 1_024, high: 2_048)
    /// The most bytes of events that are gathered for one write: about thirty lock events.
    static let gatheredBytes = 32 * 1_024
    /// The idle timeout between two requests on a connection.
    static let idle = TimeAmount.seconds(60)
    /// Maximum number of events by which a reader may lag before it is disconnected. All readers
    /// share these events: about 3 MiB, or 48 MiB with the largest actions.
    static let eventsQueued = 1_024
    /// Maximum concurrent event streams. Each event costs one write per stream.
    static let streams = 128
    /// Maximum connected sessions: one for each open document. With all event streams open too, 64
    /// connections remain for commands.
    static let sessions = 320
    /// The interval between a stream's heartbeats. Proxies and clients time out after 30 to 60 s. A
    /// reader whose socket stays full for a whole interval is disconnected.
    static let heartbeat = Duration.seconds(15)
    /// The heartbeat of a reader that asks for `heartbeat=1`, to notice a stall within seconds.
    static let fastHeartbeat = Duration.seconds(1)
    /// Random bytes in the board's host name, enough that an attacker cannot visit every name in
    /// advance.
    static let boardHostBytes = 6
    /// Ports that the board tries when the system chooses: one that is free on 127.0.0.1 is rarely
    /// taken on ::1.
    static let boardPortAttempts = 8
    /// Bytes in a link's code. 128 bits cannot be guessed.
    static let boardCodeBytes = 16
    /// How long a link is valid. A browser opens it at once, but a person may need time to copy it.
    static let boardCodeLifetime = Duration.seconds(5 * 60)
    /// How long a page may take from redeeming its code to its first request.
    static let pageLoad = Duration.seconds(5)
    /// Maximum number of valid links. A new link beyond that invalidates the oldest.
    static let boardCodes = 16
    /// Bytes in an access token.
    static let boardTokenBytes = 32
    /// Seconds after which an unused token expires. A page left open over a holiday needs a new
    /// link.
    static let boardTokenLifetime: TimeInterval = 7 * 86_400
    /// Minimum seconds between two recorded uses of a token, because each is a disk write.
    static let boardTokenWriteInterval: TimeInterval = 3_600
    /// Maximum number of valid tokens: one per tab, plus some abandoned ones.
    static let boardTokens = 64
    /// Maximum number of origins that an editor can allow on the board. She needs one for each CMS.
    static let addedOrigins = 32
    /// Maximum concurrent connections to the metrics port, which strangers can reach. More wait in
    /// the backlog.
    static let metricsConnections = 16
    /// How long a connection to the metrics port lasts at most: half of Prometheus's default
    /// timeout, so that a scrape can outwait stalled connections.
    static let metricsConnectionLifetime = TimeAmount.seconds(5)
    /// How long the metrics port reuses a response.
    static let metricsAge = Duration.milliseconds(500)
    /// The delay between attempts to listen on the metrics port.
    static let metricsRetryDelay = Duration.seconds(5)
    /// Maximum characters of the caller's input that an error message quotes.
    static let quotedCharacters = 64
}
