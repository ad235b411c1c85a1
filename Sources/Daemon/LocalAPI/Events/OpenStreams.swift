internal import BylineClient
internal import NIOCore
internal import Synchronization

/// The stream limits and the connection timeouts. Tests reduce them.
package struct StreamLimits: Sendable {
    var streams = Limits.streams
    var sessions = Limits.sessions
    var heartbeat = Limits.heartbeat
    var idle = Limits.idle

    package init() {}
}

/// Counts the open streams and enforces their limits.
package final class OpenStreams: Sendable {
    /// Each kind has its own limit, so that many open documents leave room for the board.
    package enum Kind: Sendable { case events, session }

    let pace: StreamLimits
    private let counts = Mutex<[Kind: Int]>([:])

    init(pace: StreamLimits) { self.pace = pace }

    /// Reserves a stream slot, then returns a response with the feed that `open` creates.
    func response(_ kind: Kind, _ open: () async throws -> Feed) async throws -> Response {
        let limit = kind == .session ? pace.sessions : pace.streams
        let isFree = counts.withLock { counts in
            counts[kind, default: 0] += 1
            return counts[kind, default: 0] <= limit
        }
        let leave = { @Sendable in self.counts.withLock { $0[kind, default: 0] -= 1 } }
        do {
            guard isFree else {
                throw APIError.limit(
                    kind == .session
                        ? "\(limit) sessions are already open; close some documents or tabs"
                        : "\(limit) event streams are already open; close some")
            }
            var feed = try await open()
            feed.close = { [close = feed.close] in
                leave()
                close()
            }
            return .events(feed)
        } catch {
            leave()
            throw error
        }
    }
}
