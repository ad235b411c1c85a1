internal import Vocabulary

/// A filter for an event stream: the query of `GET /v1/events`.
///
/// Presence events and events that concern the editor personally pass any article or desk filter.
public struct EventFilter: Hashable, Sendable {
    /// Selects the events of this article.
    public var article: String?
    /// Selects the events of this desk's articles.
    public var desk: String?
    /// Selects the actions whose type has this prefix. Byline's own events count as having the type
    /// ``EmittedAction/reservedPrefix``.
    public var type: String?

    /// Creates a filter. Without arguments it selects every event.
    public init(article: String? = nil, desk: String? = nil, type: String? = nil) {
        self.article = article
        self.desk = desk
        self.type = type
    }

    /// Whether the filter includes Byline's own events as well as applications' actions.
    public var hasNews: Bool {
        let own = EmittedAction.reservedPrefix
        return type.map { own.hasPrefix($0) || $0.hasPrefix(own) } ?? true
    }

    /// Returns whether `event` passes the filter.
    public func admits(_ event: Event) -> Bool {
        if let action = event.action { return admits(type: action.type) }
        guard hasNews else { return false }
        if event.article == nil || event.isPersonal { return true }
        return (article ?? event.article) == event.article
            && (desk.map { [event.desk, event.lock?.desk].contains(where: $0.isSameDesk) } ?? true)
    }

    /// Returns whether an action of this type passes the filter.
    public func admits(type: String) -> Bool { self.type.map(type.hasPrefix) ?? true }

    var query: [(String, String?)] { [("article", article), ("desk", desk), ("type", type)] }
}
