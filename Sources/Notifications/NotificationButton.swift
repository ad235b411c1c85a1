public import BylineClient

/// A button on a notification, and the request that it makes.
public struct NotificationButton: Hashable, Sendable {
    let label: String
    /// The request's verb, which is also the button's action key on the bus.
    public let verb: LockRequest.Verb
    /// The article.
    public let article: String
    /// The request's fields.
    public let request: LockRequest

    /// Returns the buttons for an event's notification.
    static func all(for event: Event) -> [Self] {
        guard let article = event.article else { return [] }
        if event.name == .lost, event.undoUntil != nil {
            let request = LockRequest { $0.undo = true }
            return [Self(label: "Take back", verb: .take, article: article, request: request)]
        }
        guard event.name == .fileHeld, let session = event.session else { return [] }
        let request = LockRequest { $0.session = session }
        return [
            Self(label: "Ask", verb: .ask, article: article, request: request),
            Self(label: "Wait", verb: .wait, article: article, request: request),
        ]
    }
}
