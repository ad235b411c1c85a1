internal import Replication

/// Notices of lost locks and of answers. They are kept until the editor marks them as seen.
extension NewsroomState {
    mutating func noteLoss(
        of mine: Claim, to winner: Claim?, _ reason: LossReason, _ out: inout Outbox
    ) {
        let notice = Notice(
            claim: mine.id, article: mine.article, winner: winner, reason: reason, at: now.wall)
        inbox.store(notice)
        // Mark the loss as reported, even if peers still remember the claim.
        pastRuns.recall(mine.id)
        sessionTable.lose(mine)
        out.write([.notice(notice)])
        out.add(.notify(.lost(notice)), barrier: .onAllWrites)
    }

    /// Deletes this member's claims that are older than the horizon, leaving no tombstones, and
    /// notifies the editor of those that were still held.
    mutating func drop(_ claims: [Claim], _ out: inout Outbox) {
        pastRuns.drop(through: clock.now)
        out.write(claims.map { .forgetOwnClaim($0.article) })
        for claim in claims where claim.isHeld { noteLoss(of: claim, to: nil, .expired, &out) }
    }

    /// Marks notices as seen. Replies once that is durable, so that no later run shows them again.
    mutating func markNoticesSeen(_ ids: [StampID], _ out: inout Outbox) {
        var seen: [StampID] = []
        for id in ids {
            if inbox.markSeen(lossOf: id) {
                sessionTable.markLossSeen(of: id)
                out.write([.noticeSeen(id)])
            } else if cloneWatch.see(id) {
                noteClone(of: id.member, &out)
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
        let unannounced = gate.heldNotices
        // order-free: sorted
        return inbox.notices.values.filter { !unannounced.contains($0.claim) }
            .sorted { ($0.at, $0.claim) < ($1.at, $1.claim) }
    }

    /// All unseen notices: first the changes that others made to this membership, then losses,
    /// answers, clones and forks, oldest first.
    public var unseen: [Announcement] {
        let unannounced = gate.heldNotices
        let lost = unseenNotices.map { ($0.at, $0.claim, Announcement.lost($0)) }
        // order-free: sorted below
        let heard = inbox.answers.values.filter { !unannounced.contains($0.id) }
            .map { ($0.at, $0.id, Announcement.answered($0)) }
        let cloned = cloneWatch.unseen.map { ($0.at, $0.id, Announcement.cloned($0)) }
        let forked = revisions.unseenForks(for: member).filter { !unannounced.contains($0.own.id) }
            .map { ($0.at, $0.own.id, Announcement.revisionForked($0)) }
        return unseenFacts.map { .membership(member, $0) }
            + (lost + heard + cloned + forked).sorted { ($0.0, $0.1) < ($1.0, $1.1) }.map(\.2)
    }
}
