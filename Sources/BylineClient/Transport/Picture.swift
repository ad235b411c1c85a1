/// Who is here and who has what, as far as people are told of it.
package struct Picture: Sendable {
    /// An article has one lock, and beside it the claims of those who wait for acks.
    private struct Place: Hashable {
        let article: String
        var claimant: String?
    }

    private var locks: [Place: Lock] = [:]
    private var lines: [String: [String]] = [:]
    private var here: [String: Presence] = [:]

    package init() {}

    /// What the first event of a stream shows.
    package init(_ snapshot: Event) {
        for member in snapshot.presence ?? [] where member.state != .gone {
            here[member.member] = member
        }
        for lock in snapshot.locks ?? [] { note(lock, of: lock.article) }
    }

    /// An article's lock; nil if it is free or only claimed.
    package func lock(of article: String) -> Lock? { locks[Place(article: article)] }

    /// The articles that have a lock, in no particular order.
    package var heldArticles: [String] { locks.keys.filter { $0.claimant == nil }.map(\.article) }

    /// A member who is here.
    package func member(_ id: String) -> Presence? { here[id] }

    /// Takes the locks and members of an event `refreshed`.
    package mutating func refresh(with event: Event) {
        for lock in event.locks ?? [] { note(lock, of: lock.article) }
        for member in event.presence ?? [] where member.state != .gone {
            here[member.member] = member
        }
    }

    private mutating func note(_ lock: Lock?, of article: String) {
        let isPending = lock?.state == .pending
        if let lock {
            let place = Place(article: article, claimant: lock.holder.member)
            locks[place] = isPending ? lock : nil
            if !isPending { lines[article] = lock.line.map(\.who.member) }
        }
        if !isPending { locks[Place(article: article)] = lock }
    }

    /// After these an article's lock is that of the event.
    private static let lockChanges: Set<EventName> = [
        .claimed, .released, .taken, .offered, .given, .orphaned, .restored, .unverified, .verified,
        .pending, .withdrawn, .lost,
    ]

    /// Whether an event tells of something that is in the picture.
    static func shows(_ event: Event) -> Bool {
        lockChanges.contains(event.name) || [.line, .memberHere, .memberGone].contains(event.name)
    }

    /// Gives whether people are told of the difference that this makes.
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
        let places = claimants.map { Place(article: article, claimant: $0) }
        let before = places.map { locks[$0] }
        let line = lines[article] ?? []
        if event.name == .withdrawn, event.by != nil { locks[places[1]] = nil }
        if Self.lockChanges.contains(event.name) { note(event.lock, of: article) }
        if let line = event.line { lines[article] = line.map(\.who.member) }
        return lines[article] ?? [] != line
            || zip(places, before).contains { !Self.isSame(locks[$0], $1) }
    }

    /// What makes a lock another one to people.
    private static func isSame(_ one: Lock?, _ other: Lock?) -> Bool {
        isOneTenure(one, other) && one?.state == other?.state
    }

    private static func isOneTenure(_ one: Lock?, _ other: Lock?) -> Bool {
        one?.holder.member == other?.holder.member && one?.since == other?.since
    }

    /// The events that lead from here to there, as far as they can be known.
    func changes(to next: Picture) -> [Event] {
        let people = Set(here.keys).symmetricDifference(next.here.keys).sorted().compactMap { key in
            (next.here[key] ?? here[key]).map { Event.member($0, isHere: next.here[key] != nil) }
        }
        let places = Set(locks.keys).union(next.locks.keys).sorted {
            ($0.claimant ?? "", $0.article) < ($1.claimant ?? "", $1.article)
        }
        return people + places.compactMap { change(of: $0, to: next) }
    }

    private func change(of place: Place, to next: Picture) -> Event? {
        let (before, after) = (locks[place], next.locks[place])
        guard !Self.isSame(before, after) else { return nil }
        if let claimant = place.claimant {
            let lock = after ?? next.locks[Place(article: place.article)]
            let isNews = after == nil ? lock?.holder.member != claimant : before == nil
            guard isNews else { return nil }
            return .change(
                after == nil ? .withdrawn : .pending, of: place.article,
                desk: (after ?? before)?.desk, lock: lock, by: after == nil ? before?.holder : nil)
        }
        let isOneTenure = Self.isOneTenure(before, after)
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

extension Picture: Encodable {
    private enum CodingKeys: CodingKey { case locks, members }

    /// Writes the locks by article, and who is here.
    package func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        let order = { (lock: Lock) in (lock.article, lock.holder.member) }
        try container.encode(locks.values.sorted { order($0) < order($1) }, forKey: .locks)
        try container.encode(here.values.sorted { $0.member < $1.member }, forKey: .members)
    }
}
