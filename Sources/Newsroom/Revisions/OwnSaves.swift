internal import Replication

/// A program's report that it has saved an article.
public struct SaveReport: Hashable, Sendable, Codable {
    /// The new revision.
    public let revision: Text
    /// The revision that the text was made from; nil for the one that the holder named last.
    public let base: Text?
    /// The claim that permitted the save; nil for the one that this member holds.
    public let claim: StampID?

    /// Creates a report.
    public init(revision: Text, base: Text? = nil, claim: StampID? = nil) {
        self.revision = revision
        self.base = base
        self.claim = claim
    }
}

extension NewsroomState {
    /// Records a save in this member's claim.
    ///
    /// A report that names its claim counts even if that claim has just ended: the store has the
    /// text, so the next holder must learn that its copy is outdated.
    mutating func recordSave(of article: ArticleID, _ report: SaveReport, _ out: inout Outbox) {
        if let pending = ownPending(article) { return out.answer(.pending(pending)) }
        guard var mine = lockTable.claim(of: article, by: member),
            mine.isHeld || mine.id == report.claim
        else {
            let lock = lockTable.lock(of: article)
            return out.answer(lock.map { .refused($0, .heldByOther) } ?? .free)
        }
        guard report.claim ?? mine.id == mine.id else { return out.answer(.superseded) }
        if !isRepeated(report, of: article) {
            let base = report.base ?? (mine.isHeld ? nil : mine.revision?.name)
            mine.revision = makeRevision(report.revision, from: base, under: mine)
            amend(mine, &out)
            if mine.isHeld {
                workingCopies[article] = WorkingCopy(
                    name: report.revision, comparedWith: mine.revision)
            }
        }
        out.answer(.saved(mine))
    }

    /// Whether a report is a retry, or was overtaken by a later one. A text that was reverted to an
    /// earlier revision differs in that its base is the last revision.
    private func isRepeated(_ report: SaveReport, of article: ArticleID) -> Bool {
        let last = lastRevision(of: article)?.name
        guard last != report.revision else { return true }
        return report.base ?? last != last && revisions.knows(report.revision, of: article)
    }

    /// Whether the article's last revision has this name and was saved under this claim.
    func isLastSave(_ name: Text, under claim: Claim) -> Bool {
        guard let last = lastRevision(of: claim.article), last == claim.revision else {
            return false
        }
        return last.name == name && last.member == member
            && last.position?.lamport ?? .zero > claim.id.lamport
    }

    /// The revision for the entry that is written next.
    ///
    /// A save that names a refused copy declares that copy the newest. It was saved where this node
    /// did not see it, so it is its own base and not derived from the last known revision.
    func makeRevision(_ name: Text, from base: Text? = nil, under claim: Claim) -> Revision {
        let last = lastRevision(of: claim.article)
        let copy = workingCopies[claim.article].flatMap {
            $0.isAccepted || $0.name == name ? $0 : nil
        }
        let base = (base ?? copy?.name ?? last?.name).map { name in
            let known = [copy?.comparedWith, last, claim.revision].compactMap(\.self)
                .first { $0.name == name }
            return Revision.Base(name: name, lamport: known?.position?.lamport)
        }
        return Revision(
            name: name, member: member, at: now.wall,
            position: Revision.Position(term: claim.term, lamport: clock.now.advanced()), base: base
        )
    }
}
