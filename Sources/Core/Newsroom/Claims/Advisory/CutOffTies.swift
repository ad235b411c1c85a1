internal import Replication

/// The held tenures that still counted as made while cut off when they met a rival that did too.
/// They lose that mark afterwards, although it decided nothing.
struct CutOffTies: Hashable, Sendable {
    private var firstClaims: [ArticleID: Set<StampID>] = [:]

    func contains(tenureOf claim: Claim) -> Bool {
        firstClaims[claim.article, default: []].contains(claim.firstID)
    }

    mutating func insert(tenureOf claim: Claim) {
        firstClaims[claim.article, default: []].insert(claim.firstID)
    }

    mutating func remove(tenureOf claim: Claim) {
        guard var remaining = firstClaims[claim.article] else { return }
        remaining.remove(claim.firstID)
        firstClaims[claim.article] = remaining.isEmpty ? nil : remaining
    }
}
