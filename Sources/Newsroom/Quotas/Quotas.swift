public import Replication

/// What one member may use of this node. Each has its own room, so nobody's use takes another's.
public enum Quota: String, Hashable, Sendable, CaseIterable {
    /// Entries taken in, of `NewsroomLimits.entriesAtOnce`; the rest comes by anti-entropy.
    case entries
    /// Claims and all else that it keeps, of `ReplicationLimits.entriesPerMember`.
    case claims
    /// Claims of it that were acknowledged, of `NewsroomLimits.promisesToOne`.
    case promises
    /// Articles that it left to this member unasked, of `NewsroomLimits.openGifts`.
    case gifts
}

/// How much of its quotas each member has used.
public struct Quotas: Hashable, Sendable {
    private var entries: [MemberID: Budget] = [:]
    /// Until when others are not asked for a member's entries, which would not be taken in.
    private var rests: [MemberID: Moment] = [:]
    /// The articles that members left to this one unasked, and that it has not given up since.
    private var gifts: [MemberID: Set<ArticleID>] = [:]
    /// The articles that this member held at its start, by the members whose claims they
    /// superseded. The disk does not record which of them were gifts.
    private var possibleGifts: [MemberID: Set<ArticleID>] = [:]
    /// When a member last wanted more than its quota.
    private var excesses: [MemberID: [Quota: Moment]] = [:]

    mutating func spendEntry(of member: MemberID, at now: Moment) -> Bool {
        var budget =
            entries[member]
            ?? Budget(
                NewsroomLimits.entriesAtOnce, each: NewsroomLimits.entriesPeriod, at: now)
        guard budget.left(at: now) > 0 else { return false }
        budget.spend(1, at: now)
        entries[member] = budget
        return true
    }

    mutating func rest(from member: MemberID, at now: Moment) {
        rests[member] = now + NewsroomLimits.deferralPause
    }

    func isResting(from member: MemberID, at now: Moment) -> Bool {
        rests[member].map { now < $0 } ?? false
    }

    /// Notes the own claims that the disk kept over a restart.
    mutating func restore(_ claims: [Claim]) {
        for claim in claims where claim.isHeld {
            for named in claim.supersedes where named.member != claim.member {
                possibleGifts[named.member, default: []].insert(claim.article)
            }
        }
    }

    /// Whether this member accepts another gift. An article from before the restart counts as a
    /// gift until the previous holder's release is known again.
    func hasRoom(forGiftOf giver: MemberID, in table: LockTable) -> Bool {
        let known = gifts[giver] ?? []
        // order-free: a count
        let presumed = (possibleGifts[giver] ?? []).count {
            !known.contains($0) && table.claim(of: $0, by: giver) == nil
        }
        return known.count + presumed < NewsroomLimits.openGifts
    }

    mutating func accept(_ article: ArticleID, from giver: MemberID) {
        gifts[giver, default: []].insert(article)
    }

    /// This member has an article no more, whoever gave it.
    mutating func giveUp(_ article: ArticleID) {
        Self.remove(article, from: &gifts)
        Self.remove(article, from: &possibleGifts)
    }

    private static func remove(_ article: ArticleID, from sets: inout [MemberID: Set<ArticleID>]) {
        // order-free: each on its own
        for (giver, articles) in sets where articles.contains(article) {
            sets[giver] = articles.count > 1 ? articles.subtracting([article]) : nil
        }
    }

    mutating func exceed(_ quota: Quota, by member: MemberID, at now: Moment) {
        excesses[member, default: [:]][quota] = now
    }

    func isExceeded(
        _ quota: Quota, by member: MemberID, within span: Span, at now: Moment
    ) -> Bool {
        excesses[member]?[quota].map { now - $0 < span } ?? false
    }

    mutating func forget(_ member: MemberID) {
        (entries[member], rests[member], gifts[member], excesses[member]) = (nil, nil, nil, nil)
        possibleGifts[member] = nil
    }
}

extension NewsroomState {
    /// Refuses what a member wants beyond its quota, and notes who it was.
    mutating func refuse(_ quota: Quota, of other: MemberID) {
        overQuota[quota, default: 0] += 1
        quotas.exceed(quota, by: other, at: moment)
    }

    /// The members that wanted more than their quotas within the last day, by id, and of what.
    public var membersOverQuota: [(member: MemberID, quotas: [Quota])] {
        roster.orderedIDs.compactMap { other in
            let exceeded = Quota.allCases.filter {
                quotas.isExceeded($0, by: other, within: NewsroomLimits.excessShown, at: moment)
            }
            return exceeded.isEmpty ? nil : (other, exceeded)
        }
    }
}
