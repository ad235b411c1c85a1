internal import Replication

/// Gives a new claim its Lamport stamp and its term, which together order it among its rivals.
extension ClaimLayer {
    /// Returns the next claim of an article, with a new stamp and a term above every known or
    /// promised term.
    mutating func makeClaim(
        _ article: ArticleID, _ details: ClaimDetails, naming named: [StampID], since: WallTime
    ) -> Claim {
        let known = max(
            lockTable.contests[article]?.highestTerm ?? .zero,
            revisions.ledger.highestTerm(of: article))
        let promised = promises[article]?.keys.max() ?? .zero
        // The current voters may not know the promises of earlier voters.
        let handedOn = Term(clamping: facts.voters.current?.configuration.floor.value ?? 0)
        let past = pastToKeep(article)
        if past != nil { node.mark(.pastCertificateCarried) }
        let attempted = rounds.attempt(for: article)?.term ?? .zero
        let term = max(known, promised, attempted, forgottenTerm, handedOn).next
        var claim = Claim(
            article: article, id: stampClaim(), term: term,
            supersedes: Array(named.prefix(NewsroomLimits.supersedes)),
            certificate: past?.certificate, past: past?.claim, metadata: details.metadata,
            since: since, reason: details.reason,
            revision: lastRevision(of: article),
            isTakeover: details.isTakeover)
        claim.context = details.context
        tombstones.remove(article)
        return claim
    }

    /// Ticks the Lamport clock, and returns the id of a new claim. It skips the ids that a
    /// departure lists as ended, because a false list could name ids that do not exist yet.
    private mutating func stampClaim() -> StampID {
        var id = StampID(lamport: node.clock.tick(), member: member)
        while roster.ended[id] != nil, id.lamport < .max {
            id = StampID(lamport: node.clock.tick(), member: member)
        }
        return id
    }
}
