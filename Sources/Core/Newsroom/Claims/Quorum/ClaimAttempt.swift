/// The retry state of one of this member's pending claims.
struct ClaimAttempt: Hashable, Sendable {
    var claim: StampID
    /// The conflicting claims reported for this or an earlier attempt.
    var conflicts: Set<StampID> = []
    /// Whether a voter has promised a claim with an equal or higher term or stamp.
    var isOutranked = false
    /// The highest term that any voter has reported promising.
    var term = Term.zero
    /// The number of retries so far, used for backoff.
    var round = 0
    /// The earliest time for the next retry.
    var next: Moment
    /// The request that waits for the certificate, if that needs only a write to this node's disk.
    var request: RequestID?

    mutating func addConflicts(_ found: VoteConflicts) {
        isOutranked = isOutranked || found.isOutranked
        for conflict in found.claims where conflicts.count < NewsroomLimits.voteConflicts {
            conflicts.insert(conflict)
        }
    }
}
