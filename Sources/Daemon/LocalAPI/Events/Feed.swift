public import BylineClient
package import NIOCore

/// The source of one stream of server-sent events.
public struct Feed: Sendable {
    enum Source {
        case events(EventHub.Cursor)
        case answers(AsyncStream<LockAnswer>)
        case relay(Relay)
    }

    /// Passes each part of another server's stream to `send`, until either side ends.
    package typealias Relay =
        @Sendable (_ send: (ByteBuffer) async throws -> Void) async throws -> Void

    let source: Source
    /// Whether the reader gets a heartbeat every second.
    var hasFastHeartbeat = false
    /// Asked before each event and heartbeat. The stream ends once it returns false.
    var isPermitted: @Sendable () -> Bool = { true }
    /// Notifies the daemon that the reader has disconnected. Called exactly once.
    var close: @Sendable () -> Void

    /// Creates a feed of the newsroom's events, starting at `cursor`.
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

    /// Creates a feed of the progress of one request. Its responses need no ids, because a client
    /// that repeats the request with the same session keeps its position in line.
    public init(
        _ answers: AsyncStream<LockAnswer>, onClose close: @escaping @Sendable () -> Void = {}
    ) {
        source = .answers(answers)
        self.close = close
    }

    /// Creates a feed of events of one type. They must come often enough to serve as heartbeats.
    package init(
        _ values: AsyncStream<some Encodable & Sendable>, named name: String,
        onClose close: @escaping @Sendable () -> Void
    ) {
        self.init(
            relaying: { send in
                for await value in values { try await send(ByteBuffer(event: name, data: value)) }
            }, onClose: close)
    }

    /// Creates a feed that repeats another server's stream, with that server's heartbeats.
    package init(relaying relay: @escaping Relay, onClose close: @escaping @Sendable () -> Void) {
        source = .relay(relay)
        self.close = close
    }
}
