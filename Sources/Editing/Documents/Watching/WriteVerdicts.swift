internal import BylineClient
internal import FileFacts

/// Classifies a write to the file as this editor's save, the arrival of a colleague's save, or an
/// overwrite that ignored the lock.
extension WatcherRole {
    mutating func judgeWrite(of new: FileContent, _ change: PendingChange, _ metadata: FileMetadata)
        -> Progress
    {
        if change.author != .ownProgram { attribute(metadata) }
        let facts = facts(about: new, metadata)
        if awaitsExplanation(of: change, facts) { return .done }
        if mayBeCheckout(change, facts) { return file.ask(.git, .askGit) }

        let old = file.content
        let bases = own.programs.map(\.base)
        let hasDownload = writes.activity.hasDownload
        accept(new, isOwnSave: facts.isSaveByOwnProgram)
        // After a save by the holder, forget the reported overwrites, so that a repetition of the
        // same overwrite raises a new alert.
        if facts.isLastRevision { alerts.forgetChanges() }
        if facts.isHoldersText { alerts.holdersWrite = Timestamp(since1970: now.wall) }
        let isRecordedOwnSave = facts.isLastRevision && file.lastSave?.by.isSelf == true
        warnOfSaveUnderOldName(isOwnSave: facts.verdict == .ownSave || isRecordedOwnSave)
        switch facts.verdict {
        case .expected:
            recordUndoing(of: old, from: bases, facts)
            handleExpectedWrite(over: old, facts)
        case .ownSave:
            handleOwnSave(over: old, from: bases, afterDownload: hasDownload, change, facts)
        case .overwrite: handleOverwrite(of: old, facts)
        }
        file.compareWithHistory()
        return .done
    }

    // MARK: Before the verdict

    /// Whether to delay classifying a write, because a report of a save may still explain it.
    ///
    /// For example, Grace holds the article on a share, and saves. Ada's watcher sees the write
    /// before the record of that save, so it waits for the record instead of raising an alert.
    private func awaitsExplanation(of change: PendingChange, _ facts: WriteFacts) -> Bool {
        let isKnownLocalWrite = facts.origin == .local && !facts.hasReporter
        if facts.verdict == .expected || isKnownLocalWrite { return false }
        // The watcher follows LibreOffice only while Byline's extension is off, so no report of the
        // save will come. If the save were delayed, colleagues would take it for an overwrite.
        let isOnlyOffice = own.programs.allSatisfy { $0.program == .libreOffice }
        if facts.holder == .me, facts.isSaveByOwnProgram, isOnlyOffice { return false }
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
        let hasNewRecord =
            change.articleView.lock?.lastRevision?.revision != file.lastSave?.revision
        let holderWritesThisFile = isMine || !file.setup.isCopy
        if hasNewRecord, holderWritesThisFile { return change.at }
        return change.unexplainedSince ?? change.at
    }

    /// Whether to ask git if it made the write. For example, a `git pull` while a colleague holds
    /// the article looks like an overwrite.
    private func mayBeCheckout(_ change: PendingChange, _ facts: WriteFacts) -> Bool {
        guard file.setup.isCopy, change.git == .unasked else { return false }
        let ignoresLock = facts.verdict == .overwrite && facts.holder == .colleague
        return ignoresLock || facts.bypassesLastKnownLock
    }

    /// Records whether one of the editor's programs may have made the pending change.
    private mutating func attribute(_ metadata: FileMetadata) {
        guard !own.programs.isEmpty else { return }
        let time = now.monotonic
        // On a share, assume a formatter only for a local write: a colleague's may look the same.
        let isHere = file.setup.isCopy || origin == .local
        let isByOwnProgram = own.programs.contains { program in
            let mayBeFormatter = isHere && program.hasJustSaved(before: metadata)
            return program.mayHaveSaved(metadata, at: time) || mayBeFormatter
        }
        writes.updateChange(author: isByOwnProgram ? .ownProgram : .otherProgram)
    }

    // MARK: After the verdict

