public import BylineClient
internal import Languages

/// A button on a notification, and what it does.
public struct NotificationButton: Hashable, Sendable {
    /// What a press does.
    public enum Action: Hashable, Sendable {
        /// Sends a request about the article's lock.
        case request(LockRequest.Verb, LockRequest)
        /// Opens both texts in LibreOffice.
        case compare
        /// Opens the board at the merged text.
        case merge
        /// Ends a text of the article's conflict.
        case resolve(text: String)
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
        func button(_ label: String, _ verb: LockRequest.Verb, _ fill: (inout LockRequest) -> Void)
            -> Self
        {
            var request = LockRequest()
            fill(&request)
            // As after the board's buttons, her lock ends with the page in which she then edits.
            if [.take, .ask, .wait].contains(verb), request.session == nil {
                request.untilPageCloses = true
            }
            // A press of *Take over* may arrive just after the notification was replaced.
            let key = request.offline == true ? "anyway" : request.answer?.rawValue ?? verb.rawValue
            return Self(key: key, label: label, article: article, action: .request(verb, request))
        }
        func offering(_ offer: HolderState.Offer) -> Self {
            let label = Wording.editor.title(of: offer)
            switch offer {
            case .ask: return button(label, .ask) { $0.session = event.session }
            case .wait: return button(label, .wait) { $0.session = event.session }
            case .withdraw: return button(label, .release) { _ in }
            case .take, .takeAnyway:
                // The notification has named the holder, so the press is the confirmation.
                return button(label, .take) {
                    $0.confirmed = true
                    $0.from = event.lock?.holder.member
                    $0.session = event.session
                    if offer == .takeAnyway { $0.offline = true }
                }
            }
        }
        switch event.name {
        case .lost where event.undoUntil != nil:
            return [button(Language.current.t("Take back"), .take) { $0.undo = true }]
        case .asked:
            return [
                (Language.current.t("Give"), AnswerWord.give),
                (Language.current.t("Decline"), .decline),
            ].map { label, answer in
                button(label, .answer) {
                    $0.answer = answer
                    $0.to = event.by?.member
                }
            }
        case .blocked: return [offering(.take)]
        case .fileUnreported: return [button(Language.current.t("Claim"), .claim) { _ in }]
        case .fileHeld:
            return (event.offers ?? (event.session == nil ? [] : [.ask, .wait])).map(offering)
        case _ where event.conflict == true: return [comparing(article)]
        default: return []
        }
    }
}
