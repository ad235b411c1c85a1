/// Every cap of the local side that server, client and CLI must agree on.
public enum Limits {
    /// Maximum UTF-8 bytes in an article id, so that a claim fits in one multicast packet.
    /// See Architecture.md, Transport.
    public static let articleBytes = 256
    /// Bytes in a Unix socket's path: `sockaddr_un.sun_path` holds 108, one of them the NUL.
    public static let socketPathBytes = 107
    /// Bytes of JSON in an action's payload, `error` and `meta` together, as the core limits them.
    package static let actionBytes = 16 * 1_024
    /// Bytes in a request's body: several times the largest action.
    package static let requestBytes = 64 * 1_024
    /// Arrays and objects within each other in what an application says: more than any has, and few
    /// enough to be read in no time.
    static let jsonDepth = 32
    /// Bytes in an answer that a client takes in: a snapshot of 10,000 locks fits several times.
    static let answerBytes = 64 * 1024 * 1024
    /// Bytes in one server-sent event: a snapshot is the largest, so the same as an answer.
    static let eventBytes = answerBytes
    /// Seconds until a question to the daemon counts as unanswered: it answers from memory.
    static let answerSeconds: Int64 = 10
    /// Seconds of silence after which an event stream counts as broken: three heartbeats.
    static let silenceSeconds: Int64 = 45
}
