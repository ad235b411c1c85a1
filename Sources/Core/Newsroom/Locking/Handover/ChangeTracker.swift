/// The reports of all programs that have one of this member's articles open. Only their summary is
/// stored and sent, in the claim.
struct ChangeTracker: Hashable, Sendable {
    private struct Unsaved: Hashable, Sendable {
        var changes: Changes
        var cannotSave = false
        /// Whether the changes were assumed at a restart, and the program has not confirmed them.
        var isAssumed = false
    }

    /// The unsaved changes by session. The nil key is for scripts.
    private var unsaved: [SessionID?: Unsaved] = [:]
    private var sequences: [SessionID?: UInt64] = [:]
    /// The state to report once nothing is unsaved.
    private var clean: Changes?
    /// The sessions that `clean` covers. The state of any other session's text is unknown.
    private var reporters: Set<SessionID> = []
    private var hasSavedInYield = false

    /// Resumes from a stored claim. The claim does not record which session had the changes, so all
    /// are assumed to have them.
    init(continuing changes: Changes? = nil, sessions: [SessionID] = []) {
        guard let changes else { return }
        guard changes.state.isUnsaved else {
            clean = changes
            reporters = Set(sessions)
            return
        }
        if changes.isByScript { unsaved[nil] = Unsaved(changes: changes) }
        for session in sessions where changes.isBySession {
            unsaved[session] = Unsaved(changes: changes, isAssumed: true)
        }
    }

    /// Returns the oldest certain change, else the oldest possible change, else the last save.
    ///
    /// - Parameter sessions: the sessions that have the article open.
    func summary(of sessions: [SessionID]) -> Changes? {
        // order-free: a minimum
        let oldest = unsaved.values.map(\.changes).min {
            ($0.state == .unsaved ? 0 : 1, $0.since) < ($1.state == .unsaved ? 0 : 1, $1.since)
        }
        guard var oldest else { return reporters.isSuperset(of: sessions) ? clean : nil }
        oldest.isByScript = unsaved[nil] != nil
        oldest.isBySession = unsaved.count > (oldest.isByScript ? 1 : 0)
        return oldest
    }

    /// Whether every program has saved or reported that it cannot.
    var hasAnsweredYield: Bool {
        unsaved.values.allSatisfy(\.cannotSave)
    }

    func hasUnsavedChanges(in session: SessionID?) -> Bool { unsaved[session] != nil }

    mutating func forgetScriptChanges() { unsaved[nil] = nil }

    /// Returns whether a later report of the same session has been applied.
    func isLate(_ report: ChangeReport) -> Bool {
        report.sequence ?? .max < sequences[report.session] ?? 0
    }

    /// Follows a step of the wall clock.
    mutating func correctTimes(_ corrected: (WallTime) -> WallTime) {
        if let since = clean?.since { clean?.since = corrected(since) }
        unsaved = unsaved.mapValues { report in
            var report = report
            report.changes.since = corrected(report.changes.since)
            return report
        }
    }

    mutating func beginYield() {
        unsaved = unsaved.mapValues { Unsaved(changes: $0.changes, isAssumed: $0.isAssumed) }
        hasSavedInYield = false
    }

    /// Applies a report. For a save, `revision` is the saved revision.
    ///
    /// A script's save also covers the `sessions` that report nothing, such as the `byline edit`
    /// that runs the script.
    mutating func apply(
        _ report: ChangeReport, revision: Text? = nil, isYielding: Bool, sessions: [SessionID],
        at now: WallTime
    ) {
        guard !isLate(report) else { return }
        if let sequence = report.sequence { sequences[report.session] = sequence }
        guard !report.state.isUnsaved else {
            let known = unsaved[report.session]?.changes
            let changes = Changes(report.state, since: known?.since ?? now)
            unsaved[report.session] = Unsaved(changes: changes, cannotSave: report.cannotSave)
            return
        }
        let hadChanges = unsaved.removeValue(forKey: report.session) != nil
        if report.session == nil, report.state == .saved {
            unsaved = unsaved.filter { !$0.value.isAssumed }
            reporters.formUnion(sessions)
        }
        if let session = report.session { reporters.insert(session) }
        guard report.state == .saved else {
            clean = clean ?? Changes(.unchanged, since: now)
            return
        }
        // A repeated report keeps the time of the save.
        if !hadChanges, revision != nil, revision == clean?.revision { return }
        // A command that saves for a yield may name the revision, which its session cannot.
        let named = isYielding && hasSavedInYield ? clean?.revision : nil
        clean = Changes(.saved, since: now, revision: revision ?? named)
        hasSavedInYield = true
    }

    /// Records that a session has closed the article. Unless it was clean, the state of its text
    /// becomes unknown.
    ///
    /// - Parameter isLast: whether the claim ends with this session. If so, certain changes remain
    ///   as a warning.
    mutating func close(_ session: SessionID, isLast: Bool) {
        sequences[session] = nil
        let state = unsaved[session]?.changes.state
        let hasReported = reporters.remove(session) != nil
        if state == nil && hasReported || state == .unsaved && isLast { return }
        unsaved[session] = nil
        clean = nil
    }
}

extension LockLayer {
    /// Handles a program's report about an article that it has open.
    package mutating func reportChanges(
        of article: ArticleID, _ report: ChangeReport, _ out: inout Outbox
    ) {
        guard var mine = claims.lockTable.claim(of: article, by: member), mine.isHeld else {
            let lock = claims.lockTable.lock(of: article)
            return out.answer(lock.map { .refused($0, .heldByOther) } ?? .free)
        }
        guard sessionTable.hasOpen(article, report.session) else { return out.answer(.superseded) }
        if report.state == .unsaved, !report.cannotSave { recordSaveActivity(of: article) }
        if track(report, in: &mine) { mutableClaims.amend(mine, &out) }
        out.answer(.reported(mine))
    }

    /// Applies a report to this member's claim, and returns whether the claim changed.
    @discardableResult
    mutating func track(_ report: ChangeReport, revision: Text? = nil, in mine: inout Claim) -> Bool
    {
        let isYielding = handovers.yields[mine.article] != nil
        let now = now.wall
        let sessions = sessionTable.sessions(with: mine.article)
        let reports =
            replacesAssumedChanges(report, of: mine.article)
            ? [ChangeReport(.unchanged), report] : [report]
        return track(&mine) {
            for report in reports {
                $0.apply(
                    report, revision: revision, isYielding: isYielding, sessions: sessions, at: now)
            }
        }
    }

    /// Updates the tracker of this member's claim, and returns whether the claim changed.
    @discardableResult
    mutating func track(_ mine: inout Claim, _ change: (inout ChangeTracker) -> Void) -> Bool {
        var tracker = handovers.trackers[mine.article] ?? ChangeTracker()
        change(&tracker)
        handovers.trackers[mine.article] = tracker
        let summary = tracker.summary(of: sessionTable.sessions(with: mine.article))
        return exchange(&mine.changes, with: summary) != summary
    }

    /// Restores the trackers from the previous run's claims.
    mutating func restoreChanges(of claims: [Claim]) {
        for claim in claims where claim.isHeld && claim.changes != nil {
            handovers.trackers[claim.article] = ChangeTracker(
                continuing: claim.changes,
                sessions: sessionTable.sessions(with: claim.article))
        }
    }
}
