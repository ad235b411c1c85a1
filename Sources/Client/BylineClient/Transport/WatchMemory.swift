/// Tracks the events that a reader has reported. After a reconnect, for example when the daemon
/// restarts, it derives the missed changes, so that each change is reported exactly once.
public struct WatchMemory: Sendable {
    private var reported = Snapshot()
    /// The state that the new stream has shown since the reconnect; nil once all missed changes are
    /// reported.
    private var current: Snapshot?
    private var notices: Set<String> = []
    private var openAsks: Set<AskKey> = []
    private var actions = ActionCursor()
    private var hasBegun = false

    private struct AskKey: Hashable {
        let article: String?
        let asker: String
        let message: String?
    }

    /// Creates a tracker that has seen no events.
    public init() {}

    /// Processes an event from the stream, and returns the events to report. Every stream must
    /// begin with a snapshot.
    public mutating func news(_ event: Event) -> [Event] {
        switch event.name {
        case .snapshot:
            let newest = Snapshot(event)
            let emitted = (event.actions ?? []).filter { actions.insert($0.emission) }
            guard hasBegun else {
                reported = newest
                hasBegun = true
                return [event]
            }
            current = newest
            return emitted.map(Event.emitted)
        // These events are not reported to users.
        case .seen, .refreshed: return []
        case .caughtUp:
            guard let current else { return [] }
            let missed = reported.changes(to: current)
            reported = current
            self.current = nil
            return missed
        default:
            return isNew(event) ? [event] : []
        }
    }

    /// Records `event`, and returns false if it only repeats something from the previous stream.
    private mutating func isNew(_ event: Event) -> Bool {
        if let action = event.action { return actions.insert(action.emission) }
        let isChange = reported.apply(event)
        current?.apply(event)
        if let notice = event.notice { return notices.insert(notice).inserted }
        if event.name == .asked, let asker = event.by?.member {
            let question = AskKey(article: event.article, asker: asker, message: event.message)
            return openAsks.insert(question).inserted || current == nil
        }
        if event.name == .line {
            let asking = event.line?.filter(\.asks).map(\.who.member) ?? []
            openAsks = openAsks.filter {
                $0.article != event.article || asking.contains($0.asker)
            }
        }
        return current == nil || isChange || !Snapshot.tracks(event) || event.isPersonal
    }
}
