/// How far somebody was told what applications emitted: each author's actions rise, so its last one
/// is enough.
public struct ActionCursor: Codable, Hashable, Sendable {
    private var last: [String: UInt64] = [:]

    /// Nothing is known yet.
    public init() {}

    /// Takes an action in; false if it was known before.
    @discardableResult
    public mutating func insert(_ emission: Emission) -> Bool {
        let author = emission.by.member
        guard emission.stamp > last[author] ?? 0 else { return false }
        last[author] = emission.stamp
        return true
    }
}

/// What applications emit, with payloads of one type. Iterate it once.
public struct ActionStream<Payload: Decodable & Sendable>: AsyncSequence, Sendable {
    /// One action.
    public struct Element: Sendable {
        /// What it is.
        public let type: String
        /// What it says.
        public let payload: Payload
        /// Who emitted it, and when.
        public let emission: Emission
    }

    let events: EventStream<Event>
    let cursor: ActionCursor

    /// Starts reading.
    public func makeAsyncIterator() -> Iterator {
        Iterator(events: events.makeAsyncIterator(), cursor: cursor)
    }

    /// Reads one after the other.
    public struct Iterator: AsyncIteratorProtocol {
        private var events: EventStream<Event>.Iterator
        private var cursor: ActionCursor
        private var ready: ArraySlice<EmittedAction> = []

        init(events: EventStream<Event>.Iterator, cursor: ActionCursor) {
            self.events = events
            self.cursor = cursor
        }

        /// The next one; nil when the daemon ended the stream in order. Throws ``ClientError``.
        public mutating func next() async throws -> Element? {
            while true {
                while let action = ready.popFirst() {
                    guard cursor.insert(action.emission) else { continue }
                    let payload = action.verbatimContent.payload ?? .null
                    let data = try APICoding.encode(payload)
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
