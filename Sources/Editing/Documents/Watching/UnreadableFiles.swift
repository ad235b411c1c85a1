internal import BylineClient

/// Tracks a file that must not be opened while anybody may save it, as on SMB. Its size and time
/// stand in for its hash, and inotify events distinguish local saves from remote ones.
extension Document {
    /// Whether inotify has reported a write since the file's last change was classified.
    var wasWrittenHere: Bool { watch.writes.activity.wasDownloaded != nil }

    mutating func judgeUnreadWrite(_ change: PendingChange, _ stamp: FileStamp) -> Progress {
        guard age(of: watch.writes.lastTouched) > DocumentLimits.settle else { return .done }
        if !wasWrittenHere, stamp.size == file.stamp?.size,
            stamp.modified == file.stamp?.modified
                || age(of: watch.writes.lastTouched) < DocumentLimits.lateTime
        {
            accept(nil)
            return .done
        }
        let notice = ChangeNotice(article: article, kind: .written, bytes: stamp.size)
        let (origin, age) = (origin, age(of: change.at))
        // Count a local write as made under the lock even if the lock ended right after it.
        let wasMine = isMine || origin == .local && change.ownClaim != nil
        var facts = WriteFacts(
            holder: wasMine ? .me : newsroom.obstacle == nil ? .nobody : .colleague, origin: origin,
            isByOwnProgram: origin == .local && !watch.own.programs.isEmpty
                && !isHeldByAgent && (wasMine || newsroom.obstacle == nil) ? true : nil,
            isReported: origin != .local && watch.notices.has(.change(notice.outcome)),
            holderRecordsSaves: false)
        if wasMine, origin == .local, newsroom.hasReporter || change.newsroom.hasReporter {
            // Attribute the write to the program that reports its saves, unless that program still
            // reports the same unsaved changes as before.
            let before = change.newsroom.lock?.changes
            facts.hasReporter = true
            facts.isLastRevision =
                before?.state != .unsaved || lock?.changes != before || !newsroom.isLive
                || before.map { $0.since.since1970 > now.wall - age - DocumentLimits.flicker }
                    == true
        }
        // Delay the alarm: the writer's watcher or program may still report this write.
        let patience =
            facts.hasReporter
            ? revisionDelay : origin == .local ? .zero : DocumentLimits.flicker
        guard facts.verdict != .overwrite || age >= patience else { return .done }
        let wasOutdated = watch.own.programs.contains {
            $0.hasMissedWrite && $0.hasWrittenEnough(for: stamp)
        }
        markUnreadWrite(isMissed: origin != .local && facts.verdict != .ownSave)
        accept(nil)
        if facts.isReported, isMine { markAnnounced() }
        watch.writes.markText(isOwn: facts.verdict == .ownSave)
        warnOfSaveUnderOldName(isOwnSave: watch.writes.isOwnText || facts.isLastRevision)
        switch facts.verdict {
        case .expected: break
        case .ownSave:
            watch.writes.touch(at: now.monotonic)
            if wasOutdated { reportStaleSave(over: nil, from: nil) }
            queueOwnSave(
                from: nil, change, isByProgram: facts.isByOwnProgram == true, isKept: false)
        case .overwrite:
            raise(
                notice, under: lock, from: origin == .local ? .local : .remote, isKept: false,
                hasReporter: facts.hasReporter)
        }
        return .done
    }

    /// Takes the file's current state as known when this editor gets the lock. For an unreadable
    /// file, the previous holder's last save would otherwise look like an overwrite.
    mutating func acceptPredecessorsSave() {
        guard !isSafeToRead, let signs = file.signs, !wasWrittenHere else { return }
        if signs.stamp?.size != file.stamp?.size { markUnreadWrite(isMissed: true) }
        file.stamp = signs.stamp
        watch.writes.skipChange(at: now.monotonic)
    }

    private mutating func markUnreadWrite(isMissed: Bool) {
        watch.own.updatePrograms { $0.markUnreadWrite(isMissed: isMissed) }
    }

    /// Reads the editor's last save to keep it and record its revision. Reading is safe only after
    /// the program has exited and before the lock is released.
    mutating func keepLastSave() -> Progress {
        guard setup.access == .whenIdle, file.signs != nil, file.stamp != nil,
            watch.writes.isOwnText,
            !watch.own.programs.isEmpty
        else { return .done }
        guard lookUp() == .done else { return .waiting }
        watch.writes.markText(isOwn: false)
        guard watch.own.state != .rewritten, !watch.own.programs.contains(where: \.signs.isRunning),
            let lock = history.records?.lock, lock.isEditorsOwn, lock.state == .held,
            // After a manual claim, a program unknown to the watcher may still be saving.
            lock.lasting != true || watch.lock.isFromColleague
        else { return .done }
        return ask(.lastSave, .read(isIdle: true))
    }

    mutating func keepAndQueueLastSave(_ content: FileContent?) {
        guard let content, let claim = history.records?.lock?.claim else { return }
        let isKept = keep(content, because: .saved)
        queueSave(of: content.revision, from: nil, under: claim, isKept: isKept, isByProgram: false)
    }
}
