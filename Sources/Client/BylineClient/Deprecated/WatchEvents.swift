/// A stream of events as ``WatchEvent`` values. Iterate it once.
@available(*, deprecated, message: "use EventStream<Event>")
public struct WatchEvents: AsyncSequence, Sendable {
    /// One event.
    public typealias Element = WatchEvent

    let stream: EventStream<WatchEvent>

    /// Starts reading.
    public func makeAsyncIterator() -> Iterator { Iterator(events: stream.makeAsyncIterator()) }

    /// Reads the events in order.
    public struct Iterator: AsyncIteratorProtocol {
        var events: EventStream<WatchEvent>.Iterator

        /// Returns the next event, or nil when the daemon has ended the stream. Throws
        /// ``ClientError``.
        public mutating func next() async throws -> WatchEvent? {
            let event = try await events.next()
            guard event != .overflow else { throw ClientError.tooSlow }
            return event
        }
    }
}
