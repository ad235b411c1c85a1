internal import Replication

/// What watchers on this machine know: it is told once, so each `note` gives whether it is news.
public struct LastAnnounced: Hashable, Sendable {
    /// A member's place in line.
    struct Place: Hashable, Sendable {
        let member: MemberID
        let asks: Bool
    }

    /// Which of this member's locks permit a save.
    struct Trust: Hashable, Sendable {
        let isTrusted: Bool
        let exceptions: Set<ArticleID>

        func covers(_ article: ArticleID) -> Bool { isTrusted && !exceptions.contains(article) }
    }

    private(set) var locks: [ArticleID: AnnouncedLock] = [:]
    private var pending: [ArticleID: [MemberID: Claim]] = [:]
    private var lines: [ArticleID: [Place]] = [:]
    private var trust = Trust(isTrusted: true, exceptions: [])
    private var here: Set<MemberID> = []

    mutating func note(_ lock: AnnouncedLock?, of article: ArticleID) { locks[article] = lock }

    /// Notes the claims of an article that wait; gives those that were known, by claimant.
    mutating func note(
        pending claims: [MemberID: Claim], of article: ArticleID
    ) -> [MemberID: Claim] {
        defer { pending[article] = claims.isEmpty ? nil : claims }
        return pending[article] ?? [:]
    }

    mutating func note(line: [Place], for article: ArticleID) -> Bool {
        defer { lines[article] = line.isEmpty ? nil : line }
        return lines[article] ?? [] != line
    }

    /// Notes which own locks are trusted; gives what was known before, if that differs.
    mutating func note(_ trust: Trust) -> Trust? {
        defer { self.trust = trust }
        return self.trust == trust ? nil : self.trust
    }

    mutating func note(arrivalOf member: MemberID) -> Bool { here.insert(member).inserted }

    mutating func note(departureOf member: MemberID) -> Bool { here.remove(member) != nil }

    /// The articles whose locks of this holder are known as orphaned.
    func orphans(of holder: MemberID) -> [ArticleID] {
        // order-free: its callers make a set of them
        locks.filter { $0.value.isOrphaned && $0.value.claim.member == holder }.map(\.key)
    }
}
