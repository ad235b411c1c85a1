internal import Replication

/// Claiming under the `quorum` policy, where a claim is pending until a majority acknowledges it.
extension ClaimLayer {
    /// Returns the leading pending claim of an unheld article, if it belongs to another member that
    /// is not gone.
    package func pendingRival(of article: ArticleID) -> Claim? {
        guard lockTable.contests[article]?.lock == nil,
            let first = lockTable.contests[article]?.pending.first, first.member != member,
            peers.isCutOff || !peers.detector.lapsed.contains(first.member)
        else { return nil }
        return first
    }

    /// Returns the claims that a new claim supersedes: those in `named`, those superseded by this
    /// member's last certified claim, and those of members gone for the grace period.
    func supersededUnderQuorum(_ article: ArticleID, _ named: [StampID]) -> [StampID] {
        guard let contest = lockTable.contests[article] else { return named }
        var names = named
        if let last = contest.contenders[member], last.isEstablished || last.isPastEstablished {
            names += last.claim.supersedes
        }
        names += contest.contenders.values.map(\.claim)
            .filter { $0.isHeld && isOrphaned($0) }
            .filter { !mayBeUnsaved($0) || $0 != contest.lock?.claim }
            .map(\.id).sorted(by: >)
        var seen: Set<StampID> = []
        return names.filter { seen.insert($0).inserted }
    }

    /// Returns this member's last certified claim, which a new claim carries until it is certified
    /// itself. Otherwise an older lock or note would decide in between.
    func pastToKeep(_ article: ArticleID) -> (claim: PastClaim, certificate: Certificate?)? {
        guard needsMajority, let last = lockTable.contests[article]?.contenders[member],
            last.isEstablished || last.isPastEstablished
        else { return nil }
        let certified = last.claim.certified
        return (
            PastClaim(lamport: certified.id.lamport, term: certified.term), certified.certificate
        )
    }

    package func ownPending(_ article: ArticleID) -> Claim? {
        lockTable.pendingClaim(article, of: member)
    }

    /// Updates the tally for a member's claim and, for this member's claim, the retry state.
    mutating func indexPending(_ article: ArticleID, of claimant: MemberID, _ out: inout Outbox) {
        let claim = lockTable.pendingClaim(article, of: claimant)
        rounds.trackPending(claim, of: claimant, for: article)
        guard let claim else {
            guard claimant == member, let request = rounds.endAttempt(for: article) else {
                return
            }
            return out.add(
                .answer(request, lockTable.lock(of: article).map { .held($0) } ?? .free))
        }
        out.asking.insert(claim.id)
        guard claimant == member else {
            // The claimant still lacks acks. A voter's repeat stops here, because it is no news.
            let acks = othersAcks(of: claim)
            guard !acks.isEmpty else { return }
            let links = peers.linkTable.links(towards: claimant, or: peers.linkTable.greeted())
            return out.send(.acks(acks), to: links)
        }
        guard rounds.attempt(for: article)?.claim != claim.id else { return }
        let next =
            moment + node.random.attemptPause(round: (rounds.attempt(for: article)?.round ?? 0) + 1)
        var attempt = rounds.attempt(for: article) ?? ClaimAttempt(claim: claim.id, next: next)
        // Keep the conflicts of the previous claim, which may still apply.
        attempt.claim = claim.id
        attempt.isOutranked = false
        attempt.next = next
        rounds.track(attempt, for: article)
    }

    /// Retries this member's pending claims: makes a new claim if that helps, or else requests the
    /// acks again.
    mutating func retryPendingClaims(_ out: inout Outbox) {
        for article in rounds.attempted where !peers.isDuplicated(member) {
            guard var attempt = rounds.attempt(for: article), moment >= attempt.next,
                let mine = ownPending(article)
            else { continue }
            // A holder that was considered gone may be present with its certified claim.
            if !mine.isTakeover, let holder = lockTable.lock(of: article), holder.member != member,
                peers.detector.isHere(holder.member)
            {
                node.mark(.holderReturned)
                lose(mine, to: holder, .outvoted, &out)
                continue
            }
            if let request = attempt.request { out.add(.answer(request, .pending(mine))) }
            attempt.request = nil
            let judgement = rules.judge(
                self, mine, facts.voters.votingConfiguration(of: member))
            if case .refuse(let conflicts) = judgement { attempt.addConflicts(conflicts) }
            attempt.round += 1
            attempt.next = moment + node.random.attemptPause(round: attempt.round)
            rounds.track(attempt, for: article)
            // Supersede the claims of members gone for the grace period, who cannot end them. Live
            // members end their own.
            let abandoned = attempt.conflicts.filter {
                !peers.isCutOff && peers.detector.lapsed.contains($0.member)
                    && !mine.supersedes.contains($0)
            }
            let names = mine.supersedes + abandoned.sorted(by: >)
            let canName =
                names.count > mine.supersedes.count
                && mine.supersedes.count < NewsroomLimits.supersedes
            if canName { node.mark(.abandonedClaimSuperseded) }
            if attempt.isOutranked || canName {
                claimAgain(mine, naming: names, &out)
            } else if !peers.isCutOff {
                // A new version makes every node, including this one, re-evaluate the claim. A
                // beacon or a timeout may have ended the conflict.
                log.publish([write(mine, &out)], &out)
                settle([article], &out)
            }
        }
    }
}
