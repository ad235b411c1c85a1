internal import Replication

/// Preparatory steps shared by claim, take and wait requests.
extension LockLayer {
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
        recordWorkingCopy(details.revision, of: article)
    }
}
