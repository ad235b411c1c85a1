internal import Replication

/// Keeps `Claim.isByHand` true to this member's claims.
///
/// Ada claims a file by hand, and types in a program that Byline cannot see. If her Wi-Fi or her
/// power fails, only a take-over moves the lock. A shutdown removes the flag, so a claim that she
/// forgets over the weekend is free.
///
/// A reserved lock always has the flag, so that a daemon that knows no reservations respects it.
extension LockLayer {
    /// Returns the flag that one of this member's claims should have.
    func handFlag(for mine: Claim) -> Bool {
        if mine.isReserved { return true }
        guard !node.isStopping, isByHand(mine), let knownFolders else { return false }
        return knownFolders.contains(where: mine.article.isInside)
    }

    /// Updates the flags after the newsroom's folders have changed.
    package mutating func followFolders(_ out: inout Outbox) {
        guard exchange(&mayFoldersHaveChanged, with: false) else { return }
        let all = Set(roster.orderedIDs.flatMap(folders))
        guard exchange(&knownFolders, with: all) != all else { return }
        flagClaimsByHand(claims.heldArticles.sorted(), &out)
        // A reserved lock becomes an orphan only if it is a file.
        for (article, contest) in claims.lockTable.contests  // order-free: the result is a set
        where contest.lock?.claim.isReserved == true {
            out.touched.insert(article)
        }
    }

    /// Republishes the claims whose flags are wrong. The next run decides again.
    package mutating func flagClaimsByHand(_ articles: [ArticleID], _ out: inout Outbox) {
        guard !membership.isOutsider, !peers.duplicateWatch.isSilent else { return }
        let changed = articles.compactMap { article -> Claim? in
            guard var mine = claims.lockTable.claim(of: article, by: member), mine.isHeld else {
                return nil
            }
            let flag = handFlag(for: mine)
            return exchange(&mine.isByHand, with: flag) == flag ? nil : mine
        }
        if !changed.isEmpty { mutableClaims.amendForThisRun(changed, &out) }
    }

    /// Reserves a claim that this member has already.
    mutating func reserve(_ article: ArticleID, _ out: inout Outbox) {
        guard var mine = claims.lockTable.claim(of: article, by: member), mine.isHeld,
            !mine.isReserved
        else { return }
        mine.isReserved = true
        mine.isByHand = true
        dropAssumedGuestChanges(in: &mine)
        mutableClaims.amend(mine, &out)
    }

    /// Returns whether one of this member's claims is a person's, and does not end with a session.
    func isByHand(_ mine: Claim) -> Bool {
        !isAgentClaim(mine) && lifetime(of: mine) != .whileOpen
    }
}
