public import Replication

/// Selectors for the claims, lines and sessions. The daemon uses them, not the layers' tables.
extension NewsroomState {
    // MARK: Claims

    /// The known claims of every article that has any.
    public var contests: [ArticleID: Contest] { locking.claims.lockTable.contests }

    /// The claim that holds an article; nil if it is free.
    public func heldClaim(of article: ArticleID) -> Claim? {
        locking.claims.lockTable.lock(of: article)
    }

    /// A member's last claim of an article, whether or not it decides.
    public func claim(of article: ArticleID, by member: MemberID) -> Claim? {
        locking.claims.lockTable.claim(of: article, by: member)
    }

    /// The held or pending claims of other ids that probably mean the same article, sorted.
    public func claims(similarTo article: ArticleID) -> [Claim] {
        let others = locking.claims.lockTable.lookalikes[article].subtracting([article])
        return others.sorted().compactMap { heldClaim(of: $0) ?? contests[$0]?.pending.first }
    }

    // MARK: Lines

    /// This member's entry in an article's line; nil if she is not waiting.
    public func ownWait(for article: ArticleID) -> WaitEntry? {
        locking.waitQueue.waits[article]?.entry
    }

    /// Whether this member has an away note, and so stands behind the others in line.
    public var isAway: Bool { locking.away(of: member) != nil }

    // MARK: Sessions

    /// Whether a session is open, or has disconnected and still has claims or waits.
    public func hasSession(_ id: SessionID) -> Bool { locking.sessionTable.sessions[id] != nil }

    /// The articles that this member's sessions are viewing.
    public var viewedArticles: Set<ArticleID> {
        Set(locking.sessionTable.sessions.values.flatMap(\.viewing))
    }

    /// The owners of this member's claim; nil if it has no session and lasts until released.
    public func owners(of article: ArticleID) -> ClaimOwners? {
        locking.sessionTable.claimOwners[article]
    }

    /// The sessions that had a claim when it was lost.
    public func sessions(thatLost claim: StampID) -> [SessionID] {
        locking.sessionTable.sessions(thatLost: claim)
    }

    /// Whether this member has said that another member is her own device.
    public func vouches(for device: MemberID) -> Bool {
        locking.sessionTable.ownDevices.contains(device)
    }
}
