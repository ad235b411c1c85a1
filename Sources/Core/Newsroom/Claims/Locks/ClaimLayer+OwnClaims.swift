internal import Replication

/// Creates, renews and releases this member's claims. A "tenure" is one uninterrupted hold on an
/// article: a first claim, any renewals of it, and its release.
extension ClaimLayer {
    /// Returns the claim with which this member begins to hold an article. The desk and title
    /// describe the article, so they are copied from the last claim unless the request has new
    /// ones.
    package mutating func makeFirstClaim(
        _ article: ArticleID, _ details: ClaimDetails, naming named: [StampID]
    ) -> Claim {
        let last = lastClaim(of: article)
        var all = details
        all.metadata.desk = details.desk ?? last?.desk
        all.metadata.title = details.title ?? last?.title
        // Replacing another member's lock that is not orphaned is a take-over, even if the request
        // did not say so. This happens when a user continues on another device, or claims offline.
        let displacesHolder = last.map { $0.isHeld && $0.member != member && !isOrphaned($0) }
        all.isTakeover = details.isTakeover || displacesHolder == true
        let names = rules.supersededClaims(self, article, named)
        var claim = makeClaim(article, all, naming: names, since: now.wall)
        claim.handover = last?.nextHandover(to: member).flatMap { unexpired($0, of: article) }
        if !needsMajority {
            if peers.isCutOff { claim.wasCutOff = true }
            let passed = heldRivals(of: article).prefix(NewsroomLimits.passedRivals).map(\.id)
            claim.tenure = Claim.Tenure(term: claim.term, lamport: claim.id.lamport, passed: passed)
        }
        if details.takesBack, all.isTakeover { claim.takesBack = true }
        // A reservation belongs to the person, so it is kept when the lock moves to another of that
        // person's linked machines.
        let continues = last.map { $0.isReserved && isSameEditor(member, $0.member) } ?? false
        if details.reserves || continues && details.agent == nil { claim.isReserved = true }
        return claim
    }

    /// Publishes the claim with which this member begins to hold an article, and answers the
    /// request.
    ///
    /// - Parameters:
    ///   - details: the request for the claim.
    ///   - owners: a record that is stored with the claim, and says who on this machine wants it.
    package mutating func beginTenure(
        _ claim: Claim, for details: ClaimDetails, owners: Record?, _ out: inout Outbox
    ) {
        let article = claim.article
        endNotices(about: article, isUndo: details.takesBack, &out)
        let entry = write(claim, stamp: claim.id.lamport, &out)
        verification.beginTenure(of: article, at: moment)
        revisions.reduce(.tenureChanged(article))
        overlaps.end(article)
        recordWorkingCopy(details.revision, of: article)
        answerNewClaim(claim, &out)
        commitClaim(claim, entry, owners: owners, &out)
    }

    /// Applies a request to this member's existing claim of the article, if it holds one.
    package mutating func renewOwnClaim(
        of article: ArticleID, _ details: ClaimDetails, _ out: inout Outbox
    ) {
        guard let mine = lockTable.claim(of: article, by: member), mine.isHeld else { return }
        // After an absence, a node that is alone may be unable to tell whether a colleague took its
        // lock. The lock is then "unverified", and permits no saves. Only a deliberate claim by a
        // person confirms such a lock. Programs repeat their claims automatically whenever they
        // reconnect, which confirms nothing.
        let isExplicit =
            details.agent == nil && (details.session == nil || details.isExplicit)
        if isExplicit { verification.confirm(article) }
        if let token = details.above, mine.id.lamport <= token {
            claimAgain(mine, naming: [mine.id], &out)
        }
        recordWorkingCopy(details.revision, of: article)
    }

    /// Answers the request for a new claim. Under `advisory`, the answer is that the lock is held.
    /// Under `quorum`, it is that the claim is pending. A member that is the only voter needs
    /// nobody else, so it delays the answer until its own acknowledgement is on disk.
    private mutating func answerNewClaim(_ claim: Claim, _ out: inout Outbox) {
        if !needsMajority {
            out.answer(.held(claim))
        } else if facts.voters.current?.configuration.voters != [member] {
            out.answer(.pending(claim))
        } else if let request = out.request {
            rounds.hold(request, for: claim.article)
        }
    }

