/// Tracks the events that a reader has reported. After a reconnect, for example when the daemon
/// restarts, it derives the missed changes, so that each change is reported exactly once.
public struct WatchMemory: Sendable {
    private var told = Picture()
    /// The state that the new stream has shown since the reconnect; nil once all missed changes are
    /// reported.
    private var current: Picture?
    private var notices: Set<String> = []
    private var questions: Set<Question> = []
    private var actions = ActionCursor()
    private var hasBegun = false

    private struct Question: Hashable {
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
            let picture = Picture(event)
            let emitted = (event.actions ?? []).filter { actions.insert($0.emission) }
            guard hasBegun else {
                (told, hasBegun) = (picture, true)
                return [event]
            }
            current = picture
            return emitted.map(Event.emitted)
        // These events are not reported to users.
        case .seen, .refreshed: return []
        case .caughtUp:
            guard let current else { return [] }
            let missed = told.changes(to: current)
            (told, self.current) = (current, nil)
            return missed
        default:
            return isNews(event) ? [event] : []
        }
    }

    /// Records `event`, and returns false if it only repeats something from the previous stream.
    private mutating func isNews(_ event: Event) -> Bool {
        if let action = event.action { return actions.insert(action.emission) }
        let isChange = told.apply(event)
        current?.apply(event)
        if let notice = event.notice { return notices.insert(notice).inserted }
        if event.name == .asked, let asker = event.by?.member {
            let question = Question(article: event.article, asker: asker, message: event.message)
            return questions.insert(question).inserted || current == nil
        }
        if event.name == .line {
            let asking = event.line?.filter(\.asks).map(\.who.member) ?? []
            questions = questions.filter {
                $0.article != event.article || asking.contains($0.asker)
            }
        }
        return current == nil || isChange || !Picture.shows(event) || event.isPersonal
    }
}
