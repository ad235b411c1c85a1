internal import BylineClient
internal import FileFacts

/// Tracks a file that must not be opened while anybody may save it, as on SMB. Its size and time
/// stand in for its hash, and inotify events distinguish local saves from remote ones.
///
/// Without a read, less is known:
///
/// - A save has no revision, so a save from a stale window lists no conflict. The exceptions are a
///   last save that `keepLastSave` reads, `byline edit` and an agent's `saved` on `cifs`, and a
///   buffer that has the file's size.
/// - Markers are not read either. Vim and nano always show as possibly unsaved, and a document that
///   is open outside Byline is listed without a user's name.
/// - If a saved file's size differs from its buffer's, as in another encoding, the lock shows as
///   possibly unsaved until the editor reloads or closes the file.
/// - A save of the same size, within `DocumentLimits.lateTime` after a program has loaded or saved
///   the file, does not make that program stale.
extension WatcherRole {
    /// Whether inotify has reported a write since the file's last change was classified.
    var wasWrittenHere: Bool { writes.activity.lastWrite != nil }

    mutating func judgeUnreadWrite(_ change: PendingChange, _ metadata: FileMetadata) -> Progress {
        guard age(of: writes.lastTouched) > DocumentLimits.settle else { return .done }
        if isKnownText(metadata) {
            accept(nil)
            return .done
        }
        let message = ChangeMessage(article: file.article, kind: .written, bytes: metadata.size)
        let facts = facts(aboutUnread: change, message)
        if facts.verdict == .overwrite, age(of: change.at) < alarmDelay(facts) { return .done }
        let wasOutdated = own.programs.contains {
            $0.hasMissedWrite && $0.hasWrittenEnough(for: metadata)
        }
        markUnreadWrite(isMissed: facts.origin != .local && facts.verdict != .ownSave)
        accept(nil)
        if facts.isHoldersText { alerts.holdersWrite = Timestamp(since1970: now.wall) }
        if facts.isReported, isMine { markAnnounced() }
        writes.markText(isOwn: facts.verdict == .ownSave)
        warnOfSaveUnderOldName(isOwnSave: writes.isOwnText || facts.isLastRevision)
        switch facts.verdict {
        case .expected: break
        case .ownSave:
            writes.touch(at: now.monotonic)
            if wasOutdated { file.reportStaleSave(over: nil, from: nil) }
            queueOwnSave(
                from: nil, change, isByProgram: facts.author == .ownProgram, isKept: false)
        case .overwrite:
            raise(
                message, under: lock, from: facts.origin == .local ? .local : .remote,
                isKept: false,
                hasReporter: facts.hasReporter)
        }
        return .done
    }

    /// Whether the file is assumed to have its previous text, although its metadata differs.
    private func isKnownText(_ metadata: FileMetadata) -> Bool {
        guard !wasWrittenHere, metadata.size == file.metadata?.size else { return false }
        let mayBeLateTime = age(of: writes.lastTouched) < DocumentLimits.lateTime
        return metadata.modified == file.metadata?.modified || mayBeLateTime
    }

    private func facts(aboutUnread change: PendingChange, _ message: ChangeMessage) -> WriteFacts {
        let isLocal = origin == .local
        // Count a local write as made under the lock even if the lock ended right after it.
        let wasUnderOwnClaim = isLocal && change.ownClaim != nil
        let wasMine = isMine || wasUnderOwnClaim
        var facts = WriteFacts(
            holder: .init(isMe: wasMine, isColleague: articleView.blockingLock != nil),
            origin: origin,
            holderRecordsSaves: false)
        guard isLocal else {
            facts.isReported = alerts.has(.change(message.outcome))
            facts.isLateArrival = wasMissedBeforeClaim(change)
            return facts
        }
        if !own.programs.isEmpty, !file.isHeldByAgent, facts.holder != .colleague {
            facts.author = .ownProgram
        }
        let hasReporter = articleView.hasReporter || change.articleView.hasReporter
        if wasMine, hasReporter {
            facts.hasReporter = true
            facts.isLastRevision = mayBeReportersSave(change)
        }
        return facts
    }

    /// Whether a write that the watcher missed was made before this editor's lock began.
    ///
    /// For example, Ada's laptop cannot reach the share while Grace saves, and then claims the
    /// article. The change that it finds on its return is not Ada's save.
    private func wasMissedBeforeClaim(_ change: PendingChange) -> Bool {
        guard writes.activity.hasGap, !wasWrittenHere, let lock, let metadata = change.metadata
        else {
            return false
        }
        return metadata.modified < lock.since.since1970 - DocumentLimits.fileClockLag
    }

    /// Whether to attribute a local write to the program that reports its saves. The answer is yes,
    /// unless that program still reports the unsaved changes that it had before the write.
    private func mayBeReportersSave(_ change: PendingChange) -> Bool {
        guard articleView.isLive, let before = change.articleView.lock?.changes,
            before.state == .unsaved, lock?.changes == before
        else { return true }
        let written = now.wall - age(of: change.at)
        return before.since.since1970 > written - DocumentLimits.flicker
    }

    /// How long to delay the alert about an overwrite, because the writer's watcher or program may
    /// still report the write.
    private func alarmDelay(_ facts: WriteFacts) -> Duration {
        if facts.hasReporter { return revisionDelay }
        return facts.origin == .local ? .zero : DocumentLimits.flicker
    }

    /// Takes the file's current state as known when this editor gets the lock. For an unreadable
    /// file, the previous holder's last save would otherwise look like an overwrite.
    mutating func acceptPredecessorsSave() {
        guard !file.isSafeToRead, let status = file.status, !wasWrittenHere else { return }
        if status.metadata?.size != file.metadata?.size { markUnreadWrite(isMissed: true) }
        file.setKnown(status.metadata, content: file.content)
        writes.skipChange(at: now.monotonic)
    }

    private mutating func markUnreadWrite(isMissed: Bool) {
        own.updatePrograms { $0.markUnreadWrite(isMissed: isMissed) }
    }

    /// Reads the editor's last save to keep it and record its revision. Reading is safe only after
    /// the program has exited and before the lock is released.
    mutating func keepLastSave() -> Progress {
        guard file.setup.access == .whenIdle, file.status != nil, file.metadata != nil,
            writes.isOwnText,
            !own.programs.isEmpty
        else { return .done }
        guard file.lookUp() == .done else { return .waiting }
        writes.markText(isOwn: false)
        guard own.state != .rewritten, !own.programs.contains(where: \.status.isRunning),
            let lock = file.history.records?.lock, lock.isEditorsOwn, lock.state == .held
        else { return .done }
        // After a manual claim, a program unknown to the watcher may still be saving.
        if lock.isLasting { return .done }
        return file.ask(.lastSave, .read(isIdle: true))
    }

    mutating func keepAndQueueLastSave(_ content: FileContent?) {
        guard let content, let claim = file.history.records?.lock?.claim else { return }
        let isKept = file.keep(content, because: .saved)
        file.queueSave(
            of: content.revision, from: nil, under: claim, isKept: isKept, isByProgram: false)
    }
}
