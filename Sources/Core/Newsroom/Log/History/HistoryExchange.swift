package import Replication

/// Fetches the changes that this node's journal lacks from its peers' journals, and serves their
/// requests in return.
///
/// The node queries one peer at a time and answers one at a time. This type makes the decisions:
/// effects query the journal, and the results return as events. It has no timers, and checks its
/// deadlines on each tick.
struct HistoryExchange: Hashable, Sendable {
    /// A request from a peer.
    private struct QueuedHistoryRequest: Hashable {
        let message: HistoryMessage
        let link: LinkID
        let member: MemberID
    }

    private var comparison: JournalComparison?
    /// The time of the last comparison over each link.
    private var compared: [LinkID: Moment] = [:]
    /// The requests that are waiting for the journal, oldest first, at most one per member.
    private var requests: [QueuedHistoryRequest] = []
    /// The request that the journal is answering, and the time at which it started.
    private var answering: QueuedHistoryRequest?
    private var answeringSince = Moment.distantPast
    /// The time until which each recently answered member's requests are delayed.
    private var pausedUntil: [MemberID: Moment] = [:]

    /// Whether a tick has nothing to do: nobody asks, and every link has been compared recently.
    func isIdle(among links: some Sequence<LinkID>, at now: Moment) -> Bool {
        comparison == nil && requests.isEmpty && answering == nil
            && !links.contains { isDue($0, at: now) }
    }

    private func isDue(_ link: LinkID, at now: Moment) -> Bool {
        compared[link].map { now - $0 >= NewsroomLimits.historySyncInterval } ?? true
    }

    /// Sends the requests that are due over the settled `links`, and serves the next waiting
    /// request.
    mutating func tick(
        _ links: [LinkID: MemberID], of members: @autoclosure () -> Set<MemberID>,
        under policy: LockPolicy, at now: Moment
    ) -> [Effect] {
        var effects = answerNext(at: now)
        if let link = comparison?.link,
            let question = comparison?.nextRequest(at: now, isLinked: links[link] != nil)
        {
            effects.append(.send(.history(question), to: [link]))
        }
        effects += conclude()
        guard comparison == nil else { return effects }
        compared = compared.filter { links[$0.key] != nil }
        let due = links.filter { link, _ in isDue(link, at: now) }
        guard let (link, member) = due.min(by: { $0.key < $1.key }) else { return effects }
        compared[link] = now
        comparison = JournalComparison(
            with: member, over: link, of: members(), under: policy, at: now)
        return effects + [.journal(.recall(member))]
    }

    mutating func receive(
        _ message: HistoryMessage, from member: MemberID, on link: LinkID, at now: Moment
    ) -> [Effect] {
        switch message {
        case .marksRequest, .changesRequest:
            // A new request replaces the member's earlier one.
            requests.removeAll { $0.member == member }
            requests.append(QueuedHistoryRequest(message: message, link: link, member: member))
            return answerNext(at: now)
        case .marks, .changes:
            guard comparison?.link == link else { return [] }
            let task = comparison?.receive(message)
            return task.map { [.journal($0)] } ?? conclude()
        }
    }

    mutating func take(_ answer: JournalAnswer, at now: Time) -> [Effect] {
        switch answer {
        case .told(let message, let link):
            pauseRequester(at: now.monotonic)
            let answer = message.map { [Effect.send(.history($0), to: [link])] } ?? []
            return answer + answerNext(at: now.monotonic)
        case .recalled(let cursor, let date, let keeping):
            comparison?.begin(at: cursor, date: date, keeping: keeping, now: now.wall)
        case .lacking(let places): comparison?.fetch(places)
        case .adopted(let new, let refused, _): comparison?.adopted(new: new, refused: refused)
        case .saves: break
        case .failed: comparison?.fail()
        }
        return conclude()
    }

    private mutating func conclude() -> [Effect] {
        guard let done = comparison, done.isOver else { return [] }
        comparison = nil
        return [.journal(.conclude(done.outcome))]
    }

    private mutating func answerNext(at now: Moment) -> [Effect] {
        let next = requests.firstIndex { pausedUntil[$0.member].map { now >= $0 } ?? true }
        guard answering == nil, let next else { return [] }
        let question = requests.remove(at: next)
        answering = question
        answeringSince = now
        return [.journal(.answer(question.message, on: question.link))]
    }

    /// Ends the current answer and delays that member's next request, so that one member gets at
    /// most a tenth of the journal's time.
    private mutating func pauseRequester(at now: Moment) {
        guard let done = answering else { return }
        answering = nil
        pausedUntil = pausedUntil.filter { $0.value > now }
        pausedUntil[done.member] = now + (now.next - answeringSince) * 9
    }
}

extension LogLayer {
    /// Compares journals with linked peers. It waits for each link to settle, so that the entries
    /// that ordinary replication delivers are journaled first.
    package mutating func exchangeHistory(_ out: inout Outbox) {
        guard history?.isIdle(among: peers.linkTable.links.keys, at: moment) == false,
            var exchange = history
        else { return }
        let settled = peers.linkTable.links.filter { _, link in
            link.isGreeted && !link.isEnding && moment - link.since >= NewsroomLimits.historySettle
        }
        let effects = exchange.tick(
            settled.mapValues(\.member), of: membership.everyMember, under: policy, at: moment)
        history = exchange
        for effect in effects { out.add(effect) }
    }

    package mutating func receive(
        _ message: HistoryMessage, from peer: MemberID, on link: LinkID, _ out: inout Outbox
    ) {
        let now = moment
        history?.receive(message, from: peer, on: link, at: now).forEach { out.add($0) }
    }

    package mutating func receive(_ answer: JournalAnswer, _ out: inout Outbox) {
        let now = now
        history?.take(answer, at: now).forEach { out.add($0) }
    }
}
