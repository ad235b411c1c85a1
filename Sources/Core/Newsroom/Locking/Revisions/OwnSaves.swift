internal import Replication

extension LockLayer {
    /// Records a save in this member's claim.
    ///
    /// A report that names its claim counts even if that claim has just ended: the text has been
    /// stored, so the next holder must learn that its copy is outdated.
    package mutating func recordSave(
        of article: ArticleID, _ report: SaveReport, _ out: inout Outbox
    ) {
        if let pending = ownPending(article) { return out.answer(.pending(pending)) }
        guard var mine = lockTable.claim(of: article, by: member),
            mine.isHeld || mine.id == report.claim
        else {
            let lock = lockTable.lock(of: article)
            return out.answer(lock.map { .refused($0, .heldByOther) } ?? .free)
        }
        guard report.claim ?? mine.id == mine.id else { return out.answer(.superseded) }
        let before = mine
        if let name = report.revision, name != lastRevision(of: article)?.name {
            guard !isOvertaken(report, of: article) else { return out.answer(.saved(mine)) }
            let base = report.base ?? (mine.isHeld ? nil : mine.revision?.name)
            mine.revision = makeRevision(name, from: base, under: mine)
            if mine.isHeld {
                workingCopies[article] = WorkingCopy(name: name, comparedWith: mine.revision)
            }
        }
        if mine.isHeld, sessionTable.hasOpen(article, report.changes.session) {
            recordSaveActivity(of: article)
            let saved = ChangeReport(
                .saved, session: report.changes.session, sequence: report.changes.sequence)
            track(saved, revision: report.revision, in: &mine)
            if report.changes.state.isUnsaved { track(report.changes, in: &mine) }
        }
        if mine != before { amend(mine, &out) }
        out.answer(.saved(mine))
    }

    /// Returns whether a later report arrived before this one. A revert to an earlier revision is
    /// recognized by its base, which is the last revision or this member's, and by its sequence
    /// number.
    private func isOvertaken(_ report: SaveReport, of article: ArticleID) -> Bool {
        guard let name = report.revision, revisions.knows(name, of: article) else { return false }
        if handovers.trackers[article]?.isLate(report.changes) == true { return true }
        if let base = report.base {
            let own = revisions.latest(of: article, by: member)?.revision
            return base != lastRevision(of: article)?.name
                && (base != own?.name || name == own?.name)
        }
        // The sequence numbers of a session are forgotten when it ends.
        return report.changes.sequence != nil
            && !sessionTable.hasOpen(article, report.changes.session)
    }

    /// Returns whether the article's last revision has this name and was saved under this claim.
    func isLastSave(_ name: Text, under claim: Claim) -> Bool {
        guard let last = lastRevision(of: claim.article), last == claim.revision else {
            return false
        }
        return last.name == name && last.member == member
            && last.position?.lamport ?? .zero > claim.id.lamport
    }

    /// Returns the revision for the next entry to be written.
    ///
    /// A save that names a refused copy declares that copy the newest. This node did not see that
    /// copy being saved, so the copy is its own base and is not derived from the last known
    /// revision.
    func makeRevision(_ name: Text, from base: Text? = nil, under claim: Claim) -> Revision {
        let last = lastRevision(of: claim.article)
        let copy = workingCopies[claim.article].flatMap {
            $0.isAccepted || $0.name == name ? $0 : nil
        }
        let baseName = base ?? copy?.name ?? last?.name
        let parent = [copy?.comparedWith, last, claim.revision].compactMap(\.self)
            .first { $0.name == baseName }
        let base = baseName.map { Revision.Base(name: $0, lamport: parent?.position?.lamport) }
        let stamp = node.clock.now.advanced()
        // The largest claim has room for only half another name. A file's revision is far shorter.
        let fits = baseName?.description.utf8.count ?? 0 <= NewsroomLimits.revisionBytes / 2
        let newRun = Revision.Run(
            id: max(1, member.key.mixed(into: stamp.value)), origin: fits ? base : nil,
            originRun: parent?.run?.id)
        return Revision(
            name: name, member: member, at: now.wall,
            position: Revision.Position(term: claim.term, lamport: stamp), base: base,
            run: run(continuedFrom: base, of: claim.article) ?? newRun)
    }

    /// Returns the run of this member's latest save, if that save is the base.
    private func run(continuedFrom base: Revision.Base?, of article: ArticleID) -> Revision.Run? {
        guard let base, let latest = revisions.latest(of: article, by: member),
            latest.revision.name == base.name,
            base.lamport ?? latest.id.lamport == latest.id.lamport
        else { return nil }
        return latest.revision.run
    }
}
