internal import BylineClient

/// Classifies a write to the file as this editor's save, the arrival of a colleague's save, or an
/// overwrite that ignored the lock.
extension Document {
    mutating func judgeWrite(of new: FileContent, _ change: PendingChange, _ stamp: FileStamp)
        -> Progress
    {
        if change.isByOwnProgram != true { attribute(stamp) }
        let facts = facts(about: new, stamp)
        if awaitsExplanation(of: change, facts) { return .done }
        if mayBeCheckout(change, facts) { return ask(.git, .askGit) }

        let old = file.content
        let bases = watch.own.programs.map(\.base)
        accept(new, isOwnSave: facts.isSaveByOwnProgram)
        // After a save by the holder, forget the reported overwrites, so that a repetition of the
        // same overwrite raises a new alert.
        if facts.isLastRevision { watch.notices.forgetChanges() }
        let isRecordedOwnSave = facts.isLastRevision && lastSave?.by.isSelf == true
        warnOfSaveUnderOldName(isOwnSave: facts.verdict == .ownSave || isRecordedOwnSave)
        switch facts.verdict {
        case .expected: handleExpectedWrite(over: old, facts)
        case .ownSave: handleOwnSave(over: old, from: bases, change, facts)
        case .overwrite: handleOverwrite(of: old, facts)
        }
        compareWithHistory()
        return .done
    }

    // MARK: Before the verdict

    /// Whether to delay classifying a write, because a report of a save may still explain it.
    ///
    /// For example, Grace holds the article on a share, and saves. Ada's watcher sees the write
    /// before the record of that save, so it waits for the record instead of raising an alarm.
    private func awaitsExplanation(of change: PendingChange, _ facts: WriteFacts) -> Bool {
        let isKnownLocalWrite = facts.origin == .local && !facts.hasReporter
        if facts.verdict == .expected || isKnownLocalWrite { return false }
        let waited = age(of: startOfWait(for: change))
        if facts.holder == .colleague || facts.hasReporter { return waited < revisionDelay }
        // Wait briefly, because the editor's program updates its marker a moment after the file.
        return facts.verdict == .overwrite && waited < DocumentLimits.flicker
    }

    /// Returns when the wait for a report that explains the write began.
    ///
    /// The wait counts from the first write, unless the writes may be the holder's saves. For
    /// example, a script that writes every second would otherwise delay the alert forever.
    private func startOfWait(for change: PendingChange) -> Duration {
        let hasNewRecord = change.newsroom.lock?.lastRevision?.revision != lastSave?.revision
        let holderWritesThisFile = isMine || !setup.isCopy
        return hasNewRecord && holderWritesThisFile
            ? change.at : change.unexplainedSince ?? change.at
    }

    /// Whether to ask git if it made the write. For example, a `git pull` while a colleague holds
    /// the article looks like an overwrite.
    private func mayBeCheckout(_ change: PendingChange, _ facts: WriteFacts) -> Bool {
        let ignoresLock = facts.verdict == .overwrite && facts.holder == .colleague
        return (ignoresLock || facts.bypassesLastKnownLock) && setup.isCopy
            && change.isCheckout == nil
    }

    /// Records whether one of the editor's programs may have made the pending change.
    private mutating func attribute(_ stamp: FileStamp) {
        guard !watch.own.programs.isEmpty else { return }
        let time = now.monotonic
        // On a share, assume a formatter only for a local write: a colleague's may look the same.
        let isHere = setup.isCopy || origin == .local
        let isByOwnProgram = watch.own.programs.contains {
            $0.mayHaveSaved(stamp, at: time) || isHere && $0.hasJustSaved(before: stamp)
        }
        watch.writes.updateChange(isByOwnProgram: isByOwnProgram)
    }

    // MARK: After the verdict

    /// Keeps this editor's save as a version, and queues it for the daemon.
    ///
    /// If Grace's save arrived while Ada's window still showed the earlier text, Ada's save has
    /// overwritten it. Grace's text is then kept too, and both are notified.
    ///
    /// - Parameter bases: the base of each open program before this save.
    private mutating func handleOwnSave(
        over old: FileContent?, from bases: [String?], _ change: PendingChange, _ facts: WriteFacts
    ) {
        var base = old?.revision
        if facts.isSaveByOwnProgram, case let loaded?? = bases.first { base = loaded }
        let hasStaleWindow = bases.contains { $0 != old?.revision }
        if hasStaleWindow || newsroom.obstacle != nil { keep(old, because: .replaced) }
        if base != old?.revision, !watch.own.wasReportedOn, let save = othersSave(of: old?.revision)
        {
            reportStaleSave(over: save, from: base)
        }
        let isKept = keep(file.content, because: .saved)
        queueOwnSave(from: base, change, isByProgram: facts.isSaveByOwnProgram, isKept: isKept)
    }

    /// Keeps the old and the new text as versions, and alerts the editor to the overwrite.
    private mutating func handleOverwrite(of old: FileContent?, _ facts: WriteFacts) {
        let isKept = keep(old, because: .replaced)
        keep(file.content, because: .conflicting)
        if isByAnotherEditor(facts) {
            let place = facts.origin == .local ? "this machine" : "another machine"
            let name = facts.origin == .unknown ? "over it" : "on \(place)"
            storeConflict(
                heldText(old?.revision), text(revision, called: "the text written \(name)"))
        }
        let notice = ChangeNotice(article: article, kind: .written, revision: revision)
        raise(
            notice, under: lock, from: facts.origin, isKept: isKept, hasReporter: facts.hasReporter)
    }

