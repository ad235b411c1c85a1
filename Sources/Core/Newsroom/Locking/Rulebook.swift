package import Replication

/// All rules that a node applies. The simulator replaces one to verify that its checks notice.
/// This is a class so that a copy of the state copies only a reference.
package final class Rulebook: Hashable, Sendable {
    package static let standard = Rulebook(common: CommonRules()) { $0.rules }

    let common: CommonRules
    private let advisory: LockRules
    private let quorum: LockRules

    package init(common: CommonRules, lockRules: (LockPolicy) -> LockRules) {
        self.common = common
        advisory = lockRules(.advisory)
        quorum = lockRules(.quorum)
    }

    package static func == (left: Rulebook, right: Rulebook) -> Bool { left === right }

    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }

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
    package typealias Rule<Answer> = @Sendable (LockLayer) -> Answer
    package typealias ArticleRule<Answer> = @Sendable (LockLayer, ArticleID) -> Answer

    package init() {}

    // MARK: The layers below

    package var hasRoomForStamps: @Sendable (LamportClock, UInt64) -> Bool = { clock, count in
        clock.hasRoom(for: count)
    }
    package var advanceClock: ClockRule = { budgets, clock, stamp, sender, moment in
        budgets.push(&clock, to: stamp, by: sender, at: moment)
    }
    package var membership = MembershipRules()
    package var connectivity = ConnectivityRules()

    // MARK: Claims

    package var isCurrent: @Sendable (Ack, FactSet) -> Bool = { ack, facts in facts.isCurrent(ack) }
    package var establishes: @Sendable (Certificate, Claim, FactSet) -> Bool = {
        certificate, claim, facts in facts.certifies(certificate, claim)
    }
    /// Returns whether only a take-over gets an article from this holder, even if it is absent.
    package var needsTakeover: @Sendable (Claim) -> Bool = { $0.isUnsaved }
    /// Returns whether a claim ends when a session closes, given the remaining owners and whether
    /// that session was the newest.
    package var endsClaim: @Sendable (ClaimOwners, Bool) -> Bool = { owners, _ in owners.isEmpty }
    package var isHeldExclusively: @Sendable (LockLayer, Claim) -> Bool = { state, claim in
        state.isHeldExclusively(claim)
    }
    package var lockAfterYield: @Sendable (LockLayer, Claim, Moment) -> Claim? = {
        state, claim, moment in state.lockAfterYield(of: claim, since: moment)
    }

    // MARK: The wait line

    package var rivalHeir: ArticleRule<MemberID?> = { state, article in
        state.rivalHeir(of: article)
    }
    package var mayTakeTurns: Rule<Bool> = { $0.mayTakeTurns }
    package var isHolderUnknown: ArticleRule<Bool> = { state, article in
        state.isHolderUnknown(of: article)
    }
    package var isAgentRequest: @Sendable (LockLayer, WaitEntry) -> Bool = { state, entry in
        state.isAgentRequest(entry)
    }
    package var acceptsGift: @Sendable (LockLayer, MemberID) -> Bool = { state, giver in
        state.giftQuota.hasRoom(forGiftOf: giver, in: state.lockTable)
    }
}
