internal import Replication

/// What a request to claim does besides claiming, whether it claims, takes or waits.
extension NewsroomState {
    /// Moves the clock to a token that a store has seen, so that the next claim is above it. False
    /// if peers would refuse such a step.
    mutating func raiseClock(to token: LamportStamp) -> Bool {
        guard token <= clock.now.advanced(by: NewsroomLimits.clockAdvance), token < .max else {
            return false
        }
        return clockPushes.push(&clock, to: token, by: member, at: moment)
    }

    /// Applies a request to the claim that this member has already, if it has one.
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
