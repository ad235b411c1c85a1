public import BylineClient

/// What one stream of server-sent events tells its reader.
public struct Feed: Sendable {
    enum Source {
        case events(EventHub.Cursor)
        case answers(AsyncStream<LockAnswer>)
    }

    let source: Source
    /// Whether the reader gets a heartbeat every second.
    var hasFastHeartbeat = false
    /// Tells the daemon that nobody reads any more; called exactly once.
    var close: @Sendable () -> Void

    /// The newsroom's events from a cursor on.
    public init(
        _ cursor: EventHub.Cursor, hasFastHeartbeat: Bool = false,
        onClose close: @escaping @Sendable () -> Void = {}
    ) {
        source = .events(cursor)
        self.hasFastHeartbeat = hasFastHeartbeat
        self.close = {
            cursor.close()
            close()
        }
    }

    /// How one request goes. Its answers have no ids: whoever asks again with the same session
    /// keeps its place without one.
    public init(
        _ answers: AsyncStream<LockAnswer>, onClose close: @escaping @Sendable () -> Void = {}
    ) {
        source = .answers(answers)
        self.close = close
    }
}
