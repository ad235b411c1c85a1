package import Replication

/// The claims that this member has promised, under either policy.
///
/// Invariant: each term of an article has one promised claim, and the count of a claimant is the
/// number of her promised claims. ``forgotten`` never falls.
package struct Promises: Hashable, Sendable {
    private var terms: [ArticleID: [Term: StampID]]
    private var counts: [MemberID: Int] = [:]
    /// The highest stamp or term of any claim that this member has forgotten.
    package private(set) var forgotten: LamportStamp

    init(_ terms: [ArticleID: [Term: StampID]] = [:], forgotten: LamportStamp = .zero) {
        self.terms = terms
        self.forgotten = forgotten
        // order-free: counts
        for claim in terms.values.flatMap(\.values) { counts[claim.member, default: 0] += 1 }
    }

    var isValid: Bool { counts.filter { $0.value != 0 } == Promises(terms).counts }

    package var byArticle: [ArticleID: [Term: StampID]] { terms }

    package subscript(article: ArticleID) -> [Term: StampID]? { terms[article] }

    /// Returns whether the quota allows another promise to a member.
    func hasRoom(forPromiseTo member: MemberID) -> Bool {
        counts[member] ?? 0 < NewsroomLimits.promisesPerClaimant
    }

    /// Records a promise. Over the limit the oldest is dropped, but never a claimant's newest.
    /// Dropping an older one is safe, because the claimant ended that claim by making the newer
    /// one.
    mutating func add(_ claim: Claim) {
        var promised = terms[claim.article] ?? [:]
        precondition(
            promised[claim.term] ?? claim.id == claim.id, "another claim of this term is promised")
        if promised.updateValue(claim.id, forKey: claim.term) == nil {
            counts[claim.member, default: 0] += 1
        }
        if promised.count > NewsroomLimits.promisedTerms {
            let replaced = promised.filter { term, id in
                promised.contains { $0.key > term && $0.value.member == id.member }
            }
            if let oldest = replaced.keys.min(), let gone = promised.removeValue(forKey: oldest) {
                counts[gone.member, default: 0] -= 1
            }
        }
        terms[claim.article] = promised
    }

    /// Removes the promise of one term, if there is one, and returns the records for the disk.
    mutating func revoke(_ term: Term, of article: ArticleID) -> [Record] {
        guard let revoked = terms[article]?.removeValue(forKey: term) else { return [] }
        counts[revoked.member, default: 0] -= 1
        // Storage can only delete all promises of an article, so the others are written again.
        let kept = (terms[article] ?? [:]).sorted { $0.key < $1.key }
        return [.forgetPromises(article)] + kept.map { .promise(article, $0.key, $0.value) }
    }

    /// Returns whether a promise for this term may have been forgotten. That happens when an
    /// article's promises are collected with its claims, in which case they were below all later
    /// promises. It also happens over the limit, when terms restart after all members have dropped
    /// their claims at the horizon.
    func mayHavePromised(_ term: Term, of article: ArticleID) -> Bool {
        let promised = terms[article] ?? [:]
        let isBelowAll = promised.keys.allSatisfy { term < $0 }
        if term.number <= forgotten.value, isBelowAll { return true }
        guard promised.count >= NewsroomLimits.promisedTerms, promised[term] == nil else {
            return false
        }
        return promised.keys.contains { $0 > term }
    }

    /// Deletes the ended promises of articles without claims, and returns the records to persist.
    mutating func forget(outside table: LockTable, where isEnded: (StampID) -> Bool) -> [Record] {
        let articles = terms.filter { article, promised in
            table.contests[article] == nil && promised.values.allSatisfy(isEnded)
        }.map(\.key).sorted()
        for article in articles {
            for (term, claim) in terms.removeValue(forKey: article) ?? [:] {
                raiseForgottenStamp(claim, term)
                counts[claim.member, default: 0] -= 1
            }
        }
        return articles.isEmpty
            ? [] : [.forgotten(forgotten)] + articles.map { .forgetPromises($0) }
    }

    mutating func raiseForgottenStamp(_ claim: StampID, _ term: Term) {
        forgotten = max(forgotten, claim.lamport, LamportStamp(clamping: term.number))
    }
}

extension ClaimLayer {
    mutating func promise(_ claim: Claim, _ out: inout Outbox) {
        promises.add(claim)
        out.write([.promise(claim.article, claim.term, claim.id)])
    }
}
