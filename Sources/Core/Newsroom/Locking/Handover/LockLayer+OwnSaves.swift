internal import Replication

extension LockLayer {
    /// Records a save in this member's claim.
    ///
    /// A report that names its claim counts even if that claim has just ended: the text has been
    /// stored, so the next holder must learn that its copy is outdated.
    package mutating func recordSave(
        of article: ArticleID, _ report: SaveReport, _ out: inout Outbox
    ) {
        if let pending = claims.ownPending(article) { return out.answer(.pending(pending)) }
        guard var mine = claims.lockTable.claim(of: article, by: member),
            mine.isHeld || mine.id == report.claim
        else {
            let lock = claims.lockTable.lock(of: article)
            return out.answer(lock.map { .refused($0, .heldByOther) } ?? .free)
        }
        guard report.claim ?? mine.id == mine.id else { return out.answer(.superseded) }
        endArrivalNotice(about: article, &out)
        let before = mine
        if let name = report.revision, name != claims.lastRevision(of: article)?.name {
            guard !isOvertaken(report, of: article) else { return out.answer(.saved(mine)) }
            mine.revision = mutableClaims.recordRevision(name, from: report.base, under: mine)
        }
        if mine.isHeld, sessionTable.hasOpen(article, report.changes.session) {
            recordSaveActivity(of: article)
            let saved = ChangeReport(
                .saved, session: report.changes.session, sequence: report.changes.sequence)
            track(saved, revision: report.revision, in: &mine)
            if report.changes.state.isUnsaved { track(report.changes, in: &mine) }
        }
        if mine != before { mutableClaims.amend(mine, &out) }
        out.answer(.saved(mine))
    }

    /// Returns whether a later report arrived before this one. A revert to an earlier revision is
    /// recognized by its base, which is the last revision or this member's, and by its sequence
    /// number.
    private func isOvertaken(_ report: SaveReport, of article: ArticleID) -> Bool {
        guard let name = report.revision, claims.knows(revision: name, of: article) else {
            return false
        }
        if handovers.trackers[article]?.isLate(report.changes) == true { return true }
        if let base = report.base {
            let own = claims.lastOwnRevision(of: article)
            let isFromLast = base == claims.lastRevision(of: article)?.name
            let revertsOwnSave = base == own?.name && name != own?.name
            return !isFromLast && !revertsOwnSave
        }
        // The sequence numbers of a session are forgotten when it ends.
        return report.changes.sequence != nil
            && !sessionTable.hasOpen(article, report.changes.session)
    }

    /// Returns whether the article's last revision has this name and was saved under this claim.
    func isLastSave(_ name: Text, under claim: Claim) -> Bool {
        guard let last = claims.lastRevision(of: claim.article), last == claim.revision else {
            return false
        }
        return last.name == name && last.member == member
            && last.position?.lamport ?? .zero > claim.id.lamport
    }
}