    /// Whether an overwrite is a conflict between two editors.
    ///
    /// An overwrite from the holder's own machine is not. For example, if Ada holds the article in
    /// Vim and runs `sed` on it, she is warned, but both texts are hers.
    private func isByAnotherEditor(_ facts: WriteFacts) -> Bool {
        if facts.holder == .me { return facts.origin == .remote || facts.isReported }
        return facts.origin == .local || setup.isCopy
    }

    mutating func queueOwnSave(
        from base: String?, _ change: PendingChange, isByProgram: Bool, isKept: Bool
    ) {
        // A save by the editor's program while her agent holds the lock is a save without the lock.
        let ownClaim = isByProgram && isHeldByAgent ? nil : isMine ? lock?.claim : change.ownClaim
        if ownClaim != nil {
            watch.notices.forgetChanges()
            watch.lock.restartReservation()
        }
        queueSave(
            of: revision, from: base, under: ownClaim, isKept: isKept, isByProgram: isByProgram)
    }

    private mutating func handleExpectedWrite(over old: FileContent?, _ facts: WriteFacts) {
        if watch.own.programs.isEmpty, facts.holder == .nobody, !facts.isLastRevision {
            watch.writes.restart(with: file.stamp)
        }
        if facts.isReported || !facts.holderRecordsSaves || !watch.writes.conflicts.isEmpty {
            keep(old, because: .replaced)
        }
        if facts.predatesHandover { keep(file.content, because: .opened) }
        // A colleague held the article at the last contact. Keep this unknown text, because the
        // editor may have saved it in a program that leaves no marker.
        if facts.holder == .nobody, newsroom.obstacle != nil, facts.origin != .remote,
            revisions?.known.contains(revision ?? "") != true
        {
            keep(file.content, because: .conflicting)
        }
        compareWithHistory()
        guard let awaited = watch.notices.awaitedSave?.save, revisions != nil, missingSave == nil
        else {
            return
        }
        watch.notices.stopExpecting()
        guard facts.isLastRevision || facts.origin == .remote || awaited.isUnnamed,
            !newsroom.hasReporter
        else { return }
        alert(.arrived(awaited))
        markAnnounced()
    }

    // MARK: The facts

    private func facts(about new: FileContent, _ stamp: FileStamp) -> WriteFacts {
        let change = watch.writes.change
        // Count the write as made under the lock even if that has just ended, as with `byline
        // edit`.
        let wasMine = isMine || change?.ownClaim != nil
        var facts = WriteFacts(
            holder: wasMine ? .me : newsroom.colleaguesLock == nil ? .nobody : .colleague)
        (facts.origin, facts.isByOwnProgram) = (origin, change?.isByOwnProgram)
        // An agent leaves no marker, so a write that no marker explains may be the agent's save.
        if isHeldByAgent, facts.isByOwnProgram == false { facts.isByOwnProgram = nil }
        // A local save is new even if its text equals one that was reported as an overwrite.
        let isSavedHere =
            setup.recognizesArrivals && watch.writes.activity.wasDownloaded == false
            && facts.isByOwnProgram == true
        facts.isReported = !isSavedHere && watch.notices.has(.change(new.revision))
        let isKnown = revisions?.known.contains(new.revision) == true
        // Treat a merge's result as the last save, although it is recorded only after the write.
        let isNewMerge = !isKnown && merge(into: new.revision) != nil
        facts.isLastRevision = lastSave?.revision == new.revision || isNewMerge
        guard !wasMine, let lock = newsroom.colleaguesLock else {
            facts.bypassesLastKnownLock =
                !wasMine && newsroom.obstacle != nil && setup.recognizesArrivals && !isKnown
                && watch.writes.activity.wasDownloaded == false && !watch.writes.activity.hasGap
                && change?.isCheckout != true
            // Another local program's write counts as an overwrite only while the buffer has
            // unsaved changes. Otherwise nothing is lost, and it may be a formatter.
            facts.hasReporter = newsroom.hasReporter && lock?.changes?.state.isUnsaved == true
            // While the daemon is unreachable, raise no alarm: the program may have recorded this
            // save.
            facts.isLateArrival =
                isKnown && watch.notices.awaitedSave != nil || mayBeGuestSave(stamp)
                || facts.hasReporter && revisions == nil
            if !setup.isCopy, watch.lock.isFromColleague, let lock {
                facts.predatesHandover =
                    change?.ownClaim == nil || stamp.changed < lock.since.since1970
            }
            return facts
        }
        let predatesLock =
            lock.openedRevision.map { $0 == new.revision }
            ?? (stamp.modified < lock.since.since1970)
        facts.isLateArrival =
            setup.isCopy
            && (isKnown || predatesLock || mayBeGuestSave(stamp) || change?.isCheckout == true)
            // A new file has overwritten nothing, unless the holder's text is known to differ.
            || file.content == nil && lock.openedRevision == nil
        facts.holderRecordsSaves =
            newsroom.isHolderWatching && (setup.isCopy || !lock.savesWithoutRevision)
            // A guest's saves arrive as downloads, so a local write cannot be hers.
            || newsroom.isHolderHostedElsewhere && setup.recognizesArrivals
                && watch.writes.activity.wasDownloaded == false && !watch.writes.activity.hasGap
        return facts
    }

    /// Whether a new text may be a guest's save that has just been synced. This is judged by its
    /// modification time, which sync tools preserve.
    private func mayBeGuestSave(_ stamp: FileStamp) -> Bool {
        guard let save = revisions?.guestSave, setup.isCopy else { return false }
        return stamp.modified < save.at.since1970 + DocumentLimits.fileClockLag
            && stamp.modified > file.stamp?.modified ?? .zero
    }
}
