internal import Replication

/// An action of this member that needs writing, and the slot under which it is replicated.
struct OwnAction: Hashable {
    let slot: ActionSlot
    let action: ApplicationAction
}

/// This member's recent application actions, and the actions delivered to subscribers since the
/// daemon started.
public struct ActionWindow: Hashable, Sendable {
    typealias Log = InstanceLog<EntryKey, NewsroomPayload>

    private var own = RecentActions()
    private var nextPlace = 0
    /// The delivered actions, by author. They are kept here because a restarted author republishes
    /// its window only after a delay.
    private var delivered: [MemberID: RecentActions] = [:]
    /// The stamp of the last delivered action, by author.
    private var cursors: [MemberID: LamportStamp] = [:]
    /// The stamp of the last action that open streams have got, by author.
    private var streamed: [MemberID: LamportStamp] = [:]
    /// The colleagues whose actions are dated again when their clocks are next measured. Either
    /// there was no measurement, or an action seemed expired when it arrived. A laptop that wakes
    /// with a wrong clock still has the measurement from before its sleep.
    var doubted: Set<MemberID> = []
    /// The received actions that have not been delivered yet, by author.
    private var inboxes: [MemberID: ActionInbox] = [:]

    /// Restores the previous run's window. Returns the stamp of the newest action that has expired
    /// since.
    mutating func restore(_ boot: Boot, at now: Time) -> LamportStamp? {
        let newest = boot.ownActions.sorted { $0.id < $1.id }.suffix(NewsroomLimits.actionWindow)
        // Only the wall clock spans a restart. Both readings are from this machine.
        let clock = AuthorClock(now: now)
        let old = newest.prefix {
            now.monotonic - clock.emission(of: $0) > NewsroomLimits.actionAge
        }
        for action in newest.dropFirst(old.count) {
            _ = append(action, at: clock.emission(of: action))
        }
        return old.last?.id.lamport
    }

    mutating func append(_ action: ApplicationAction, at moment: Moment) -> ActionSlot {
        own.append(action, at: moment)
        nextPlace += 1
        return ActionSlot(wrapping: nextPlace - 1)
    }

    /// Reassigns the slots of this member's actions from the first slot on. Returns all of them for
    /// writing, oldest first.
    mutating func renumber() -> [OwnAction] {
        nextPlace = own.all.count
        return first(nextPlace)
    }

    /// Removes and returns this member's oldest actions until the window is within its byte limit.
    mutating func makeRoom() -> [OwnAction] { takeFirst(own.excess) }

    /// Removes and returns a batch of this member's expired actions.
    mutating func expire(at moment: Moment) -> [OwnAction] {
        let oldest = own.all.prefix(NewsroomLimits.actionsExpiredAtOnce)
        return takeFirst(oldest.prefix { $0.isOld(at: moment) }.count)
    }

    private mutating func takeFirst(_ count: Int) -> [OwnAction] {
        defer { own.removeFirst(count) }
        return first(count)
    }

    /// Returns the oldest `count` actions with their slots. Slots are filled and emptied in
    /// rotation.
    private func first(_ count: Int) -> [OwnAction] {
        own.all.prefix(count).enumerated().map { place, recent in
            let slot = ActionSlot(wrapping: nextPlace - own.all.count + place)
            return OwnAction(slot: slot, action: recent.action)
        }
    }

    /// Queues the actions among an author's changed keys. Returns whether any are ready for
    /// delivery.
    mutating func enqueue(_ changed: Set<EntryKey>, of author: MemberID, in log: Log?) -> Bool {
        guard let log else {
            // Her actions arrive again if her removal lapses. New pages must then get them.
            inboxes[author] = nil
            delivered[author] = nil
            cursors[author] = nil
            doubted.remove(author)
            return false
        }
        let cursor = cursors[author] ?? .zero
        var arrived: [ActionInbox.Arrival] = []
        for key in changed {
            guard case .action(let slot) = key, let entry = log.entries[key],
                case .action(let action) = entry.payload.body, action.id.lamport > cursor
            else { continue }
            arrived.append(ActionInbox.Arrival(version: entry.version, slot: slot))
        }
        if let known = inboxes[author]?.instance, known != log.instance { inboxes[author] = nil }
        for arrival in arrived.sorted(by: { $0.version < $1.version }) {
            inboxes[author, default: ActionInbox(instance: log.instance)].insert(arrival)
        }
        return inboxes[author]?.arrivals.first.map { $0.version <= log.contiguous } ?? false
    }

    /// Delivers an author's actions that have no gap below them. Returns those for open streams, in
    /// the author's order. If she is here, that includes expired ones, because her clock may have
    /// been set since she emitted them.
    ///
    /// For example, Ada's laptop wakes with its clock a day ahead. A colleague relays Grace's first
    /// action, which seems expired and is withheld. Grace's second one comes from Grace herself and
    /// seems expired too. Open streams then get both, or else the second would overtake the first.
    mutating func takeReady(
        of author: MemberID, in log: Log, by clock: AuthorClock, isHere: Bool
    ) -> [ApplicationAction] {
        let lastStreamed = streamed[author] ?? .zero
        var ready: [ApplicationAction] = []
        var hasOld = false
        for arrival in inboxes[author]?.take(upTo: log.contiguous) ?? [] {
            // Skip an action that was overwritten or whose stamp does not rise. The author caused
            // either.
            guard let entry = log.entries[.action(arrival.slot)],
                entry.version == arrival.version, case .action(let action) = entry.payload.body,
                action.id.lamport > cursors[author] ?? .zero
            else { continue }
            cursors[author] = action.id.lamport
            let since = clock.emission(of: action)
            delivered[author, default: RecentActions()].append(action, at: since)
            let isOld = clock.now.monotonic - since > NewsroomLimits.actionAge
            if isOld || clock.lead == nil { doubted.insert(author) }
            guard action.id.lamport > lastStreamed else { continue }
            if isOld { hasOld = true } else { ready.append(action) }
        }
        if isHere, hasOld, let all = delivered[author]?.all {
            ready = all.map(\.action).filter { $0.id.lamport > lastStreamed }
        }
        delivered[author]?.trim()
        if let last = ready.last { streamed[author] = last.id.lamport }
        return ready
    }

    /// Dates an author's delivered actions again. Returns those that had wrongly seemed too old for
    /// open streams, unless a later one has overtaken them.
    mutating func date(_ author: MemberID, by clock: AuthorClock) -> [ApplicationAction] {
        delivered[author]?.date(by: clock)
        let last = streamed[author] ?? .zero
        let missed = delivered(of: author, at: clock.now.monotonic).filter { $0.id.lamport > last }
        streamed[author] = missed.last?.id.lamport ?? last
        return missed
    }

    /// Returns an author's delivered actions that have not expired.
    func delivered(of author: MemberID, at moment: Moment) -> [ApplicationAction] {
        delivered[author]?.all.filter { !$0.isOld(at: moment) }.map(\.action) ?? []
    }
}
