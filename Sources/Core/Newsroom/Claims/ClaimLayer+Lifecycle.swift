internal import Replication

/// Carries the claims across a restart and the passing of time.
extension ClaimLayer {
    /// This member's newest claim on each article, held or released.
    package var ownClaims: [Claim] {
        log.replica.namespaces[member]?.current?.entries(above: .zero).compactMap { entry in
            guard case .claim(let claim) = entry.payload.body else { return nil }
            return claim
        } ?? []
    }

    /// Restores what the last run persisted besides its claims.
    package mutating func restore(_ boot: Boot, _ out: inout Outbox) {
        promises = Promises(boot.promises, forgotten: boot.forgotten)
        verification = ClaimVerification(boot.memory.departure)
        revisions = RevisionState(boot.memory.saves)
        inbox = Inbox(boot)
        storeDerivedForks(&out)
        passOverOldRecoveries(isStarting: true, &out)
        guard needsMajority else { return }
        for promised in promises.byArticle.values.flatMap(\.values) {  // order-free: a maximum
            node.clock.merge(promised.lamport)
        }
        node.clock.merge(facts.voters.current?.configuration.floor ?? .zero)
    }

    /// Writes the claims that a new instance keeps. The caller publishes them.
    package mutating func rewrite(_ kept: [Claim], _ out: inout Outbox) -> [NewsroomEntry] {
        kept.map { claim in
            let entry = write(hasExpired(claim) ? claim.expired : claim, &out)
            if !claim.isHeld {
                tombstones.add(claim.article, at: moment - age(ofRelease: claim))
            }
            return entry
        }
    }

    /// Settles the kept and the last known claims at the start of a run.
    package mutating func resume(_ kept: [Claim], _ out: inout Outbox) {
        for claim in kept where claim.isHeld {
            updateContest(of: claim)
            restoreOverlaps(with: claim)
        }
        markClaimsUnverified()
        // No sync will deliver the last known claims again, so they are acknowledged now.
        let others = out.touched.filter { lockTable.lock(of: $0)?.member != member }
        let unsettled = needsMajority ? kept : kept.filter(isEndedByDeparture)
        settle(others.union(unsettled.map(\.article)), &out)
        guard !needsMajority else { return }
        for claim in kept where promises[claim.article]?[claim.term] == claim.id {
            countOwnAck(of: claim.id, claim.article, &out)
        }
    }

    package mutating func forgetReleases() { tombstones.removeAll() }

    /// Repeats unanswered claims and acks, and ends the contests and marks whose time is over.
    package mutating func retry(_ out: inout Outbox) {
        retryPendingClaims(&out)
        retryRelayedAcks(&out)
        if !rivalries.contested.isEmpty { settle(rivalries.contested, &out) }
        clearCutOffMarks(&out)
    }

    /// Frees the articles whose vanished claims have not reappeared in time.
    package mutating func dropVanishedLocks(_ out: inout Outbox) {
        let span = roster.beaconPeriod * NewsroomLimits.vanishedBeacons
        out.touched.formUnion(lockTable.dropVanished(for: span, at: moment))
    }
}
