package import Replication

/// The rules that differ between lock policies, and other safety rules. Reducers receive them as a
/// value, like the signer, so that the simulator can inject bugs by substituting wrong rules.
public struct LockRules: Sendable {
    let needsMajority: Bool
    /// Returns the effective part of a member's newest claim; nil if no part counts.
    let counting: @Sendable (Contender) -> Contender?
    package var deciding: @Sendable ([Contender]) -> Contender?
    /// Returns the claims that are waiting for a majority, in order of precedence.
    let pending: @Sendable ([Contender]) -> [Claim]
    /// Returns the action that the owner of a held claim must take, given all contenders.
    package var settle: @Sendable (Claim, [Contender]) -> Settlement
    /// Returns the claims that a new claim supersedes, given those that its caller named.
    let names: @Sendable (NewsroomState, ArticleID, [StampID]) -> [StampID]
    package var judge: @Sendable (NewsroomState, Claim, Configuration?) -> AckDecision
    /// Whether changes to a member's own claims are sent only after they are durable.
    package var persistsClaimsBeforeSending: Bool
    let acknowledge: @Sendable (inout NewsroomState, ArticleID, inout Outbox) -> Void

    /// Returns whether an ack was given under this node's current roster or voter configuration.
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
    /// Returns whether the clock has room for a command that may use this many stamps.
    package var hasRoom: @Sendable (LamportClock, UInt64) -> Bool = { $0.hasRoom(for: $1) }
    /// Returns whether a member's entries are discarded.
    package var isForgotten: @Sendable (MemberID, Roster) -> Bool = { !$1.includes($0) }
    /// Whether there is a limit on how far one member's messages advance the clock.
    package var boundsClocks = true
    /// Whether a member limits the unrequested articles that it accepts from another member.
    package var boundsGifts = true
    /// Whether the number of roster facts kept per member is limited.
    package var boundsFacts = true
    /// Whether a roster change takes effect only once it is durable.
    package var writesFactsFirst = true
    /// Whether a node is connected only if a peer shows that it hears the node.
    package var needsToBeHeard = true
    /// Whether a node is alone on a known network whose gateway answers.
    package var usesKnownNetworks = true
    /// Whether only a take-over gets an article from an absent holder with unsaved changes.
    package var protectsUnsaved = true
    /// Whether an unanswered yield counts as a save.
    package var takesSilenceForSave = false
    /// Whether a vacant article is reserved for the member that it was offered to.
    package var keepsOffers = true
    /// Whether a waiting member claims the article when its turn comes.
    package var takesTurns = true
    /// Whether a waiting member that has just started learns the current holder before it claims.
    package var syncsBeforeTakingTurn = true
    /// Returns whether a claim ends when a session closes, given the remaining owners and whether
    /// that session was the newest.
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
    /// Every claim counts, and the deciding claim is acknowledged once per term.
    static let rules = LockRules(
        needsMajority: false, counting: { $0 }, deciding: { deciding($0) }, pending: { _ in [] },
        settle: { settle($0, among: $1) }, names: { $2 },
        judge: { state, claim, _ in
            state.lockTable.promises[claim.article]?[claim.term] == nil
                ? .acknowledge : .refuse(Obstacles(claims: [], isOutranked: true))
        },
        persistsClaimsBeforeSending: false, acknowledge: { $0.queueAck(of: $1, &$2) })
}

extension QuorumPolicy {
    /// A claim is pending until a majority has promised it.
    static let rules = LockRules(
        needsMajority: true, counting: certified, deciding: { deciding($0) }, pending: pending,
        settle: { settle($0, among: $1) }, names: { $0.supersededUnderQuorum($1, $2) },
        judge: { $0.judge($1, under: $2) }, persistsClaimsBeforeSending: true,
        acknowledge: { $0.judgePending($1, &$2) })
}