    /// Publishes and stores this member's new claim.
    ///
    /// A member also acknowledges its own claim, by the same rules as a colleague's. If those rules
    /// allow it, this method stores a promise: a record that this member supports this claim, and
    /// no other, in its term. The acknowledgement itself is signed after the disk write
    /// (`countOwnAck`), so that only the claim's own signature delays the broadcast.
    ///
    /// - Parameter owners: the record of who on this machine wants the lock. It is nil for a
    ///   renewal, because the record that was stored with the first claim still applies.
    private mutating func commitClaim(
        _ claim: Claim, _ entry: NewsroomEntry, owners: Record? = nil, _ out: inout Outbox
    ) {
        updateContest(of: claim)
        log.publish(
            [entry],
            recording: [.ownClaim(claim, written: now.wall)] + [owners].compactMap(\.self), &out)
        if case .acknowledge = rules.judge(
            self, claim, facts.voters.votingConfiguration(of: member))
        {
            promise(claim, &out)
        }
    }

    /// Republishes this member's modified claim under the same id, so that its token is unchanged.
    package mutating func amend(_ mine: Claim, _ out: inout Outbox) {
        let entry = write(mine, &out)
        log.publish([entry], recording: [.ownClaim(mine, written: now.wall)], &out)
    }

    /// Republishes modified claims without storing them, so that a restart discards the changes.
    package mutating func amendForThisRun(_ claims: [Claim], _ out: inout Outbox) {
        log.publish(claims.map { write($0, &out) }, &out)
    }

    /// Replaces this member's claim with one at a higher term and with a new stamp.
    mutating func claimAgain(_ mine: Claim, naming named: [StampID], _ out: inout Outbox) {
        var again = makeClaim(
            mine.article, ClaimDetails(of: mine), naming: named, since: mine.since)
        // A claim carries the article's last saved revision. If this member made that save, keep it
        // in the new claim. The save may have overwritten a rival's, and the rival may have no
        // other way to learn that.
        //
        // This is not done if the article is a file in a watched folder. The rival's folder watcher
        // sees the overwrite itself, and also knows whether it has been undone since.
        if mine.carriesOwnSave, mine.revision?.isFileHash == false {
            again.revision = mine.revision
        }
        again.changes = mine.changes
        again.yielded = mine.yielded
        again.handover = mine.handover
        again.takesBack = mine.takesBack
        again.clockCorrection = mine.clockCorrection
        again.wasCutOff = mine.wasCutOff
        again.isByHand = mine.isByHand
        again.isReserved = mine.isReserved
        if !needsMajority { again.tenure = mine.origin }
        let entry = write(again, stamp: again.id.lamport, &out)
        commitClaim(again, entry, &out)
    }

    /// Releases a claim that this member has lost, and notifies the editor.
    package mutating func lose(
        _ mine: Claim, to winner: Claim?, _ reason: LossReason, leavingTo recipient: Offer? = nil,
        _ out: inout Outbox
    ) {
        let isContinued = winner.map { isSameEditor(member, $0.member) } ?? false
        let reason = isContinued ? .continued : reason
        var lost = mine
        lost.loss = Claim.Loss(reason: reason, at: now.wall, winnerSince: winner?.since)
        let released = withdraw(lost, leavingTo: recipient, &out)
        // Send the winning claim with the release. Otherwise a waiting member who hears the winner
        // only through this node would see just the release, and think that the article is free.
        let winning = winner.flatMap { log.replica.entry($0.member, .claim(mine.article)) }
        log.publish(
            [winning, released.entry].compactMap(\.self),
            recording: [.ownClaim(released.claim, written: now.wall)], &out)
        reportLoss(of: mine, to: winner, reason, &out)
    }

    /// Ends this member's hold on an article, and appends the release to its log. The caller must
    /// publish the returned entry.
    package mutating func withdraw(
        _ mine: Claim, leavingTo recipient: Offer? = nil, _ out: inout Outbox
    ) -> (claim: Claim, entry: NewsroomEntry) {
        var released = mine.released(at: now.wall)
        released.offer = recipient
        tombstones.add(mine.article, at: moment)
        endTenure(of: mine.article)
        return (released, write(released, &out))
    }

    package mutating func endTenure(of article: ArticleID) {
        verification.endTenure(of: article)
        rivalries.end(article)
        revisions.reduce(.tenureChanged(article))
        overlaps.end(article)
        events.append(.tenureEnded(article))
    }
}
