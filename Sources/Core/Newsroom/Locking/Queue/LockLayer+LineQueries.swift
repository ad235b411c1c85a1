public import Replication

/// Queries for an article's wait line, and for the member who gets a vacant article next.
extension LockLayer {
    /// Returns an article's line, sorted by stamp and member id. A member that has been gone for
    /// the grace period is skipped, and regains its place when it returns.
    ///
    /// An editor with an away note stands behind the others until the note ends. Activity does not
    /// count, because all machines must find the same order.
    public func line(of article: ArticleID) -> [WaitEntry] {
        let holder = claims.lockTable.lock(of: article)?.member
        let line = waitQueue.line(of: article) {
            $0.member != holder && roster.includes($0.member) && !isAbsent($0.member)
                && !isFulfilled($0)
        }
        guard line.count > 1 else { return line }
        func isAway(_ entry: WaitEntry) -> Bool {
            entry.agent == nil && away(of: entry.member) != nil
        }
        return line.filter { !isAway($0) } + line.filter(isAway)
    }

    /// Returns whether a wait request's member has since claimed the article, with a later stamp. A
    /// pending claim does not fulfil a request.
    func isFulfilled(_ waitRequest: WaitEntry) -> Bool {
        claims.lockTable.contests[waitRequest.article]?.contenders[waitRequest.member]
            .flatMap(policy.rules.counting).map { $0.claim.id.lamport > waitRequest.lamport }
            ?? false
    }

    /// Returns a member's place in an article's line, counting from 1; nil if it is not in line.
    public func place(of member: MemberID, for article: ArticleID) -> Int? {
        line(of: article).firstIndex { $0.member == member }.map { $0 + 1 }
    }

    /// Returns the member who gets a vacant article next; nil if anyone may claim it.
    public func recipient(of article: ArticleID) -> MemberID? {
        var vacancy = waitQueue.vacancies[article]
        if claims.lockTable.vanished[article] != nil {
            // The lock may reappear, so no turn has begun. Meanwhile nobody may bypass the line.
            let last = claims.lockTable.contests[article]?.deciding?.claim
            vacancy = Vacancy(claim: last?.id, offer: last?.offer, since: moment)
        }
        guard var vacancy else { return nil }
        if let earliest = earliestTurn(for: article) {
            vacancy.since = max(vacancy.since, earliest)
        }
        let offer = vacancy.offer.flatMap { isOfferValid($0, article) ? $0 : nil }
        return vacancy.recipient(by: offer, then: line(of: article), at: moment)
    }

    /// Returns whether an offer is still valid: its recipient is a member, is not gone, and has not
    /// withdrawn its wait request. If that request has not arrived yet, the offer is trusted.
    private func isOfferValid(_ offer: Offer, _ article: ArticleID) -> Bool {
        // Just after a restart, a member can be heard before its entries are synced.
        guard roster.includes(offer.member),
            !isAbsent(offer.member) || peers.detector.isHere(offer.member)
        else {
            return false
        }
        guard let stamp = offer.waitID,
            let entry = log.replica.entry(offer.member, .wish(article))
        else {
            return true
        }
        if waitQueue.lines[article]?[offer.member]?.lamport == stamp { return true }
        // A withdrawal has a later stamp than its wait request.
        return entry.lamport <= stamp
    }

    /// Returns whether a member's wait requests, and offers to it, are currently ignored. Those
    /// loaded from the disk cache may have been withdrawn long ago.
    func isAbsent(_ other: MemberID) -> Bool {
        guard other != member else { return false }
        return peers.detector.lapsed.contains(other) || log.isLastKnown(other)
            || peers.detector.hearsNobody && peers.isUnaccountedFor(other)
    }

    /// Returns the member who gets a vacant article next, unless it is this member.
    func rivalRecipient(of article: ArticleID) -> MemberID? {
        guard let recipient = recipient(of: article), recipient != member else { return nil }
        return recipient
    }
}
