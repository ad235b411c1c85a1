internal import Replication

/// Carries claims across a change of voters.
extension ClaimLayer {
    /// The claims that bind the next voters: those that are certified, or may be because this voter
    /// promised them, and that their owners have not ended.
    package var openClaims: [OpenClaim] {
        var claims = Set(facts.voters.current?.configuration.open ?? [])
        for (article, terms) in promises.byArticle {  // order-free: builds a set
            claims.formUnion(terms.values.map { OpenClaim(article: article, claim: $0) })
        }
        for lock in lockTable.contests.values.compactMap(\.lock?.claim) {  // order-free: a set
            claims.insert(OpenClaim(article: lock.article, claim: lock.id))
        }
        let heard = log.syncedStamps
        return claims.filter { open in
            let contenders = lockTable.contests[open.article]?.contenders ?? [:]
            return roster.includes(open.claim.member)
                && !QuorumPolicy.isEnded(open.claim, contenders) { heard[$0] ?? .zero }
        }.sorted()
    }

    /// The configuration that the recovery key should set when a majority of the voters is lost:
    /// all permanent members. It is nil while a majority that can decide is present, or if the new
    /// voters would have no majority present either.
    public var votersToRecover: Configuration? {
        let here = peers.membersHere
        guard let current = facts.voters.current,
            !facts.voters.canDecide(here, clock: node.clock.now)
        else { return nil }
        var room = 2 * NewsroomLimits.openClaimBytes
        let open = openClaims.prefix { claim in
            room -= claim.size
            return room >= 0
        }
        let next = Configuration(
            previous: current.id, voters: roster.admitted, open: Array(open), floor: node.clock.now)
        return next.hasMajority(in: here) ? next : nil
    }

    /// Handles a change of voters. Certified claims stay certified. Pending claims are made again,
    /// above all earlier promises.
    package mutating func applyNewVoters(_ out: inout Outbox) {
        reindex(&out)
        for article in rounds.attempted {
            guard let mine = ownPending(article), !peers.isDuplicated(member) else { continue }
            node.mark(.claimRenewedForNewVoters)
            claimAgain(mine, naming: mine.supersedes, &out)
        }
        settle(out.touched, &out)
    }
}
