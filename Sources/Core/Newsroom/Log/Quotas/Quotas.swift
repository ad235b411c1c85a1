public import Replication

/// A resource of this node that is limited per member, so that one member cannot use up another's
/// share.
public enum Quota: String, Hashable, Sendable, CaseIterable {
    /// Merged entries, limited by `NewsroomLimits.entriesAtOnce`. Anti-entropy delivers the rest
    /// later.
    case entries
    /// The member's claims and other live entries, limited by `ReplicationLimits.entriesPerMember`.
    /// This node does not see the rest.
    case claims
    /// The member's claims that this node acknowledged, limited by
    /// `NewsroomLimits.promisesPerClaimant`. Further claims count, but are not acknowledged.
    case promises
    /// Articles that the member gave to this one unasked, limited by `NewsroomLimits.openGifts`.
    /// They count until they are released. Further articles become free.
    case gifts
}

/// Each member's use of its quotas.
public struct Quotas: Hashable, Sendable {
    private var entries: [MemberID: TokenBucket] = [:]
    /// The time until which a member's entries are not requested, because they would be refused.
    private var pausedUntil: [MemberID: Moment] = [:]
    /// The last time each member exceeded each quota.
    private var excesses: [MemberID: [Quota: Moment]] = [:]

    mutating func spendEntry(of member: MemberID, at now: Moment) -> Bool {
        var budget =
            entries[member]
            ?? TokenBucket(
                NewsroomLimits.entriesAtOnce, each: NewsroomLimits.entriesPeriod, at: now)
        guard budget.left(at: now) > 0 else { return false }
        budget.spend(1, at: now)
        entries[member] = budget
        return true
    }

    mutating func pauseEntries(from member: MemberID, at now: Moment) {
        pausedUntil[member] = now + NewsroomLimits.deferralPause
    }

    func areEntriesPaused(from member: MemberID, at now: Moment) -> Bool {
        pausedUntil[member].map { now < $0 } ?? false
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
        entries[member] = nil
        pausedUntil[member] = nil
        excesses[member] = nil
    }
}

extension LogLayer {
    /// Counts a refusal for exceeding a quota, and records which member exceeded it.
    package mutating func refuse(_ quota: Quota, of other: MemberID) {
        overQuota[quota, default: 0] += 1
        quotas.exceed(quota, by: other, at: moment)
    }

    /// The members that exceeded a quota within the last day, sorted by id, each with those quotas.
    public var membersOverQuota: [(member: MemberID, quotas: [Quota])] {
        roster.orderedIDs.compactMap { other in
            let exceeded = Quota.allCases.filter {
                quotas.isExceeded($0, by: other, within: NewsroomLimits.excessShown, at: moment)
            }
            return exceeded.isEmpty ? nil : (other, exceeded)
        }
    }
}
