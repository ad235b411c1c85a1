internal import Replication

/// Decides how long this member's locks last. A lock ends when the user closes the article in the
/// last program that has it open, unless the user has claimed it by hand or reserved it.
extension LockLayer {
    /// Returns how long one of this member's claims lasts.
    public func lifetime(of mine: Claim) -> Lifetime { owners(of: mine).lifetime }

    /// Returns the owners of one of this member's claims, with the lifetime that applies now.
    func owners(of mine: Claim) -> ClaimOwners {
        var owners = sessionTable.claimOwners[mine.article] ?? ClaimOwners()
        // An agent opens nothing, and a guest opens a file in a program that Byline cannot see.
        let isNeverOpened =
            owners.lifetime == .untilOpened
            && (isAgentClaim(mine) || roster.isSeat(member) && claims.isFile(mine.article))
        if mine.isReserved || isNeverOpened { owners.lifetime = .untilReleased }
        return owners
    }

    /// Sets the owners of a new claim. Returns their record, unless they are the default.
    mutating func beginLifetime(of claim: Claim, for details: ClaimDetails) -> Record? {
        let article = claim.article
        let wasByHand = lostClaimsByHand.remove(article) != nil
        var lifetime = details.session == nil ? details.lifetime : .whileOpen
        if wasByHand, details.takesBack, details.agent == nil { lifetime = .untilReleased }
        _ = sessionTable.disown(article)
        sessionTable.setOwners(
            ClaimOwners(lifetime, sessions: details.session.map { [$0] } ?? []), of: article)
        sessionTable.setOwners(owners(of: claim), of: article)
        return sessionTable.claimOwners[article].map { .claimOwners(article, $0.stored) }
    }

    /// Applies another request to this member's claim. If it has a session, editing moves there,
    /// and the previous session is notified.
    mutating func open(_ article: ArticleID, for details: ClaimDetails, _ out: inout Outbox) {
        if details.lifetime == .whileOpen { endArrivalNotice(about: article, &out) }
        if details.lifetime == .untilReleased, details.agent == nil { passToUser(article, &out) }
        if details.reserves { reserve(article, &out) }
        guard let mine = claims.lockTable.claim(of: article, by: member) else { return }
        var owners = owners(of: mine)
        let last = owners.sessions.last
        owners.add(details)
        guard owners != sessionTable.claimOwners[article] ?? ClaimOwners() else { return }
        setOwners(owners, of: article, &out)
        // The new session has not reported on its text yet.
        if var mine = claims.lockTable.claim(of: article, by: member), mine.changes != nil,
            track(&mine, { _ in })
        {
            mutableClaims.amend(mine, &out)
        }
        if let last, last != owners.sessions.last {
            out.add(.notify(.moved(article, of: last, to: .elsewhere)))
        }
    }

    /// Closes an article in a session. Releases the claim and returns true if nothing else keeps
    /// it. Otherwise the article returns to the previous session, which is notified.
    mutating func close(_ article: ArticleID, in id: SessionID, _ out: inout Outbox) -> Bool {
        guard var owners = sessionTable.claimOwners[article], owners.sessions.contains(id)
        else { return false }
        let wasNewest = id == owners.sessions.last
        owners.remove(id)
        if owners.isOver, owners.wasUntilOpened, hasScriptChanges(article) {
            owners = ClaimOwners(.untilOpened)
        }
        if owners.isOver {
            _ = sessionTable.disown(article)
        } else {
            setOwners(owners, of: article, &out)
        }
        if var mine = claims.lockTable.claim(of: article, by: member), mine.isHeld {
            let hasChanged = track(&mine) { $0.close(id, isLast: owners.isOver) }
            if owners.isOver {
                releaseOwnClaim(mine, &out)
            } else if hasChanged {
                mutableClaims.amend(mine, &out)
            }
        }
        if sessionTable.sessions[id]?.agent != nil, isOpenOnlyForUser(article) {
            passToUser(article, &out)
        }
        if wasNewest, let recipient = owners.sessions.last {
            out.add(.notify(.moved(article, of: recipient, to: .here)))
        }
        return owners.isOver
    }

    /// Stores the new owners of a claim that this member keeps.
    mutating func setOwners(_ owners: ClaimOwners, of article: ArticleID, _ out: inout Outbox) {
        sessionTable.setOwners(owners, of: article)
        out.write([.claimOwners(article, owners.stored)])
        out.touched.insert(article)
        flagClaimsByHand([article], &out)
    }

    /// The disk does not record how an open lock began. One that came from a colleague is assumed
    /// to have lasted until opened, so that a restart leaves no script's changes unprotected.
    mutating func resumeLifetimes(of kept: [Claim]) {
        for mine in kept where mine.isTakeover || gift(before: mine) != nil {
            guard var owners = sessionTable.claimOwners[mine.article], !isAgentClaim(mine),
                owners.lifetime == .whileOpen
            else { continue }
            owners.wasUntilOpened = true
            sessionTable.setOwners(owners, of: mine.article)
        }
    }

    /// Whether a script has reported unsaved changes. A guest's daemon only assumes such changes.
    private func hasScriptChanges(_ article: ArticleID) -> Bool {
        !roster.isSeat(member) && handovers.trackers[article]?.hasUnsavedChanges(in: nil) == true
    }

    // MARK: Taking a lock back

    /// Returns a take-back's details with the reservation and the note of the lost claim.
    func restoringLostClaim(of article: ArticleID, in details: ClaimDetails) -> ClaimDetails {
        guard details.takesBack, let lost = claims.lockTable.claim(of: article, by: member),
            lost.agent == details.agent
        else { return details }
        var details = details
        details.reserves = lost.wasReserved
        details.metadata.note = details.note ?? lost.note
        return details
    }

    /// Remembers whether a lost claim was made by hand. A restart forgets that.
    mutating func rememberLifetime(ofLost claim: Claim) {
        lostClaimsByHand.remove(claim.article)
        guard !isAgentClaim(claim), lifetime(of: claim) == .untilReleased else { return }
        lostClaimsByHand.insert(claim.article)
    }

    mutating func forgetLostLifetimes() {
        guard !lostClaimsByHand.isEmpty else { return }
        lostClaimsByHand = lostClaimsByHand.filter { undoDeadline(of: $0) != nil }
    }
}
