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
    /// The article.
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
            return Self(
                key: request.answer?.rawValue ?? verb.rawValue, label: label, article: article,
                action: .request(verb, request))
        }
        // The notification has named the holder, so the press is the confirmation.
        let take = button(Language.current.t("Take over"), .take) {
            $0.confirmed = true
            $0.from = event.lock?.holder.member
            $0.session = event.session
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
        case .blocked: return [take]
        case .fileUnreported: return [button(Language.current.t("Claim"), .claim) { _ in }]
        case .fileHeld where event.session != nil:
            let ask = button(Language.current.t("Ask"), .ask) { $0.session = event.session }
            return [
                event.lock?.state == .orphaned ? take : ask,
                button(Language.current.t("Wait"), .wait) { $0.session = event.session },
            ]
        case _ where event.conflict == true: return [comparing(article)]
        default: return []
        }
    }
}
