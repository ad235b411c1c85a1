internal import BylineClient
internal import NIOCore
internal import NIOHTTP1
internal import Synchronization

/// The number of streams, and the times of connections; tests make them small.
package struct StreamPace: Sendable {
    var streams = Limits.streams
    var heartbeat = Limits.heartbeat
    var idle = Limits.idle

    package init() {}
}

/// Counts the answers that last.
final class OpenStreams: Sendable {
    let pace: StreamPace
    private let count = Mutex(0)

    init(pace: StreamPace) { self.pace = pace }

    /// An answer with the feed that `open` makes. It takes a place among the open streams first.
    func response(_ open: () async throws -> Feed) async throws -> Response {
        let isFree = count.withLock { count in
            count += 1
            return count <= pace.streams
        }
        let leave = { @Sendable in self.count.withLock { $0 -= 1 } }
        do {
            guard isFree else {
                throw APIError.limit(
                    "\(pace.streams) streams of events are open already; close some")
            }
            var feed = try await open()
            feed.close = { [close = feed.close] in
                leave()
                close()
            }
            return Response(
                headers: [
                    "Content-Type": "text/event-stream", "Cache-Control": "no-store",
                    "Connection": "close",
                ], body: .stream(feed))
        } catch {
            leave()
            throw error
        }
    }
}
