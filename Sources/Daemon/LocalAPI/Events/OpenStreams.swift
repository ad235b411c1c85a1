internal import BylineClient
internal import NIOCore
internal import Synchronization

/// The stream limit and the connection timeouts. Tests reduce them.
package struct StreamLimits: Sendable {
    var streams = Limits.streams
    var heartbeat = Limits.heartbeat
    var idle = Limits.idle

    package init() {}
}

/// Counts the open streams and enforces their limit.
final class OpenStreams: Sendable {
    let pace: StreamLimits
    private let count = Mutex(0)

    init(pace: StreamLimits) { self.pace = pace }

    /// Reserves a stream slot, then returns a response with the feed that `open` creates.
    func response(_ open: () async throws -> Feed) async throws -> Response {
        let isFree = count.withLock { count in
            count += 1
            return count <= pace.streams
        }
        let leave = { @Sendable in self.count.withLock { $0 -= 1 } }
        do {
            guard isFree else {
                throw APIError.limit(
                    "\(pace.streams) event streams are already open; close some")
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
