internal import Replication

/// The state that was last announced to local subscribers, so that each change is announced once.
public struct LastAnnounced: Hashable, Sendable {
    /// A member's position in a line.
    struct Place: Hashable, Sendable {
        let member: MemberID
        let asks: Bool
        var agent: Text?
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

    mutating func setLock(_ lock: AnnouncedLock?, of article: ArticleID) { locks[article] = lock }

    /// Records an article's pending claims, and returns the previous ones by claimant.
    mutating func setPending(
        _ claims: [MemberID: Claim], of article: ArticleID
    ) -> [MemberID: Claim] {
        defer { pending[article] = claims.isEmpty ? nil : claims }
        return pending[article] ?? [:]
    }

    mutating func setLine(_ line: [Place], for article: ArticleID) -> Bool {
        defer { lines[article] = line.isEmpty ? nil : line }
        return lines[article] ?? [] != line
    }

    /// Records which of this member's locks are trusted. Returns the previous value if it differs.
    mutating func setTrust(_ trust: Trust) -> Trust? {
        defer { self.trust = trust }
        return self.trust == trust ? nil : self.trust
    }

    mutating func markHere(_ member: MemberID) -> Bool { here.insert(member).inserted }

    mutating func markGone(_ member: MemberID) -> Bool { here.remove(member) != nil }

    /// Returns the articles of this holder that were announced as orphaned.
    func orphans(of holder: MemberID) -> [ArticleID] {
        locks.filter { $0.value.isOrphaned && $0.value.claim.member == holder }.map(\.key)
    }
}

/// A lock as it was announced to local subscribers.
struct AnnouncedLock: Hashable, Sendable {
    let holder: Contender
    var isOrphaned: Bool
    /// Nil for a colleague's lock.
    var lifetime: Lifetime?

    var claim: Claim { holder.claim }
}
