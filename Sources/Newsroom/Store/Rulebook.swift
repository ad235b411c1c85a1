package import Replication

/// All rules that a reducer applies. It receives them like the signer, so that the simulator can
/// replace one and verify that its checks notice. This is a class so that an action copies only a
/// reference.
package final class Rulebook: Sendable {
    package static let standard = Rulebook(common: CommonRules()) { $0.rules }

    let common: CommonRules
    private let advisory: LockRules
    private let quorum: LockRules

    package init(common: CommonRules, lockRules: (LockPolicy) -> LockRules) {
        self.common = common
        advisory = lockRules(.advisory)
        quorum = lockRules(.quorum)
    }

    func lockRules(of policy: LockPolicy) -> LockRules {
        switch policy {
        case .advisory: advisory
        case .quorum: quorum
        }
    }
}

/// The replaceable rules that are the same under both lock policies. A rule without a comment is
/// documented at the declaration that its default calls.
package struct CommonRules: Sendable {
    package typealias Rule<Answer> = @Sendable (NewsroomState) -> Answer
    package typealias ArticleRule<Answer> = @Sendable (NewsroomState, ArticleID) -> Answer

    package init() {}

    // MARK: The clock

    package var hasRoomForStamps: @Sendable (LamportClock, UInt64) -> Bool = { $0.hasRoom(for: $1) }
    package var advanceClock:
        @Sendable (inout ClockAdvanceBudgets, inout LamportClock, LamportStamp, MemberID, Moment) ->
            Bool = { $0.push(&$1, to: $2, by: $3, at: $4) }

    // MARK: The roster

    package var surplusFacts: @Sendable (FactSet) -> [FactID] = { $0.surplus() }
    /// Returns whether a roster change must be written to disk before it takes effect.
    package var needsStaging: @Sendable ([Fact], FactSet) -> Bool = { !$1.holds($0) }
    /// Returns whether a member's entries are discarded.
    package var isForgotten: @Sendable (MemberID, Roster) -> Bool = { !$1.includes($0) }

    // MARK: Connectivity

    package var isHeard: Rule<Bool> = { $0.monitor.acknowledgements.isHeard }
    package var probation = NewsroomLimits.probation
    package var networkObstacle: Rule<CutOffReason?> = {
        $0.monitor.networks.obstacle(lastHeard: $0.monitor.lastHeard, at: $0.moment)
    }

    // MARK: Claims

    package var isCurrent: @Sendable (Ack, FactSet) -> Bool = { $1.isCurrent($0) }
    package var establishes: @Sendable (Certificate, Claim, FactSet) -> Bool = {
        $2.certifies($0, $1)
    }
    /// Returns whether only a take-over gets an article from this holder, even if it is absent.
    package var needsTakeover: @Sendable (Claim) -> Bool = { $0.isUnsaved }
    /// Returns whether a claim ends when a session closes, given the remaining owners and whether
    /// that session was the newest.
    package var endsClaim: @Sendable (ClaimOwners, Bool) -> Bool = { owners, _ in owners.isEmpty }
    package var isHeldExclusively: @Sendable (NewsroomState, Claim) -> Bool = {
        $0.isHeldExclusively($1)
    }
    package var lockAfterYield: @Sendable (NewsroomState, Claim, Moment) -> Claim? = {
        $0.lockAfterYield(of: $1, since: $2)
    }

    // MARK: The wait line

    package var rivalHeir: ArticleRule<MemberID?> = { $0.rivalHeir(of: $1) }
    package var mayTakeTurns: Rule<Bool> = { $0.mayTakeTurns }
    package var isHolderUnknown: ArticleRule<Bool> = { $0.isHolderUnknown(of: $1) }
    package var isAgentRequest: @Sendable (NewsroomState, WaitEntry) -> Bool = {
        $0.isAgentRequest($1)
    }
    package var acceptsGift: @Sendable (NewsroomState, MemberID) -> Bool = {
        $0.quotas.hasRoom(forGiftOf: $1, in: $0.lockTable)
    }
}
