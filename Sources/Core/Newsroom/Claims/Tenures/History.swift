public import Replication

/// Derives from a journal who held which article. It is a pure function of the signed entries, so
/// nodes with the same entries and members derive the same history, except for the times at which
/// they learned of them.
public enum History {
    /// Returns all tenures in order of their start, newest last.
    ///
    /// Stamps give the happened-before order (Lamport 1978). A release with a lower stamp than the
    /// next claim is an ordinary release, and one with a higher stamp is a withdrawal. Under the
    /// policy `quorum`, claims that were never certified are ignored. `entries` must be in the
    /// order in which this node learned of them.
    ///
    /// - Parameters:
    ///   - start: No tenure begins below this stamp. Earlier claims count only as rivals.
    ///   - drop: Returns how a claim without a release has ended; nil if it may still be held.
    public static func tenures(
        of entries: [JournalEntry], under rules: LockRules, from start: LamportStamp = .zero,
        drop: (Claim) -> PastTenure.Drop? = { _ in nil }
    ) -> [PastTenure] {
        var articles: [ArticleID: [StampID: JournaledClaim]] = [:]
        for (place, entry) in entries.enumerated() {
            let claim = entry.claim
            let fresh = JournaledClaim(entry, place: place)
            articles[claim.article, default: [:]][claim.id, default: fresh].add(entry)
        }
        var tenures: [PastTenure] = []
        for claims in articles.values {  // order-free: sorted
            let sorted = claims.values.sorted { $0.claim.id < $1.claim.id }
            tenures += ArticleHistory(claims: sorted, rules: rules).tenures(from: start, drop)
        }
        return tenures.sorted {
            if $0.since != $1.since { return $0.since < $1.since }
            if $0.first != $1.first { return $0.first < $1.first }
            return $0.claim.article < $1.claim.article
        }
    }
}

/// All of the journal's entries for one claim.
struct JournaledClaim {
    /// The claim as originally made, without later updates other than those of its clock.
    private(set) var claim: Claim
    private(set) var isCertified = false
    /// The change that released it.
    private(set) var release: JournalEntry?
    /// The member that the release gave the article to. It is kept even if the release was
    /// rewritten without a recipient because nobody took the article.
    private(set) var recipient: MemberID?
    private(set) var changes: [JournalEntry] = []
    let learned: WallTime
    /// The journal index of the claim's first entry.
    let place: Int
    /// Whether the claim was held when this node first learned of it.
    let wasSeenHeld: Bool

    init(_ entry: JournalEntry, place: Int) {
        var claim = entry.claim
        claim.status = .held
        claim.certificate = nil
        claim.past = nil
        claim.offer = nil
        claim.loss = nil
        claim.releasedAt = nil
        claim.context = nil
        self.claim = claim
        learned = entry.learned
        self.place = place
        wasSeenHeld = entry.claim.isHeld
    }

    mutating func add(_ entry: JournalEntry) {
        changes.append(entry)
        claim.clockCorrection = entry.claim.clockCorrection ?? claim.clockCorrection
        isCertified = isCertified || entry.isCertified
        if !entry.claim.isHeld { release = release ?? entry }
        recipient = entry.claim.offer?.member ?? recipient
    }

    var contender: Contender { Contender(claim: claim, isEstablished: isCertified) }

    /// Whether the release says nothing of its cause, like some old ones in the journal.
    var hasBareRelease: Bool {
        guard let released = release?.claim else { return false }
        return released.loss == nil && released.releasedAt == nil
    }

    /// The end of a claim that its daemon released after an absence beyond the horizon.
    var expiry: PastTenure.Drop? {
        guard let release, let loss = release.claim.loss, loss.reason == .expired else {
            return nil
        }
        let due = loss.at.deadline(after: NewsroomLimits.horizon)
        return PastTenure.Drop(.expired, at: min(due, release.learned))
    }

    /// Returns whether this claim was made when another one had already been dropped.
    func follows(_ drop: PastTenure.Drop) -> Bool {
        if let removal = drop.removal { return claim.id.lamport > removal }
        return min(claim.began, learned) > drop.at
    }
}
