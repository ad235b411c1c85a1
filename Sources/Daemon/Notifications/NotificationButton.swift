public import BylineClient
internal import Languages

/// A button on a notification, and what it does.
public struct NotificationButton: Hashable, Sendable {
    /// What a press does.
    public enum Action: Hashable, Sendable {
        /// Sends a request about the article's lock.
        case request(Request)
        /// Opens both texts in LibreOffice.
        case compare
        /// Opens the board at the merged text.
        case merge
        /// Ends a text of the article's conflict.
        case resolve(text: String)
    }

    /// The request of a button about a lock.
    public enum Request: Hashable, Sendable {
        case claim, release
        case take(TakeRequest)
        case ask(AskRequest)
        case wait(WaitRequest)
        case answer(AnswerRequest)
    }

    /// The button's action key on the bus.
    let key: String
    let label: String
    public let article: String
    /// What a press does.
    public let action: Action

    /// The button that opens the texts of a conflict in LibreOffice.
    public static func comparing(_ article: String) -> Self {
        Self(
            key: "compare", label: Language.current.t("Compare"), article: article, action: .compare
        )
    }

    /// The button that shows a possible merge.
    public static func merging(_ article: String) -> Self {
        Self(key: "merge", label: Language.current.t("Merge"), article: article, action: .merge)
    }

    /// The button that ends a text of a conflict.
    public static func resolving(_ text: String, of article: String) -> Self {
        Self(
            key: "resolve", label: Language.current.t("Mark as resolved"), article: article,
            action: .resolve(text: text))
    }

    static func all(for event: Event) -> [Self] {
        guard let article = event.article else { return [] }
        func button(_ key: String, _ label: String, _ request: Request) -> Self {
            Self(key: key, label: label, article: article, action: .request(request))
        }
        func offering(_ offer: HolderState.Offer) -> Self {
            let label = Wording.editor.title(of: offer)
            let session = event.session
            switch offer {
            case .ask: return button("ask", label, .ask(AskRequest(session: session)))
            // In the watcher's session, the lock would end unopened when that session ends.
            case .wait: return button("wait", label, .wait(WaitRequest()))
            case .withdraw: return button("release", label, .release)
            case .take, .takeAnyway:
                // The notification has named the holder, so the press is the confirmation.
                let request = TakeRequest(
                    confirmed: true, from: event.lock?.holder.member,
                    session: session, offline: offer == .takeAnyway)
                // A press of *Take over* may arrive just after the notification was replaced.
                return button(request.offline ? "anyway" : "take", label, .take(request))
            }
        }
        switch event.name {
        case .lost where event.undoUntil != nil:
            let request = TakeRequest(undo: true)
            return [button("take", Language.current.t("Take back"), .take(request))]
        case .asked:
            return [
                (Language.current.t("Give"), AnswerWord.give),
                (Language.current.t("Decline"), .decline),
            ].map { label, answer in
                let request = AnswerRequest(answer: answer, to: event.by?.member)
                return button(answer.rawValue, label, .answer(request))
            }
        case .blocked: return [offering(.take)]
        case .fileUnreported: return [button("claim", Language.current.t("Claim"), .claim)]
        case .fileHeld:
            return (event.offers ?? (event.session == nil ? [] : [.ask, .wait])).map(offering)
        case _ where event.conflict == true: return [comparing(article)]
        default: return []
        }
    }
}
