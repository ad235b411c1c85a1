internal import Replication

/// What an editor is told of locks that were lost, and of answers, and for how long: until it was
/// seen.
extension NewsroomState {
    mutating func noteLoss(
        of mine: Claim, to winner: Claim?, _ reason: LossReason, _ out: inout Outbox
    ) {
        let notice = Notice(
            claim: mine.id, article: mine.article, winner: winner, reason: reason, at: now.wall)
        inbox.keep(notice)
        // Told, whatever others still remember of it.
        pastRuns.recall(mine.id)
        workplace.lose(mine)
        out.write([.notice(notice)])
        out.add(.notify(.lost(notice)), resting: .onAllWrites)
    }

    /// The notice that reports the loss of an own claim. One action can renew a claim and then lose
    /// it, so the notice may name a later claim than the one that watchers know.
    func loss(of mine: Claim) -> Notice? {
        if let notice = inbox.notices[mine.id] { return notice }
        // order-free: a minimum
        return inbox.notices.values.filter {
            $0.article == mine.article && $0.claim > mine.id && $0.at == now.wall
        }.min { $0.claim < $1.claim }
    }

    /// Drops what this member claimed beyond the horizon ago, as if it had never been, and tells
    /// its editor of what was still held.
    mutating func drop(_ claims: [Claim], _ out: inout Outbox) {
        pastRuns.drop(through: clock.now)
        out.write(claims.map { .forgetOwnClaim($0.article) })
        for claim in claims where claim.isHeld { noteLoss(of: claim, to: nil, .expired, &out) }
    }

    /// The editor has seen these notices, of lost claims and of answers. Answered once that is on
    /// disk, for then no later run shows them again.
    mutating func see(_ ids: [StampID], _ out: inout Outbox) {
        var seen: [StampID] = []
        for id in ids {
            if inbox.see(lossOf: id) {
                workplace.seeLoss(of: id)
                out.write([.noticeSeen(id)])
            } else if cloneWatch.see(id) {
                noteClone(of: id.member, &out)
            } else if id.member == member, inbox.see(answerTo: id.lamport) {
                out.write([.answerSeen(id.lamport)])
            } else if let fact = unseenFacts.first(where: { $0.notice == id }) {
                inbox.see(fact.id)
                out.write([.factSeen(fact.id)])
            } else if let fork = unseenForks.first(where: { $0.own.id == id }) {
                revisions.markSeen(fork)
                out.write([.memory(.forkSeen(fork.own.article, id))])
            } else {
                continue
            }
            seen.append(id)
        }
        out.answer(.seen(seen), resting: .onAllWrites)
        if !seen.isEmpty { out.add(.notify(.seen(seen)), resting: .onAllWrites) }
    }

    /// The losses that the editor was told of and has not seen, the oldest first.
    public var unseenNotices: [Notice] {
        let untold = gate.untold
        // order-free: sorted
        return inbox.notices.values.filter { !untold.contains($0.claim) }
            .sorted { ($0.at, $0.claim) < ($1.at, $1.claim) }
    }

    /// The losses, answers, clones and forks that the editor has not seen, by age, after what
    /// others did to this member.
    public var unseen: [Announcement] {
        let untold = gate.untold
        let lost = unseenNotices.map { ($0.at, $0.claim, Announcement.lost($0)) }
        // order-free: sorted below
        let heard = inbox.answers.values.filter { !untold.contains($0.id) }
            .map { ($0.at, $0.id, Announcement.answered($0)) }
        let cloned = cloneWatch.unseen.map { ($0.at, $0.id, Announcement.cloned($0)) }
        let forked = unseenForks.filter { !untold.contains($0.own.id) }
            .map { ($0.at, $0.own.id, Announcement.revisionForked($0)) }
        return unseenFacts.map { .membership(member, $0) }
            + (lost + heard + cloned + forked).sorted { ($0.0, $0.1) < ($1.0, $1.1) }.map(\.2)
    }
}
