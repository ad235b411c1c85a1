internal import NIOCore

/// A stream from the daemon: the newsroom's events, or the progress of a request. Iterate it only
/// once.
///
/// It ends normally when the daemon shuts down gracefully, and otherwise throws a ``ClientError``.
public struct EventStream<Element: Decodable & Sendable>: AsyncSequence, Sendable {
    let body: DaemonResponse.Body
    let socket: String

    /// Starts reading.
    public func makeAsyncIterator() -> Iterator {
        Iterator(chunks: body.makeAsyncIterator(), socket: socket)
    }

    /// Reads the elements in order.
    public struct Iterator: AsyncIteratorProtocol {
        private var chunks: DaemonResponse.Body.AsyncIterator
        private let socket: String
        private var parser = ServerSentEventParser()
        private var ready: ArraySlice<ServerSentEventParser.Message> = []
        /// The id of the last event that had one. A new stream can resume after it.
        public private(set) var lastID: String?

        init(chunks: DaemonResponse.Body.AsyncIterator, socket: String) {
            self.chunks = chunks
            self.socket = socket
        }

        /// Returns the next element, or nil when the daemon ends the stream normally. Throws
        /// ``ClientError``.
        public mutating func next() async throws -> Element? {
            do {
                while true {
                    if let message = ready.popFirst() {
                        lastID = message.id ?? lastID
                        guard let data = message.data else { continue }
                        let item = try APICoding.decode(Element.self, from: data)
                        if (item as? Event)?.name == .overflow { throw ClientError.tooSlow }
                        return item
                    }
                    guard let chunk = try await chunks.next() else { return nil }
                    ready = try parser.feed(chunk.readableBytesView)[...]
                }
            } catch is CancellationError {
                return nil
            } catch {
                throw ClientError(error, socket: socket)
            }
        }
    }
}
