package import Replication

/// A departure revives nothing (I16). A member's claims fall when it is removed or leaves, so its
/// removal lists the claims that they had beaten.
///
/// Fred goes on holiday with a lock. Bo takes it over, and leaves. Bo's leave lists Fred's claim:
/// colleagues read it as released, and Fred's daemon releases it when he returns.
extension ClaimLayer {
    /// Returns what the removals of these members must list. Held claims come first.
    package func beaten(by leavers: [MemberID]) -> BeatenClaims {
        guard !leavers.isEmpty else { return [:] }
        var beaten: [MemberID: [Claim]] = [:]
        for article in Set(lockTable.contests.keys).union(log.dormantArticles).sorted() {
            let known = lockTable.contests[article]?.contenders ?? [:]
            let contenders = known.values + log.dormantClaims(of: article).map(judged)
            for leaver in contenders where leavers.contains(leaver.claim.member) {
                guard let counted = rules.counting(leaver) else { continue }
                let losers = contenders.filter {
                    $0 !== leaver && AdvisoryPolicy.deciding([counted, $0]) === counted
                }
                beaten[leaver.claim.member, default: []] += losers.map(\.claim).filter(couldRevive)
            }
        }
        return beaten.mapValues { claims in
            let newestFirst = claims.sorted { $0.id > $1.id }
            return (newestFirst.filter(\.isHeld) + newestFirst.filter { !$0.isHeld }).map(\.id)
        }
    }

    /// Returns whether a claim would be a lock, or tell the next holder something, if it decided.
    private func couldRevive(_ claim: Claim) -> Bool {
        claim.isHeld || claim != claim.withoutHandover && !hasExpired(claim)
    }

    /// Returns whether a departure has ended a claim.
    package func isEndedByDeparture(_ claim: Claim) -> Bool { roster.ended[claim.id] != nil }
}
