internal import Replication

/// Locks that this member has lost, also in a crash.
extension ClaimLayer {
    package mutating func reportLoss(
        of mine: Claim, to winner: Claim?, _ reason: LossReason, _ out: inout Outbox
    ) {
        let notice = Notice(
            claim: mine.id, article: mine.article, winner: winner, reason: reason, at: now.wall,
            changes: mine.changes?.state)
        // Mark the loss as reported, even if peers still remember the claim.
        log.ignoreReminders(of: mine.id)
        events.append(.lost(mine))
        out.write(inbox.store(.lost(notice)))
        out.add(.notify(.lost(notice)), barrier: .onAllWrites)
    }

    /// Applies a reminder of a claim or release from an earlier run of this member, as far as
    /// possible. It is ignored while two machines use the key, because either could have written
    /// it.
    package mutating func recall(_ entry: NewsroomEntry, _ out: inout Outbox) {
        guard entry.instance < node.instance, membership.isActive, !peers.isDuplicated(member),
            case .claim(let stored) = entry.payload.body, log.ignoreReminders(of: stored.id)
        else { return }
        let mine = lockTable.claim(of: stored.article, by: member)
        if let mine, mine.isHeld, mine.id <= stored.id {
            return reconcile(mine, with: stored, &out)
        }
        if let mine, mine.id >= stored.id { return }
        guard wasNeverWritten(stored) else { return }
        node.mark(.claimRecalled)
        reportLoss(of: stored, to: lockTable.lock(of: stored.article), .unwritten, &out)
    }

    /// Brings a held claim up to date with what peers remember of an earlier run.
    private mutating func reconcile(_ mine: Claim, with stored: Claim, _ out: inout Outbox) {
        guard stored.isHeld else {
            node.mark(.releaseRecalled)
            return lose(mine, to: nil, .undone, &out)
        }
        // The same tenure under a later token, which peers have already seen.
        if mine.id < stored.id { claimAgain(mine, naming: [mine.id, stored.id], &out) }
    }

    /// Returns whether a claim that only peers remember was made just before an earlier run ended.
    ///
    /// For example, Ada claims an article, and her machine loses power before the claim is on disk.
    /// Grace's daemon has heard the claim, and reminds Ada's next run of it.
    private func wasNeverWritten(_ stored: Claim) -> Bool {
        guard stored.isHeld, stored.id.lamport > promises.forgotten else { return false }
        guard stored.since >= log.pastRuns.lastAlive else { return false }
        // Otherwise the clock was set far back, and `lastAlive` says nothing.
        return stored.since.isWithin(NewsroomLimits.horizon, after: now.wall)
    }
}
