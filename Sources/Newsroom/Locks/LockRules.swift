package import Replication

/// What differs between the lock policies, and what else decides who may do what. Reducers are
/// given it as a value, as they are given what signs: the simulator plants bugs as wrong values.
public struct LockRules: Sendable {
    let needsMajority: Bool
    /// What counts of a member's newest claim; nil where nothing does.
    let counting: @Sendable (Contender) -> Contender?
    package var deciding: @Sendable ([Contender]) -> Contender?
    /// The claims that wait for a majority, the one that goes before the others first.
    let pending: @Sendable ([Contender]) -> [Claim]
    /// What the owner of a held claim does in view of all contenders.
    package var settle: @Sendable (Claim, [Contender]) -> Settlement
    /// What a new claim names, besides what its maker knows to name.
    let names: @Sendable (NewsroomState, ArticleID, [StampID]) -> [StampID]
    package var judge: @Sendable (NewsroomState, Claim, Configuration?) -> Judgement
    /// Whether what a member says of its own claims waits until its disk has them.
    package var isWordHeldBack: Bool
    let acknowledge: @Sendable (inout NewsroomState, ArticleID, inout Outbox) -> Void

    /// Whether an ack counts together with those of the roster, or of the voters, known here.
    package var isCurrent: @Sendable (Ack, FactSet) -> Bool = { ack, facts in
        guard let current = facts.voters.current else {
            return ack.rosterDigest == facts.rosterDigest
                && ack.rosterSize == facts.roster.members.count
        }
        return ack.rosterDigest == current.id.digest && current.configuration.includes(ack.member)
            && ack.rosterSize == current.configuration.voters.count
    }
    package var establishes: @Sendable (Certificate, Claim, FactSet) -> Bool = {
        $2.voters.current == nil
            ? $0.establishes($1, among: $2.roster.members.keys) : $2.voters.certifies($0, $1)
    }
    /// Whether a command that may take so many stamps can begin.
    package var hasRoom: @Sendable (LamportClock, UInt64) -> Bool = { $0.hasRoom(for: $1) }
    /// Whether what a member wrote falls.
    package var isForgotten: @Sendable (MemberID, Roster) -> Bool = { !$1.includes($0) }
    /// Whether one member's words move a clock by so much only.
    package var boundsClocks = true
    /// Whether a member takes only so many articles that another one leaves to it unasked.
    package var boundsGifts = true
    /// Whether only so much is kept of what each member says about who belongs here.
    package var boundsFacts = true
    /// Whether a change of the roster takes effect only once it is on disk.
    package var writesFactsFirst = true
    /// Whether a node is connected only if a peer shows that it hears the node.
    package var needsToBeHeard = true
    /// Whether a node is alone on a known network whose gateway answers.
    package var usesKnownNetworks = true
    /// Whether only a take-over gets an article from an absent holder with unsaved changes.
    package var protectsUnsaved = true
    /// Whether a yield that nobody answers counts as a save.
    package var takesSilenceForSave = false
    /// Whether a vacant article is kept for whom it was left to.
    package var keepsOffers = true
    /// Whether a member takes an article once it is its turn.
    package var takesTurns = true
    /// Whether a member that waits, and has just started, hears first who has the article.
    package var hearsBeforeItsTurn = true
    /// Whether a claim ends with a session, by who else has it open, and if that was the newest.
    package var endsClaim: @Sendable (ClaimOwners, Bool) -> Bool = { owners, _ in owners.isEmpty }
}

extension LockPolicy {
    /// The rules of this policy.
    public var rules: LockRules {
        switch self {
        case .advisory: AdvisoryPolicy.rules
        case .quorum: QuorumPolicy.rules
        }
    }
}

extension AdvisoryPolicy {
    /// Every claim counts, and whoever decides an article is acknowledged, once a term.
    static let rules = LockRules(
        needsMajority: false, counting: { $0 }, deciding: { deciding($0) }, pending: { _ in [] },
        settle: { settle($0, among: $1) }, names: { $2 },
        judge: { state, claim, _ in
            state.lockTable.promises[claim.article]?[claim.term] == nil
                ? .acknowledge : .refuse(Obstacles(claims: [], isOutranked: true))
        },
        isWordHeldBack: false, acknowledge: { $0.oweAck(of: $1, &$2) })
}

extension QuorumPolicy {
    /// A claim is pending until a majority has promised it.
    static let rules = LockRules(
        needsMajority: true, counting: certified, deciding: { deciding($0) }, pending: pending,
        settle: { settle($0, among: $1) }, names: { $0.namedUnderQuorum($1, $2) },
        judge: { $0.judge($1, under: $2) }, isWordHeldBack: true,
        acknowledge: { $0.judgePending($1, &$2) })
}