    /// Keeps this editor's save as a version, and queues it for the daemon.
    ///
    /// If Grace's save arrived while Ada's window still showed the earlier text, Ada's save has
    /// overwritten it. Grace's text is then kept too, and both are notified.
    ///
    /// - Parameters:
    ///   - bases: the base of each open program before this save.
    ///   - afterDownload: whether the save has replaced a download that was not classified yet.
    private mutating func handleOwnSave(
        over old: FileContent?, from bases: [String?], afterDownload: Bool,
        _ change: PendingChange, _ facts: WriteFacts
    ) {
        var base = old?.revision
        if facts.isSaveByOwnProgram, case let loaded?? = bases.first { base = loaded }
        let hasStaleWindow = bases.contains { $0 != old?.revision }
        if hasStaleWindow || articleView.blockingLock != nil { file.keep(old, because: .replaced) }
        if base != old?.revision, !own.wasReportedOn, let save = file.othersSave(of: old?.revision)
        {
            file.reportStaleSave(over: save, from: base)
        }
        let isKept = file.keep(file.content, because: .saved)
        let mayBeWindowsText = facts.isSaveByOwnProgram && !own.wasReportedOn
        if !mayBeWindowsText, base == old?.revision { base = unseenOwnSave(after: old) ?? base }
        let mayHaveUnseenBase = file.setup.isCopy ? afterDownload : !mayBeWindowsText
        if mayHaveUnseenBase { recordMissedOverwrites(besides: base) }
        queueOwnSave(from: base, change, isByProgram: facts.isSaveByOwnProgram, isKept: isKept)
    }

    /// Marks the reported overwrites as possibly undone, because this save may have been made from
    /// one of them instead of from its assumed base.
    ///
    /// For example, Grace adds a sentence on a share in spite of Ada's lock. Ada's script cuts it
    /// before her watcher has read the file. A merge based on the text before both writes would put
    /// the sentence back.
    private mutating func recordMissedOverwrites(besides base: String?) {
        for revision in alerts.reportedRevisions where revision != base {
            file.emit(.storeUndoneText(revision: revision))
        }
    }

    /// Returns a save that the editor's program has recorded, and that was replaced before the
    /// watcher read it. For example, a formatter runs a moment after Neovim has saved.
    private func unseenOwnSave(after old: FileContent?) -> String? {
        guard let lastSave = file.lastSave, lastSave.by.isSelf, lastSave.by.isThisEditor,
            let old, lastSave.base == old.revision,
            let written = old.metadata?.changed, written < lastSave.at.since1970
        else { return nil }
        return lastSave.revision
    }

    /// Keeps the old and the new text as versions, and alerts the editor to the overwrite.
    private mutating func handleOverwrite(of old: FileContent?, _ facts: WriteFacts) {
        let isKept = file.keep(old, because: .replaced)
        file.keep(file.content, because: .conflicting)
        if isByAnotherEditor(facts) {
            let origin: TextOrigin =
                switch facts.origin {
                case .local: .writtenHere
                case .unknown: .writtenOver
                default: .writtenElsewhere
                }
            file.storeConflict(file.heldText(old?.revision), file.text(revision, origin: origin))
        }
        let message = ChangeMessage(article: file.article, kind: .written, revision: revision)
        raise(
            message, under: lock, from: facts.origin, isKept: isKept, hasReporter: facts.hasReporter
        )
    }

    /// Whether an overwrite is a conflict between two editors.
    ///
    /// An overwrite from the holder's own machine is not. For example, if Ada holds the article in
    /// Vim and runs `sed` on it, she is warned, but both texts are hers.
    private func isByAnotherEditor(_ facts: WriteFacts) -> Bool {
        if facts.holder == .me { return facts.origin == .remote || facts.isReported }
        return facts.origin == .local || file.setup.isCopy
    }

