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

    package var hasRoomForStamps: @Sendable (LamportClock, UInt64) -> Bool = { $0.hasRoom(for: $1) }
    package var advanceClock: ClockRule = { $0.push(&$1, to: $2, by: $3, at: $4) }
    package var membership = MembershipRules()
    package var connectivity = ConnectivityRules()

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
    package var isHeldExclusively: @Sendable (LockLayer, Claim) -> Bool = {
        $0.isHeldExclusively($1)
    }
    package var lockAfterYield: @Sendable (LockLayer, Claim, Moment) -> Claim? = {
        $0.lockAfterYield(of: $1, since: $2)
    }

    // MARK: The wait line

    package var rivalHeir: ArticleRule<MemberID?> = { $0.rivalHeir(of: $1) }
    package var mayTakeTurns: Rule<Bool> = { $0.mayTakeTurns }
    package var isHolderUnknown: ArticleRule<Bool> = { $0.isHolderUnknown(of: $1) }
    package var isAgentRequest: @Sendable (LockLayer, WaitEntry) -> Bool = {
        $0.isAgentRequest($1)
    }
    package var acceptsGift: @Sendable (LockLayer, MemberID) -> Bool = {
        $0.giftQuota.hasRoom(forGiftOf: $1, in: $0.lockTable)
    }
}
