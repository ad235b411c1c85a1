internal import Replication

/// Preparatory steps shared by claim, take and wait requests.
extension NewsroomState {
    /// Advances the clock to a token that an external store has seen, so that the next claim
    /// exceeds it. Returns false if peers would reject such a large step.
    mutating func raiseClock(to token: LamportStamp) -> Bool {
        guard token <= clock.now.advanced(by: NewsroomLimits.clockAdvance), token < .max else {
            return false
        }
        return clockPushes.push(&clock, to: token, by: member, at: moment)
    }

    /// Applies a request to this member's existing claim of the article, if it holds one.
    mutating func renewOwnClaim(of article: ArticleID, _ details: ClaimDetails, _ out: inout Outbox)
    {
        guard let mine = lockTable.claim(of: article, by: member), mine.isHeld else { return }
        // A program repeats its session's claims whenever it reconnects.
        let isExplicit =
            details.agent == nil && (details.session == nil || details.isExplicit == true)
        if isExplicit { verification.confirm(article) }
        if let token = details.above, mine.id.lamport <= token {
            claimAgain(mine, naming: [mine.id], &out)
        }
        noteWorkingCopy(details.revision, of: article)
    }
}