    mutating func queueOwnSave(
        from base: String?, _ change: PendingChange, isByProgram: Bool, isKept: Bool
    ) {
        let ownClaim = claimOfSave(change, isByProgram: isByProgram)
        if ownClaim != nil {
            alerts.forgetChanges()
            watchedLock.restartTimeToOpen()
        }
        file.queueSave(
            of: revision, from: base, under: ownClaim, isKept: isKept, isByProgram: isByProgram)
    }

    /// Returns the claim under which this editor made a save; nil for a save without the lock.
    private func claimOfSave(_ change: PendingChange, isByProgram: Bool) -> String? {
        // A save by the editor's program while her agent holds the lock is a save without the lock.
        if isByProgram, file.isHeldByAgent { return nil }
        return isMine ? lock?.claim : change.ownClaim
    }

    /// Marks an overwrite as undone if a write has replaced it with the last revision, and the
    /// editor may have loaded the overwrite first.
    ///
    /// For example, Grace adds a sentence in spite of Ada's lock. Ada reloads, cuts it, and saves.
    /// If Ada's program has not reloaded, she has never had that sentence, and a merge may add it.
    private mutating func recordUndoing(
        of old: FileContent?, from bases: [String?], _ facts: WriteFacts
    ) {
        guard let old, facts.isLastRevision, facts.origin != .remote, !articleView.hasReporter,
            let lastSave = file.lastSave, let written = old.metadata?.changed,
            written > lastSave.at.since1970
        else { return }
        let mayHaveLoaded = bases.isEmpty ? facts.holder == .me : bases.contains(old.revision)
        if mayHaveLoaded { file.emit(.storeUndoneText(revision: old.revision)) }
    }

    private mutating func handleExpectedWrite(over old: FileContent?, _ facts: WriteFacts) {
        if own.programs.isEmpty, facts.holder == .nobody, !facts.isLastRevision {
            writes.restart(with: file.metadata)
        }
        if facts.isReported || !facts.holderRecordsSaves || !writes.conflicts.isEmpty {
            file.keep(old, because: .replaced)
        }
        if facts.predatesHandover { file.keep(file.content, because: .opened) }
        // A colleague held the article at the last contact. Keep this unknown text, because the
        // editor may have saved it in a program that leaves no marker.
        if facts.holder == .nobody, articleView.blockingLock != nil, facts.origin != .remote,
            !file.isKnown(revision)
        {
            file.keep(file.content, because: .conflicting)
        }
        file.compareWithHistory()
        guard let awaited = alerts.awaitedSave?.save, file.revisions != nil,
            file.missingSave == nil
        else {
            return
        }
        alerts.stopExpecting()
        let mayBeAwaitedSave = facts.isLastRevision || facts.origin == .remote || awaited.isUnnamed
        guard mayBeAwaitedSave, !articleView.hasReporter else { return }
        file.alert(.arrived(awaited))
        markAnnounced()
    }

    // MARK: The facts

    private func facts(about new: FileContent, _ metadata: FileMetadata) -> WriteFacts {
        // Count the write as made under the lock even if that has just ended, as with `byline
        // edit`.
        let wasMine = isMine || writes.change?.ownClaim != nil
        var facts = WriteFacts(
            holder: .init(isMe: wasMine, isColleague: articleView.colleaguesLock != nil))
        facts.origin = origin
        facts.author = author
        facts.isReported = isReportedAsOverwrite(new)
        facts.isLastRevision = isLastRevision(new)
        if !wasMine, let lock = articleView.colleaguesLock {
            facts.isLateArrival = mayArriveLate(new, metadata, under: lock)
            facts.holderRecordsSaves = wouldHaveRecordedSave(holderOf: lock)
            return facts
        }
        facts.bypassesLastKnownLock = !wasMine && bypassesLastKnownLock(new)
        // Another local program's write counts as an overwrite only while the buffer has unsaved
        // changes. Otherwise nothing is lost, and it may be a formatter.
        facts.hasReporter = if let lock { articleView.hasReporter && lock.isUnsaved } else { false }
        let isAwaitedSave = file.isKnown(new.revision) && alerts.awaitedSave != nil
        // While the daemon is unreachable, raise no alert: the program may have recorded this save.
        let mayBeRecordedUnseen = facts.hasReporter && file.revisions == nil
        facts.isLateArrival = isAwaitedSave || mayBeRecordedUnseen || mayBeGuestSave(metadata)
        facts.predatesHandover = predatesHandover(metadata)
        return facts
    }

