internal import BylineClient

/// Turns events into the lines of `byline watch`. A hand-over or a request causes several events,
/// but gets one line.
struct EventLines {
    /// The member to whom each article is being handed over.
    private var recipients: [String: String] = [:]
    private var queues: [String: [Waiter]] = [:]

    /// Returns nil for an event that another line reports.
    mutating func line(for event: Event) -> String? {
        switch (event.name, event.article) {
        case (.snapshot, _):
            let queued = (event.locks ?? []).filter { !$0.line.isEmpty }
            queues = Dictionary(queued.map { ($0.article, $0.line) }) { first, _ in first }
        case (.offered, let article?):
            recipients[article] = event.to?.member
            if event.to?.isSelf == true { return nil }
        case (.claimed, let article?):
            let holder = event.lock?.holder
            let wasOffered =
                holder != nil && recipients.removeValue(forKey: article) == holder?.member
            // The event `given` follows these.
            let hasWaited = queues[article]?.contains(where: \.who.isSelf) == true
            if wasOffered || holder?.isSelf == true && hasWaited { return nil }
        case (.line, let article?): return isNews(event, about: article) ? text(of: event) : nil
        default: break
        }
        return text(of: event)
    }

    /// A change of the queue is no news if the user has made it, if a request to the user has its
    /// own line, or if somebody has only left the queue with the article.
    private mutating func isNews(_ event: Event, about article: String) -> Bool {
        let now = event.line ?? []
        let before = queues[article] ?? []
        queues[article] = now.isEmpty ? nil : now
        let holder = event.lock?.holder
        // A waiter who begins to ask counts as one who joins.
        let joined = now.filter { waiter in
            !before.contains { $0.who == waiter.who && ($0.asks || !waiter.asks) }
        }
        let left = before.filter { waiter in !now.contains { $0.who == waiter.who } }
        return joined.contains { !$0.who.isSelf && !($0.asks && holder?.isSelf == true) }
            || left.contains { !$0.who.isSelf && $0.who.member != holder?.member }
    }

    private func text(of event: Event) -> String {
        guard let payload = event.action?.payloadText, let json = try? Output.compact(payload)
        else { return event.localText.asSentence + event.nextSteps.inline }
        let isLong = json.count > CommandLimits.payloadShown
        return "\(event.text): \(json.prefix(CommandLimits.payloadShown))\(isLong ? "…" : "")"
    }
}
