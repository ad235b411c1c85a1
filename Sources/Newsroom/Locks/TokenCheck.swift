public import Replication

/// Whether an article may be saved, by all that this node knows right now, and if not, why. Only
/// `current` permits it.
public enum Verdict: Hashable, Sendable {
    /// The token is the holder's, this node can vouch for it, and the text was made from the last
    /// revision, as far as is known.
    case current(LockView)
    /// It is the holder's, but the text was made from another revision than the last.
    case staleCopy(LockView, last: Revision)
    /// Somebody holds the article under another token; an older one of the same holder is no
    /// better, for a rival's may lie between the two.
    case stale(LockView)
    /// The token is of another claim, to which the other side of a partition gave the same number.
    case otherClaim(LockView)
    /// The token is the holder's, who is gone for the grace time: anyone may be claiming now.
    case orphaned(LockView)
    /// The token is of a claim that waits for the acks of a majority.
    case pending(PendingView)
    /// Nobody holds the article.
    case free
    /// This node cannot tell. The lock is the last known.
    case unverified(LockView?, Doubt)
}

/// Why a node cannot tell whether a lock is good.
public enum Doubt: Hashable, Sendable {
    /// It has not heard of the claim yet.
    case unheardClaim
    /// Two machines run with this holder's key.
    case cloned(MemberID)
    /// It is neither connected nor alone.
    case cutOff(CutOffReason)
    /// It is alone, and does not know whether the holder has left.
    case lastKnown
    /// It is alone, and colleagues may have taken its lock while it was away.
    case unconfirmed
    /// Its full disk keeps it from saying anything: the others may take it for gone.
    case mute
    /// Its clock is so far ahead that the others take in nothing that it says.
    case farAhead
    /// Its disk refuses its own claim, which a restart would forget.
    case unwritten
}

/// A token that was given without its claim belongs to more than one known claim.
public struct AmbiguousToken: Error, Hashable, Sendable {
    /// The claims that have the token, in order.
    public let claims: [StampID]
}

extension NewsroomState {
    /// Whether an article may be saved: a lock without this protects only those who ask politely.
    /// Kleppmann, "How to do distributed locking" (2016), calls it fencing.
    ///
    /// Which claim decides is a matter of term, stamp and member; the stamp alone, the token, may
    /// be of two claims, or of one that nobody here took in.
    ///
    /// - Parameters:
    ///   - shown: the claim that the saver has; nil for whatever this member holds.
    ///   - copy: the revision that the text was made from; nil where that is not known.
    public func check(
        _ article: ArticleID, _ shown: StampID?, revision copy: Text? = nil
    ) -> Verdict {
        let lock = lock(of: article)
        func isMeant(_ claim: Claim) -> Bool {
            shown.map { claim.id == $0 } ?? (claim.member == member)
        }
        if let lock, isMeant(lock.claim) {
            if let doubt = doubt(about: lock.claim) { return .unverified(lock, doubt) }
            if lock.condition == .orphaned { return .orphaned(lock) }
            let last = status(ofCopy: copy, of: article).missedRevision
            return last.map { .staleCopy(lock, last: $0) } ?? .current(lock)
        }
        if let waiting = pending(of: article).first(where: { isMeant($0.claim) }) {
            return .pending(waiting)
        }
        if let lock, shown?.lamport == lock.claim.id.lamport { return .otherClaim(lock) }
        if let shown, !hasHeard(of: shown, article) {
            return .unverified(lock, lock.flatMap { doubt(about: $0.claim) } ?? .unheardClaim)
        }
        return lock.map { .stale($0) } ?? .free
    }

    /// Whether an article may be saved under a token whose claim is not named.
    ///
    /// - Parameter copy: the revision that the text was made from; nil where that is not known.
    /// - Throws: ``AmbiguousToken`` if this node knows several claims of the article with this
    ///   token. Two sides of a partition can issue the same one.
    public func check(
        _ article: ArticleID, token: LamportStamp, revision copy: Text? = nil
    ) throws(AmbiguousToken) -> Verdict {
        let known = knownClaims(of: article)
        let matching = known.filter { $0.lamport == token }
        guard matching.count < 2 else { throw AmbiguousToken(claims: matching) }
        if let claim = matching.first { return check(article, claim, revision: copy) }
        let lock = lock(of: article)
        guard known.contains(where: { $0.lamport > token }) else {
            return .unverified(lock, lock.flatMap { doubt(about: $0.claim) } ?? .unheardClaim)
        }
        return lock.map { .stale($0) } ?? .free
    }

    /// Each member's newest claim of an article, and the claims that this node promised, in order.
    private func knownClaims(of article: ArticleID) -> [StampID] {
        // order-free: sorted below
        let newest = lockTable.contests[article]?.contenders.values.map(\.claim.id) ?? []
        // order-free: sorted below
        let promised = lockTable.promises[article].map { Array($0.values) } ?? []
        return Set(newest + promised).sorted()
    }

    /// Whether this node knows what became of a claim: it has its member's word from then or later.
    private func hasHeard(of claim: StampID, _ article: ArticleID) -> Bool {
        let newest = lockTable.claim(of: article, by: claim.member)?.id
        return newest.map { $0 >= claim } ?? false || heardUpTo(claim.member) >= claim.lamport
    }

    /// Why this node cannot tell whether a lock is still good; nil where it can.
    public func doubt(about lock: Claim) -> Doubt? {
        if isCloned(lock.member) { return .cloned(lock.member) }
        if let reason = connectivity.cutOffReason { return .cutOff(reason) }
        guard lock.member == member else { return isUnaccountedFor(lock.member) ? .lastKnown : nil }
        if isMute { return .mute }
        if isFarAhead { return .farAhead }
        if unconfirmedArticles.contains(lock.article) { return .unconfirmed }
        return gate.unsaved.contains(lock.id) ? .unwritten : nil
    }

    /// Whether this node is connected or alone.
    ///
    /// A node that nobody hears knows so within 7.4 s. The others orphan its locks only after
    /// `goneAfter` and `orphanGrace`.
    var canVouch: Bool { connectivity.cutOffReason == nil }

    /// Whether it can tell that its own locks are still its own, `unconfirmedArticles` aside.
    var isTrusted: Bool { canVouch && !isMute && !isFarAhead && !isCloned(member) }

    /// Whether a full disk keeps this node from saying anything: others went on to stamps above its
    /// ceiling, hear no beacon of it, and take it for gone.
    public var isMute: Bool { isDiskRefusing && !clock.isDurable }

    /// Tells when this member's own locks can be trusted no more, and when they can again.
    mutating func announceTrust(_ out: inout Outbox) {
        let trust = LastAnnounced.Trust(isTrusted: isTrusted, exceptions: unconfirmedArticles)
        guard let before = lastAnnounced.note(trust) else { return }
        for article in lockTable.contests.keys.sorted() {
            guard let claim = lockTable.lock(of: article), claim.member == member,
                !gate.unsaved.contains(claim.id)
            else { continue }
            // Waiting will not verify this one, so its editor needs other advice than before.
            let needsClaim =
                trust.exceptions.contains(article) && !before.exceptions.contains(article)
            guard needsClaim || trust.covers(article) != before.covers(article) else { continue }
            out.add(.notify(trust.covers(article) ? .verified(claim) : .unverified(claim)))
        }
    }
}