    private var author: WriteAuthor {
        guard let author = writes.change?.author else { return .unknown }
        // An agent leaves no marker, so a write that no marker explains may be the agent's save.
        return file.isHeldByAgent && author == .otherProgram ? .unknown : author
    }

    /// Whether the last write is known not to be a sync tool's download, which requires a folder in
    /// which every download is recognized.
    private var isNoDownload: Bool {
        file.setup.recognizesArrivals && writes.activity.lastWrite == .local
    }

    /// Whether a local program made the write, and no missed event can hide a later download.
    private var isCertainlyLocal: Bool { isNoDownload && !writes.activity.hasGap }

    private func isReportedAsOverwrite(_ new: FileContent) -> Bool {
        // A local save is new even if its text equals one that was reported as an overwrite.
        if isNoDownload, author == .ownProgram { return false }
        return alerts.has(.change(new.revision))
    }

    private func isLastRevision(_ new: FileContent) -> Bool {
        // Treat a merge's result as the last save, although it is recorded only after the write.
        let isNewMerge = !file.isKnown(new.revision) && file.merge(into: new.revision) != nil
        return file.lastSave?.revision == new.revision || isNewMerge
    }

    /// Whether a local program wrote a new text while the last known lock kept this editor out.
    private func bypassesLastKnownLock(_ new: FileContent) -> Bool {
        guard articleView.blockingLock != nil, isCertainlyLocal else { return false }
        return !file.isKnown(new.revision) && writes.change?.git != .checkout
    }

    /// Whether the file on a share was written before a colleague passed the lock to this editor.
    private func predatesHandover(_ metadata: FileMetadata) -> Bool {
        guard !file.setup.isCopy, watchedLock.isFromColleague, let lock else { return false }
        let wasSeenBeforeClaim = writes.change?.ownClaim == nil
        return wasSeenBeforeClaim || metadata.changed < lock.since.since1970
    }

    /// Whether a write under a colleague's lock may only deliver a text that existed before.
    ///
    /// For example, Grace saves, and later claims the article again. Syncthing then delivers that
    /// save to Ada's copy. The file changes under Grace's lock, but nothing is overwritten.
    private func mayArriveLate(_ new: FileContent, _ metadata: FileMetadata, under lock: Lock)
        -> Bool
    {
        // A new file has overwritten nothing, unless the holder's text is known to differ.
        if file.content == nil, lock.openedRevision == nil { return true }
        guard file.setup.isCopy else { return false }
        if file.isKnown(new.revision) || mayBeGuestSave(metadata) { return true }
        if writes.change?.git == .checkout { return true }
        if let opened = lock.openedRevision { return opened == new.revision }
        return metadata.modified < lock.since.since1970
    }

    /// Whether a save by the colleague who holds the lock would have been recorded, so that an
    /// unrecorded write cannot be hers.
    private func wouldHaveRecordedSave(holderOf lock: Lock) -> Bool {
        let recordsRevisions = file.setup.isCopy || !lock.savesWithoutRevision
        if articleView.isHolderWatching, recordsRevisions { return true }
        // Her saves arrive as downloads, unless she is a guest who writes into this copy.
        return isCertainlyLocal && !articleView.isHolderHostedHere
    }

    /// Whether a new text may be a guest's save that has just been synced. This is judged by its
    /// modification time, which sync tools preserve.
    private func mayBeGuestSave(_ metadata: FileMetadata) -> Bool {
        guard let save = file.revisions?.guestSave, file.setup.isCopy else { return false }
        let previous = file.metadata?.modified ?? .zero
        let latest = save.at.since1970 + DocumentLimits.fileClockLag
        return previous < metadata.modified && metadata.modified < latest
    }
}
