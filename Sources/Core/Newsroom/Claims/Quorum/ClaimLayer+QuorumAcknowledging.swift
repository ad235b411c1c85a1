internal import Replication

/// Promises, acks and refusals under the `quorum` policy.
extension ClaimLayer {
    /// Votes on an article's pending claims. Promises each acceptable claim. If a claim is
    /// requesting acks, repeats the ack of an existing promise or sends a refusal.
    ///
    /// Every change to the article re-evaluates all its pending claims, because a conflict may have
    /// ended.
    mutating func judgePending(_ article: ArticleID, _ out: inout Outbox) {
        // Non-voters, and voters that are sealing their promises, do not vote.
        guard let configuration = facts.voters.votingConfiguration(of: member) else { return }
        for claim in lockTable.contests[article]?.pending ?? [] {
            let isAsking = out.asking.contains(claim.id)
            if promises[article]?[claim.term] == claim.id {
                // A promise is permanent, so a late ack is equivalent to one delayed by the
                // network.
                if isAsking && isPromiseWritten(claim, out) { giveAck(claim, &out) }
                continue
            }
            switch rules.judge(self, claim, configuration) {
            case .acknowledge:
                guard claim.member == member || promises.hasRoom(forPromiseTo: claim.member)
                else {
                    log.refuse(.promises, of: claim.member)
                    continue
                }
                promise(claim, &out)
                giveAck(claim, &out)
            case .refuse(let conflicts):
                if isAsking && claim.member != member { refuse(claim, conflicts, &out) }
            }
        }
    }

    func judge(_ claim: Claim, under configuration: Configuration?) -> AckDecision {
        guard let configuration else {
            return .refuse(VoteConflicts(claims: [], isOutranked: false))
        }
        return QuorumPolicy.judge(
            claim, under: configuration, promises: promises[claim.article] ?? [:],
            forgotten: promises.forgotten,
            contenders: lockTable.contests[claim.article]?.contenders ?? [:],
            heardUpTo: log.syncedStamp, isHere: peers.detector.isHere)
    }

    /// Returns whether this member's promise to a claim is valid as an ack now. The promise may
    /// date from an earlier configuration, or from before this member knew the open claims that
    /// bind the current one.
    func isPromiseValidAck(_ claim: Claim) -> Bool {
        guard let configuration = facts.voters.votingConfiguration(of: member),
            configuration.isAboveFloor(claim)
        else {
            return false
        }
        let contenders = lockTable.contests[claim.article]?.contenders ?? [:]
        return configuration.open(for: claim.article).allSatisfy { open in
            open.member == claim.member || claim.supersedes.contains(open)
                || QuorumPolicy.isEnded(open, contenders, log.syncedStamp)
        }
    }

    /// Produces the ack for a promise. The ack of this member's own claim counts only once the
    /// promise is durable, as the promises loaded at startup are.
    private mutating func giveAck(_ claim: Claim, _ out: inout Outbox) {
        guard roster.includes(member), isPromiseValidAck(claim) else { return }
        if claim.member != member {
            out.acks.append(facts.makeAck(claim, out.signing))
        } else if isPromiseWritten(claim, out) {
            count(facts.makeAck(claim, out.signing), &out)
        }
    }

    private func isPromiseWritten(_ claim: Claim, _ out: Outbox) -> Bool {
        log.gate.areOwnClaimsDurable
            && !out.records.contains(.promise(claim.article, claim.term, claim.id))
    }

    private mutating func refuse(_ claim: Claim, _ conflicts: VoteConflicts, _ out: inout Outbox) {
        let contenders = lockTable.contests[claim.article]?.contenders ?? [:]
        // Certified claims first, then competing claims by descending term.
        let newest = contenders.values.filter { $0.claim.member != claim.member }.sorted {
            $0.isEstablished != $1.isEstablished
                ? $0.isEstablished : QuorumPolicy.takesPrecedence($0.claim, $1.claim)
        }
        let entries = newest.prefix(NewsroomLimits.refusalEntries).compactMap {
            log.replica.entry($0.claim.member, .claim(claim.article))
        }
        let refusal = AckRefusal(
            member: member, article: claim.article, claim: claim.id,
            conflicts: VoteConflicts(
                claims: Array(conflicts.claims.suffix(NewsroomLimits.voteConflicts)),
                isOutranked: conflicts.isOutranked),
            term: promises[claim.article]?.keys.max()
                ?? Term(clamping: promises.forgotten.value),
            lamport: node.clock.now,
            entries: entries)
        // Without a direct link, send by multicast and over all links, for peers to relay.
        if peers.linkTable.direct(to: claim.member) == nil {
            out.add(.multicast(.ackRefusal(refusal)))
        }
        out.send(
            .ackRefusal(refusal),
            to: peers.linkTable.links(towards: claim.member, or: peers.linkTable.greeted()))
    }

    /// Handles a refusal of this member's claim, or relays a refusal of another member's claim
    /// once. Returns true if it is news about this member's claim.
    package mutating func receive(_ refusal: AckRefusal, on source: LinkID?, _ out: inout Outbox)
        -> Bool
    {
        let article = refusal.article
        let claimant = refusal.claim.member
        guard roster.includes(refusal.member), refusal.member != member else {
            node.drop(.notAMember)
            return false
        }
        guard let claim = lockTable.pendingClaim(article, of: claimant), claim.id == refusal.claim
        else {
            node.drop(.strayRefusal)
            return false
        }
        guard rounds.addRefusal(refusal) else { return false }
        guard claimant == member else {
            out.send(
                .ackRefusal(refusal),
                to: peers.relayLinks(of: refusal.member, towards: claimant, from: source))
            return false
        }
        // Refusals are unsigned, so the stamp is attributed to the link's peer. A multicast refusal
        // has no verified sender; the refuser's next beacon delivers its clock instead.
        if let sender = source.flatMap({ peers.linkTable.links[$0]?.member }) {
            node.advanceClock(refusal.lamport, from: sender)
        }
        return true
    }

    /// Notes what this member's next attempt must overcome. The refusal's entries are merged first.
    package mutating func prepareRetry(after refusal: AckRefusal) {
        let article = refusal.article
        // Continue only if the claim is still pending after merging the refuser's entries.
        guard ownPending(article)?.id == refusal.claim, var attempt = rounds.attempt(for: article)
        else { return }
        attempt.addConflicts(refusal.conflicts)
        // An honest member's term never exceeds its clock.
        attempt.term = max(attempt.term, min(refusal.term, Term(clamping: node.clock.now.value)))
        attempt.next = min(attempt.next, moment + node.random.attemptPause(round: attempt.round))
        rounds.track(attempt, for: article)
    }
}
