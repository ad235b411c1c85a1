internal import Replication

/// The rules that differ between the two lock policies.
public struct LockRules: Sendable {
    /// Returns the effective part of a member's newest claim; nil if no part counts.
    let counting: @Sendable (Contender) -> Contender?
    package var deciding: @Sendable ([Contender]) -> Contender?
    /// Returns the claims that are waiting for a majority, in order of precedence.
    let pending: @Sendable ([Contender]) -> [Claim]
    /// Returns the action that the owner of a held claim must take, given all contenders.
    package var settle: @Sendable (Claim, [Contender]) -> Settlement
    /// Returns the claims that a new claim supersedes, given those that its caller named.
    let names: @Sendable (LockLayer, ArticleID, [StampID]) -> [StampID]
    package var judge: @Sendable (LockLayer, Claim, Configuration?) -> AckDecision
    /// Whether changes to a member's own claims are sent only after they are durable.
    package var persistsClaimsBeforeSending: Bool
    let acknowledge: @Sendable (inout LockLayer, ArticleID, inout Outbox) -> Void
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
        counting: { $0 }, deciding: { deciding($0) }, pending: { _ in [] },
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
        counting: certified, deciding: { deciding($0) }, pending: pending,
        settle: { settle($0, among: $1) }, names: { $0.supersededUnderQuorum($1, $2) },
        judge: { $0.judge($1, under: $2) }, persistsClaimsBeforeSending: true,
        acknowledge: { $0.judgePending($1, &$2) })
}
