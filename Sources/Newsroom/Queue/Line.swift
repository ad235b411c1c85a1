public import Replication

/// Who waits for an article, and whom it is kept for while it is vacant.
extension NewsroomState {
    /// The line for an article, by stamp and then by member id. Whoever is gone for the grace time
    /// is passed over, and has its place again once it is back.
    public func line(of article: ArticleID) -> [Wish] {
        let holder = lockTable.lock(of: article)?.member
        return waitQueue.line(of: article) {
            $0.member != holder && roster.includes($0.member) && !isAbsent($0.member)
                && !isFulfilled($0)
        }
    }

    /// Whether a wish has had its claim: one of its member's with a later stamp. A claim that
    /// waits for acks has not fulfilled it yet.
    func isFulfilled(_ wish: Wish) -> Bool {
        lockTable.contests[wish.article]?.contenders[wish.member]
            .flatMap(policy.rules.counting).map { $0.claim.id.lamport > wish.lamport } ?? false
    }

    /// A member's place in the line for an article, from 1; nil when it is not in it.
    public func place(of member: MemberID, for article: ArticleID) -> Int? {
        line(of: article).firstIndex { $0.member == member }.map { $0 + 1 }
    }

    /// Whom a vacant article is kept for; nil when anybody may claim it.
    public func heir(of article: ArticleID) -> MemberID? {
        var vacancy = waitQueue.vacancies[article]
        if lockTable.vanished[article] != nil {
            // Its lock may come back, so no turn has begun. Nobody goes past the line meanwhile.
            let last = lockTable.contests[article]?.deciding?.claim
            vacancy = Vacancy(claim: last?.id, offer: last?.offer, since: moment)
        }
        guard let vacancy else { return nil }
        let offer = vacancy.offer.flatMap { stands($0, article) ? $0 : nil }
        return vacancy.heir(by: offer, then: line(of: article), at: moment)
    }

    /// Whether an offer still means somebody: a member, not gone, whose wish was not given up. Of
    /// a wish that has not come here yet nothing is known, and the offer's word counts.
    private func stands(_ offer: Offer, _ article: ArticleID) -> Bool {
        // Just after a restart, a member can be heard before its entries are synced.
        guard roster.includes(offer.member), !isAbsent(offer.member) || isHere(offer.member) else {
            return false
        }
        guard let stamp = offer.wish, let entry = replica.entry(offer.member, .wish(article)) else {
            return true
        }
        if waitQueue.lines[article]?[offer.member]?.lamport == stamp { return true }
        // A withdrawal is written after its wish.
        return entry.lamport <= stamp
    }

    /// Whether a member's wishes and offers count for nothing now. Those that were loaded from the
    /// disk may have been withdrawn long ago.
    func isAbsent(_ other: MemberID) -> Bool {
        guard other != member else { return false }
        return detector.lapsed.contains(other) || peerCache.lastKnown.contains(other)
            || detector.hearsNobody && isUnaccountedFor(other)
    }

    private func rivalHeir(of article: ArticleID, _ rules: LockRules) -> MemberID? {
        guard rules.keepsOffers, let heir = heir(of: article), heir != member else { return nil }
        return heir
    }

    /// What a claim of this article would meet. An editor goes on with what it holds elsewhere.
    func availability(
        of article: ArticleID, for details: ClaimDetails? = nil, offline: Bool, _ rules: LockRules
    ) -> Availability {
        guard let lock = lockTable.lock(of: article) else {
            if let heir = rivalHeir(of: article, rules) { return .kept(for: heir) }
            // A free article's last claim is named, so that its holder, should it not have heard of
            // the release yet, is not taken for a rival.
            return .free(naming: lockTable.contests[article]?.deciding.map { [$0.claim.id] } ?? [])
        }
        if lock.member == member { return .mine(lock) }
        let isDirect =
            offline && isOutOfReach(lock.member) || details.map { goesOn(from: lock, $0) } == true
        guard isDirect || isOrphaned(lock) else {
            return .held(lock, isOutOfReach(lock.member) ? .cutOff : .heldByOther)
        }
        if lock.isUnsaved, rules.protectsUnsaved { return .held(lock, .unsaved) }
        if !isDirect, let heir = rivalHeir(of: article, rules) { return .kept(for: heir) }
        return .free(naming: [lock.id])
    }
}

/// How an article is found by whoever wants it.
enum Availability {
    case free(naming: [StampID])
    case mine(Claim)
    case held(Claim, RefusalReason)
    /// Nobody has it at work, and it is somebody else's turn.
    case kept(for: MemberID)
}
