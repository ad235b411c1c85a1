internal import FoundationEssentials
internal import Vocabulary

/// A reader's position in the stream of actions. Each author's stamps increase, so it stores only
/// the last stamp of each author.
public struct ActionCursor: Codable, Hashable, Sendable {
    private var last: [String: UInt64] = [:]

    /// Creates a cursor that has seen no actions.
    public init() {}

    /// Records an action as seen. Returns false if it was already seen.
    @discardableResult
    public mutating func insert(_ emission: Emission) -> Bool {
        let author = emission.by.member
        guard emission.stamp > last[author] ?? 0 else { return false }
        last[author] = emission.stamp
        return true
    }
}

/// A stream of actions whose payloads have one type. Iterate it only once.
public struct ActionStream<Payload: Decodable & Sendable>: AsyncSequence, Sendable {
    /// One action.
    public struct Element: Sendable {
        /// The action's type.
        public let type: String
        /// The decoded payload.
        public let payload: Payload
        /// The action's author and time.
        public let emission: Emission
    }

    let events: EventStream<Event>
    let cursor: ActionCursor

    /// Starts reading.
    public func makeAsyncIterator() -> Iterator {
        Iterator(events: events.makeAsyncIterator(), cursor: cursor)
    }

    /// Reads the actions in order.
    public struct Iterator: AsyncIteratorProtocol {
        private var events: EventStream<Event>.Iterator
        private var cursor: ActionCursor
        private var ready: ArraySlice<EmittedAction> = []

        init(events: EventStream<Event>.Iterator, cursor: ActionCursor) {
            self.events = events
            self.cursor = cursor
        }

        /// Returns the next action, or nil when the daemon ends the stream normally. Throws
        /// ``ClientError``.
        public mutating func next() async throws -> Element? {
            while true {
                while let action = ready.popFirst() {
                    guard cursor.insert(action.emission) else { continue }
                    let data = Data(action.payloadText?.bytes ?? Array("null".utf8))
                    guard let value = try? APICoding.decode(Payload.self, from: data) else {
                        continue
                    }
                    return Element(type: action.type, payload: value, emission: action.emission)
                }
                guard let event = try await events.next() else { return nil }
                ready = (event.actions ?? event.action.map { [$0] } ?? [])[...]
            }
        }
    }
}
