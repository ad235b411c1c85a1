/// A client's view of the present members and their locks, built from events.
package struct Snapshot: Sendable {
    /// Identifies an article's lock or, with `claimant`, one of the article's pending claims.
    private struct LockKey: Hashable {
        let article: String
        var claimant: String?
    }

    private var locks: [LockKey: Lock] = [:]
    private var lines: [String: [String]] = [:]
    private var here: [String: Presence] = [:]

    package init() {}

    /// Creates the view from the `snapshot` event that starts a stream.
    package init(_ snapshot: Event) {
        for member in snapshot.presence ?? [] where member.state != .gone {
            here[member.member] = member
        }
        for lock in snapshot.locks ?? [] { setLock(lock, of: lock.article) }
    }

    /// Returns an article's lock; nil if the article is free or has only pending claims.
    package func lock(of article: String) -> Lock? { locks[LockKey(article: article)] }

    /// Returns whether this machine has a pending claim of an article.
    package func isClaiming(_ article: String) -> Bool {
        guard let own = here.values.first(where: \.isSelf) else { return false }
        return locks[LockKey(article: article, claimant: own.member)] != nil
    }

    /// The number of locks and pending claims.
    package var lockCount: Int { locks.count }

    /// The articles that have a lock, in no particular order.
    package var heldArticles: [String] { locks.keys.filter { $0.claimant == nil }.map(\.article) }

    /// Returns the member with this id, if it is present.
    package func member(_ id: String) -> Presence? { here[id] }

    /// Returns the ids of the colleagues who have an article open.
    package func viewers(of article: String) -> Set<String> {
        Set(here.values.filter { !$0.isSelf && $0.viewing.contains(article) }.map(\.member))
    }

    /// The names that more than one present member has.
    package var namesakes: Set<String> {
        Set(Dictionary(grouping: here.values, by: \.editor).filter { $0.value.count > 1 }.keys)
    }

    /// Applies the locks and members of a `refreshed` event.
    package mutating func refresh(with event: Event) {
        for lock in event.locks ?? [] { setLock(lock, of: lock.article) }
        for member in event.presence ?? [] where member.state != .gone {
            here[member.member] = member
        }
    }

    /// Applies any event of a stream, including its first.
    package mutating func follow(_ event: Event) {
        switch event.name {
        case .snapshot: self = Snapshot(event)
        case .refreshed: refresh(with: event)
        case .line, .asked:
            apply(event)
            updateLock(event.lock)
        default: apply(event)
        }
    }

    /// Takes a lock from a response, which may be ahead of the events.
    package mutating func updateLock(_ lock: Lock?) {
        if let lock { setLock(lock, of: lock.article) }
    }

    private mutating func setLock(_ lock: Lock?, of article: String) {
        let isPending = lock?.state == .pending
        if let lock {
            let place = LockKey(article: article, claimant: lock.holder.member)
            locks[place] = isPending ? lock : nil
            if !isPending { lines[article] = lock.line.map(\.who.member) }
        }
        if !isPending { locks[LockKey(article: article)] = lock }
    }

    /// The events whose `lock` replaces the article's lock.
    private static let lockChanges: Set<EventName> = [
        .claimed, .released, .taken, .offered, .given, .orphaned, .restored, .unverified, .verified,
        .pending, .withdrawn, .lost,
    ]

    /// Returns whether `event` concerns state that a snapshot tracks.
    static func tracks(_ event: Event) -> Bool {
        lockChanges.contains(event.name) || [.line, .memberHere, .memberGone].contains(event.name)
    }

    /// Applies `event`, and returns whether it made a change that should be reported to the user.
    @discardableResult
    package mutating func apply(_ event: Event) -> Bool {
        var isOther = false
        for member in event.presence ?? [] {
            let now = event.name == .memberGone ? nil : member
            isOther = isOther || (here[member.member] == nil) != (now == nil)
            here[member.member] = now
        }
        guard let article = event.article else { return isOther }
        let claimants = [nil, event.by?.member, event.lock?.holder.member]
        let places = claimants.map { LockKey(article: article, claimant: $0) }
        let before = places.map { locks[$0] }
        let line = lines[article] ?? []
        if event.name == .withdrawn, event.by != nil { locks[places[1]] = nil }
        // A pending claim that has lost is not also announced as withdrawn.
        if event.name == .lost {
            locks = locks.filter { $0.key.claimant == nil || $0.value.claim != event.notice }
        }
        if Self.lockChanges.contains(event.name) { setLock(event.lock, of: article) }
        if let line = event.line { lines[article] = line.map(\.who.member) }
        return lines[article] ?? [] != line
            || zip(places, before).contains { !Self.isSame(locks[$0], $1) }
    }

    /// Returns whether two locks are the same to a user: they have the same tenure and state.
    private static func isSame(_ one: Lock?, _ other: Lock?) -> Bool {
        isSameTenure(one, other) && one?.state == other?.state
    }

    private static func isSameTenure(_ one: Lock?, _ other: Lock?) -> Bool {
        one?.holder.member == other?.holder.member && one?.since == other?.since
    }

    /// Returns the events that lead from this snapshot to `next`, as far as they can be derived.
    func changes(to next: Snapshot) -> [Event] {
        let people = Set(here.keys).symmetricDifference(next.here.keys).sorted().compactMap { key in
            (next.here[key] ?? here[key]).map { Event.member($0, isHere: next.here[key] != nil) }
        }
        let places = Set(locks.keys).union(next.locks.keys).sorted {
            ($0.claimant ?? "", $0.article) < ($1.claimant ?? "", $1.article)
        }
        return people + places.compactMap { change(of: $0, to: next) }
    }

    private func change(of place: LockKey, to next: Snapshot) -> Event? {
        let before = locks[place]
        let after = next.locks[place]
        guard !Self.isSame(before, after) else { return nil }
        if let claimant = place.claimant {
            let lock = after ?? next.locks[LockKey(article: place.article)]
            let isNews = after == nil ? lock?.holder.member != claimant : before == nil
            guard isNews else { return nil }
            return .change(
                after == nil ? .withdrawn : .pending, of: place.article,
                desk: (after ?? before)?.desk, lock: lock, by: after == nil ? before?.holder : nil)
        }
        let isOneTenure = Self.isSameTenure(before, after)
        let name: EventName =
            switch after?.state {
            case nil: .released
            case .orphaned?: .orphaned
            case .unverified? where isOneTenure: .unverified
            default: !isOneTenure ? .claimed : before?.state == .orphaned ? .restored : .verified
            }
        return .change(name, of: place.article, desk: before?.desk, lock: after)
    }
}

extension Snapshot: Encodable {
    private enum CodingKeys: CodingKey { case locks, members }

    /// Encodes the locks, sorted by article, and the present members.
    package func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        let order = { (lock: Lock) in (lock.article, lock.holder.member) }
        try container.encode(locks.values.sorted { order($0) < order($1) }, forKey: .locks)
        try container.encode(here.values.sorted { $0.member < $1.member }, forKey: .members)
    }
}
