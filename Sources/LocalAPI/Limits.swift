internal import BylineClient
internal import FoundationEssentials
internal import NIOCore

/// Every cap of the local API. Its callers are this user's own programs and pages: the caps are
/// there so that a program gone wild cannot take the daemon along.
enum Limits {
    /// Bytes in a request's body: the largest is a claim of a few hundred bytes.
    static let bodyBytes = BylineClient.Limits.requestBytes
    /// Bytes in all of a request's headers: ours have about a hundred.
    static let headerBytes = 16 * 1024
    /// Headers in a request.
    static let headers = 64
    /// Connections at once: some tabs, scripts and watchers; more wait in the backlog.
    static let connections = 512
    /// Connections that wait there.
    static let backlog: Int32 = 256
    /// What one read takes of a connection. A stream keeps its buffer, so it begins small.
    static let readBuffer = AdaptiveRecvByteBufferAllocator(
        minimum: 512, initial: 512, maximum: 16 * 1024)
    /// Bytes that wait for a full socket; all later events wait in the hub's log.
    static let unsentBytes = ChannelOptions.Types.WriteBufferWaterMark(low: 1_024, high: 2_048)
    /// How long a connection may lie idle between two requests.
    static let idle = TimeAmount.seconds(60)
    /// Events by which a reader may be behind; at the next one it is cut off. All readers share
    /// them: about 3 MiB, or 48 MiB of the longest actions.
    static let eventsQueued = 1_024
    /// Streams of events at once: each event costs a write for each.
    static let streams = 128
    /// A stream says this often that it is alive; proxies and clients give up after 30 to 60 s. Who
    /// has read nothing from one time to the next, though the socket is full, is cut off.
    static let heartbeat = Duration.seconds(15)
    /// The heartbeat of a reader that asks for `heartbeat=1`, to notice a stall within seconds.
    static let fastHeartbeat = Duration.seconds(1)
    /// Random bytes of the name by which links call the board: nobody can visit all names
    /// beforehand.
    static let boardHostBytes = 6
    /// Ports that the board tries when the system chooses: one that is free on 127.0.0.1 is rarely
    /// taken on ::1.
    static let boardPortAttempts = 8
    /// Bytes of a link's code: 128 bits cannot be guessed.
    static let boardCodeBytes = 16
    /// How long a link is good: a browser opens it at once, a person may fetch it from elsewhere.
    static let boardCodeLifetime = Duration.seconds(5 * 60)
    /// Links that are good at once: who asks for more has lost the older ones.
    static let boardCodes = 16
    /// Bytes of a token.
    static let boardTokenBytes = 32
    /// Seconds for which a token is good unused: a page that was open before a holiday is let in
    /// anew.
    static let boardTokenLifetime: TimeInterval = 7 * 86_400
    /// Seconds between two notes of a token's use: each is a write to the disk.
    static let boardTokenNoting: TimeInterval = 3_600
    /// Tokens that are good at once: one a tab, and some that nobody uses any more.
    static let boardTokens = 64
    /// Characters of what somebody sent that an error's message quotes.
    static let quotedCharacters = 64
}
