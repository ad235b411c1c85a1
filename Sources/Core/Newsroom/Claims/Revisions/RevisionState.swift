internal import Replication

/// The saves that this node knows of, and the revisions that its editor works from.
///
/// It is a child reducer: only ``reduce(_:)`` changes it. An action brings all that it reads of the
/// rest of the node, and the result says what has changed.
struct RevisionState: Hashable, Sendable {
    private(set) var ledger: RevisionLedger
    private var workingCopies: [ArticleID: WorkingCopy] = [:]

    /// The revision from which this member's editor works during a tenure.
    private struct WorkingCopy: Hashable, Sendable {
        let name: Text
        /// The last known revision at the time when the editor named the copy.
        let comparedWith: Revision?
        /// False if the copy was refused as unknown.
        var isAccepted = true
    }

    /// What the rest of the node knows about one article.
    struct Context {
        let article: ArticleID
        let member: MemberID
        let clock: LamportStamp
        let now: WallTime
        /// The revision in the deciding claim.
        let carried: Revision?
        /// Whether this node may have missed saves.
        let isBehind: Bool
    }

    enum Action {
        /// An entry reports a save. Only its author's newest entry may correct the save's time.
        case reported(Save, evidence: SignedStatement, isNewest: Bool, Context)
        /// The holder names the revision that she works from.
        case opened(Text, Context)
        case saved(Revision, ArticleID)
        case tenureChanged(ArticleID)
        case forkSeen(RevisionFork)
        case expiryDue(Time, isInUse: (ArticleID) -> Bool)
    }

    init(_ stored: [Save] = []) { ledger = RevisionLedger(stored) }

    /// Applies an action, and returns the records to write.
    @discardableResult
    mutating func reduce(_ action: Action) -> [MemoryRecord] {
        switch action {
        case .reported(let save, let evidence, let isNewest, let context):
            if isNewest, let corrected = ledger.correctTime(from: save) {
                return forgetting([save]) + [.save(corrected, evidence: evidence)]
            }
            return learn(save, evidence, in: context)
        case .opened(let copy, let context): open(copy, in: context)
        case .saved(let revision, let article):
            workingCopies[article] = WorkingCopy(name: revision.name, comparedWith: revision)
        case .tenureChanged(let article): workingCopies[article] = nil
        case .forkSeen(let fork): ledger.markSeen(fork)
        case .expiryDue(let now, let isInUse):
            return forgetting(ledger.expire(at: now, isInUse: isInUse))
        }
        return []
    }

    private mutating func learn(_ save: Save, _ evidence: SignedStatement, in context: Context)
        -> [MemoryRecord]
    {
        // Entries from a peer's journal have not been checked against the clock advance limit.
        guard save.position.term.number <= context.clock.value,
            save.position.lamport <= context.clock,
            let dropped = ledger.add(save, on: context.member)
        else { return [] }
        return [.save(save, evidence: evidence)] + forgetting(dropped)
    }

    /// An outdated copy is ignored, and an unknown one never replaces an accepted one.
    private mutating func open(_ copy: Text, in context: Context) {
        let status = status(of: copy, in: context)
        if case .superseded = status { return }
        let isAccepted = status.missedRevision == nil
        guard isAccepted || workingCopies[context.article]?.isAccepted != true else { return }
        workingCopies[context.article] = WorkingCopy(
            name: copy, comparedWith: last(in: context), isAccepted: isAccepted)
    }

    private func forgetting(_ saves: [Save]) -> [MemoryRecord] {
        saves.map { .forgetSave($0.article, $0.id) }
    }

    // MARK: Selectors

    func last(in context: Context) -> Revision? {
        let last = ledger.last(of: context.article)?.revision
        // A claim may carry forward a save without a position, whose own entry this node never
        // received.
        guard let carried = context.carried, carried.position == nil,
            !ledger.contains(carried, of: context.article), last.map({ carried.at > $0.at }) ?? true
        else { return last }
        return carried
    }

    func status(of copy: Text, in context: Context) -> CopyStatus {
        guard let last = last(in: context), last.name != copy else { return .current }
        if ledger.knows(copy, of: context.article) { return .superseded(by: last) }
        // An accepted copy does not become stale when a colleague without newer saves connects.
        let isAccepted =
            workingCopies[context.article] == WorkingCopy(name: copy, comparedWith: last)
        return context.isBehind || isAccepted ? .possiblyNewer(last: last) : .unknown(last: last)
    }

    /// Returns whether the editor's text is that save, or was made from it.
    ///
    /// - Parameter fallback: her text's revision if she has named none in this run.
    func isInWorkingCopy(_ save: Save, orElse fallback: Text?) -> Bool {
        guard let copy = workingCopies[save.article]?.name ?? fallback else { return false }
        return ledger.isAncestor(save, ofRevision: copy)
    }

    /// Returns the revision for the next entry to be written.
    ///
    /// A save that names a refused copy declares that copy the newest. This node did not see that
    /// copy being saved, so the copy is its own base and is not derived from the last known
    /// revision.
    func makeRevision(_ name: Text, from base: Text?, under claim: Claim, in context: Context)
        -> Revision
    {
        let last = last(in: context)
        let copy = workingCopies[claim.article].flatMap {
            $0.isAccepted || $0.name == name ? $0 : nil
        }
        let baseName = base ?? copy?.name ?? last?.name
        let parent = [copy?.comparedWith, last, claim.revision].compactMap(\.self)
            .first { $0.name == baseName }
        let base = baseName.map { Revision.Base(name: $0, lamport: parent?.position?.lamport) }
        let stamp = context.clock.advanced()
        // The largest claim has room for only half another name. A file's revision is far shorter.
        let fits = baseName?.description.utf8.count ?? 0 <= NewsroomLimits.revisionBytes / 2
        let newRun = Revision.Run(
            id: max(1, claim.member.key.mixed(into: stamp.value)), origin: fits ? base : nil,
            originRun: parent?.run?.id)
        return Revision(
            name: name, member: claim.member, at: context.now,
            position: Revision.Position(term: claim.term, lamport: stamp), base: base,
            run: run(continuedFrom: base, in: context) ?? newRun)
    }

    /// Returns the run of this member's latest save, if that save is the base.
    private func run(continuedFrom base: Revision.Base?, in context: Context) -> Revision.Run? {
        guard let base, let latest = ledger.latest(of: context.article, by: context.member),
            latest.revision.name == base.name,
            base.lamport ?? latest.id.lamport == latest.id.lamport
        else { return nil }
        return latest.revision.run
    }
}
