public import BylineClient
internal import Documents
internal import FoundationEssentials

extension Duration {
    /// The time since 1970.
    package static var wallClock: Duration { Timestamp.now.since1970 }
}

extension Timestamp {
    /// The current time.
    public static var now: Timestamp { Timestamp(Date()) }
}
