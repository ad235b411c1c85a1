internal import Replication

/// Notices of lost locks and of answers. They are kept until the editor marks them as seen.
extension LockLayer {
    mutating func reportLoss(
        of mine: Claim, to winner: Claim?, _ reason: LossReason, _ out: inout Outbox
    ) {
        let notice = Notice(
            claim: mine.id, article: mine.article, winner: winner, reason: reason, at: now.wall)
        inbox.store(notice)
        // Mark the loss as reported, even if peers still remember the claim.
        log.ignoreReminders(of: mine.id)
        sessionTable.lose(mine)
        out.write([.notice(notice)])
        out.add(.notify(.lost(notice)), barrier: .onAllWrites)
    }

    /// Marks notices as seen. Replies once that is durable, so that no later run shows them again.
    package mutating func markNoticesSeen(_ ids: [StampID], _ out: inout Outbox) {
        var seen: [StampID] = []
        for id in ids {
            if inbox.markSeen(lossOf: id) {
                sessionTable.markLossSeen(of: id)
                out.write([.noticeSeen(id)])
            } else if peers.markCloneSeen(id) {
                peers.updateCloneNotice(of: id.member, &out)
            } else if id.member == member, inbox.markSeen(answerTo: id.lamport) {
                out.write([.answerSeen(id.lamport)])
            } else if let fact = unseenFacts.first(where: { $0.notice == id }) {
                inbox.markSeen(fact.id)
                out.write([.factSeen(fact.id)])
            } else if let fork = revisions.unseenForks(for: member).first(where: { $0.own.id == id }
            ) {
                revisions.markSeen(fork)
                out.write([.memory(.forkSeen(fork.own.article, id))])
            } else {
                continue
            }
            seen.append(id)
        }
        out.answer(.seen(seen), barrier: .onAllWrites)
        if !seen.isEmpty { out.add(.notify(.seen(seen)), barrier: .onAllWrites) }
    }

    /// The reported losses that the editor has not seen, oldest first.
    public var unseenNotices: [Notice] {
        let unannounced = log.gate.heldNotices
        // order-free: sorted
        return inbox.notices.values.filter { !unannounced.contains($0.claim) }
            .sorted { ($0.at, $0.claim) < ($1.at, $1.claim) }
    }

    /// All unseen notices: first the changes that others made to this membership, then losses,
    /// answers, clones and forks, oldest first.
    public var unseen: [Announcement] {
        let unannounced = log.gate.heldNotices
        let lost = unseenNotices.map { ($0.at, $0.claim, Announcement.lost($0)) }
        // order-free: sorted below
        let heard = inbox.answers.values.filter { !unannounced.contains($0.id) }
            .map { ($0.at, $0.id, Announcement.answered($0)) }
        let cloned = peers.cloneWatch.unseen.map { ($0.at, $0.id, Announcement.cloned($0)) }
        let forked = revisions.unseenForks(for: member).filter { !unannounced.contains($0.own.id) }
            .map { ($0.at, $0.own.id, Announcement.revisionForked($0)) }
        return unseenFacts.map { .membership(member, $0) }
            + (lost + heard + cloned + forked).sorted { ($0.0, $0.1) < ($1.0, $1.1) }.map(\.2)
    }

    /// The removal or grant that another member applied to this one, if the editor has not seen it.
    var unseenFacts: [Fact] {
        [facts.removal(of: member), facts.grant(to: member)].compactMap(\.self).filter {
            $0.author != member && !inbox.seenFacts.contains($0.id)
        }
    }

    /// Applies a reminder of a claim or release from an earlier run of this member, as far as
    /// possible. It is ignored while two machines use the key, because either could have written
    /// it.
    package mutating func recall(_ entry: NewsroomEntry, _ out: inout Outbox) {
        guard entry.instance < node.instance, membership.isActive, !peers.isCloned(member),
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
        guard stored.isHeld, stored.id.lamport > lockTable.forgotten else { return false }
        guard stored.since >= log.pastRuns.lastAlive else { return false }
        // Otherwise the clock was set far back, and `lastAlive` says nothing.
        return stored.since.isWithin(NewsroomLimits.horizon, after: now.wall)
    }
}
