/// The limits of the local API that the server, the client and the CLI must agree on.
public enum Limits {
    /// The longest lease of a claim, in seconds. A forgotten lease must not last for a working day.
    public static let leaseSeconds = 3_600
    /// For how many days a file's versions are kept by default, and so unread alerts about them. It
    /// exceeds the 30 days in which a colleague's machine repeats its message of an overwrite.
    package static let versionDays = 45
    /// Maximum UTF-8 bytes in an article id, so that a claim fits in one multicast packet.
    public static let articleBytes = 256
    /// Maximum bytes in a Unix socket's path: `sockaddr_un.sun_path` holds 108, including the NUL.
    public static let socketPathBytes = 107
    /// Maximum bytes of JSON in an action's `payload`, `error` and `meta` together. It matches the
    /// core's limit.
    package static let actionBytes = 16 * 1_024
    /// Maximum bytes in a request body: several times the largest action.
    package static let requestBytes = 64 * 1_024
    /// Maximum nesting depth of a ``JSONValue`` together with the response around it.
    static let decodedDepth = 64
    /// Maximum bytes in a response that a client accepts: several times a snapshot of 10,000 locks.
    static let responseBytes = 64 * 1024 * 1024
    /// Maximum bytes in one server-sent event. A snapshot is the largest, so the response limit
    /// applies.
    static let eventBytes = responseBytes
    /// The timeout for a request, in seconds. It is short because the daemon responds from memory.
    static let responseSeconds: Int64 = 10
    /// Seconds of silence after which an event stream counts as broken: three heartbeats.
    static let silenceSeconds: Int64 = 45
}
