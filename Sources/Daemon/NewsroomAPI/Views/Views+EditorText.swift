internal import BylineClient
internal import Newsroom
internal import Replication

/// Messages in an editor's words, for notifications and the board.
extension Views {
    private static let editorWords = [
        (" asks you for ", " would like "), ("the lock passes", "it passes"),
        ("unverified", "not confirmed"), ("your daemon", "Byline"), ("the daemon", "Byline"),
        ("the folder watcher", "Byline"), ("bylined", "Byline"), (". ", "; "),
    ]
    /// Stands for the article's name, which must not be reworded.
    private static let placeholder = "\u{FFFC}"

    func addingEditorText(to event: Event) -> Event {
        guard event.isPersonal else { return event }
        var event = event
        event.editorText = editorText(event.editorText ?? event.text, about: event.article)
        return event
    }

    /// Rewrites a message as sentences, without those that name a command. Quotations stay.
    func editorText(_ message: String, about article: String?) -> String {
        var text = withShortNames(message.withoutControls)
        if let article { text = text.replacing(article, with: Self.placeholder) }
        var sentences = [(text: "", isTechnical: false)]
        let parts = text.split(separator: "\"", omittingEmptySubsequences: false)
        for (index, part) in parts.enumerated() {
            guard index.isMultiple(of: 2) else {
                sentences[sentences.count - 1].text += "\"\(part)\""
                continue
            }
            for (place, clause) in Self.clauses(of: String(part)).enumerated() {
                if place > 0 { sentences.append(("", false)) }
                sentences[sentences.count - 1].text += clause
                if clause.contains("`") || clause.hasPrefix("the last revision is") {
                    sentences[sentences.count - 1].isTechnical = true
                }
            }
        }
        let kept = sentences.filter { !$0.isTechnical && !$0.text.isEmpty }.map(\.text.asSentence)
        guard !kept.isEmpty else { return "Byline has a problem. Open the board to find out why." }
        let name = article?.split(separator: "/").last ?? ""
        return kept.joined(separator: " ").replacing(Self.placeholder, with: name)
    }

    /// Returns a message such as "Grace took over at 23:42; your changes were saved"; nil for
    /// another kind of loss.
    func takeover(_ notice: Notice, by taker: Holder?, at time: Timestamp?, ending own: Claim?)
        -> String?
    {
        guard notice.reason == .takenOver, let taker, let time else { return nil }
        let verb = notice.winner?.takesBack == true ? "took it back" : "took over"
        let isSaved = own?.id == notice.claim && own?.changes?.state == .saved
        return "\(taker) \(verb) at \(time.minute(now: timestamp(state.now.wall)))"
            + saying(notice.winner?.reason)
            + (isSaved ? "; your changes were saved" : aftermath(of: notice))
    }

    /// Returns the event that tells an admin of a new member.
    func arrival(of id: MemberID) -> Event {
        let event = Event(.joined, "\(holder(id)) has joined the newsroom") {
            $0.member = holder(id)
        }
        return addingEditorText(to: event)
    }

    private static func clauses(of text: String) -> [Substring] {
        var text = editorWords.reduce(text) { $0.replacing($1.0, with: $1.1) }
        if let token = text.firstRange(of: " (token "),
            let end = text[token.upperBound...].firstIndex(of: ")")
        {
            text.removeSubrange(token.lowerBound...end)
        }
        return text.split(separator: "; ", omittingEmptySubsequences: false)
    }

    /// Leaves out the machine of each editor who has only one. An initial does not end a sentence.
    private func withShortNames(_ text: String) -> String {
        // order-free: it is sorted, the longest name first
        let all = state.roster.members.values.map { ("\($0.names.editor)", "\($0.names.device)") }
            .sorted {
                ($1.0.count + $1.1.count, $0.0, $0.1) < ($0.0.count + $0.1.count, $1.0, $1.1)
            }
        let machines = Dictionary(all.map { ($0.0, 1) }, uniquingKeysWith: +)
        return all.reduce(text) { text, names in
            let whole = "\(names.0) on \(names.1)"
            let name = machines[names.0] == 1 ? names.0 : whole
            return text.replacing(whole, with: name.replacing(". ", with: ".\u{A0}"))
        }
    }
}
