internal import BylineClient

/// Detects a change of the file, and lets it finish before it is classified as a save or overwrite.
extension WatcherRole {
    mutating func compareWithLastScan() {
        let metadata = file.status?.metadata
        // Where the file cannot be read, an inotify event may be the only sign of a save.
        let hasUnreadSave = !file.isSafeToRead && wasWrittenHere && metadata != nil
        guard metadata != file.metadata || hasUnreadSave else {
            writes.conclude()
            own.updatePrograms { [revision, now] in
                $0.detectReload(
                    metadata, revision: revision, at: now.monotonic)
            }
            return
        }
        file.scanAgain(within: DocumentLimits.busyPause)
        writes.updateChange(isMoving: false)
        let earlier = writes.change
        guard earlier == nil || earlier?.metadata != metadata else { return }
        // This write has replaced content that was not classified yet, so keep that content as a
        // version.
        file.keep(earlier?.content, because: earlier?.author == .ownProgram ? .saved : .conflicting)
        let change = PendingChange(
            metadata: metadata, at: now.monotonic, articleView: earlier?.articleView ?? articleView,
            ownClaim: isMine ? lock?.claim : watchedLock.lastOwnClaim,
            unexplainedSince: earlier?.firstUnexplainedWrite)
        writes.beginChange(change)
    }

    /// Classifies the pending change as a save, an overwrite or a removal, once the file has
    /// stopped changing.
    mutating func judgeChange() -> Progress {
        guard let change = writes.change, !change.isMoving else { return .done }
        let isUnfinished = own.programs.contains {
            $0.isSaving(change.metadata, over: file.metadata, at: now.monotonic)
        }
        if isUnfinished, age(of: change.at) < DocumentLimits.slowSave { return .done }
        guard let metadata = change.metadata else {
            return age(of: change.at) < DocumentLimits.flicker ? .done : judgeDisappearance(change)
        }
        guard age(of: change.at) >= DocumentLimits.settle else { return .done }
        guard file.isSafeToRead else { return judgeUnreadWrite(change, metadata) }
        guard let new = change.content else { return file.ask(.change, .read(isIdle: false)) }
        return file.lookUp() == .done ? judgeWrite(of: new, change, metadata) : .waiting
    }

    mutating func attachToPendingChange(_ content: FileContent?) {
        guard let content else { return accept(nil) }
        if content.metadata != writes.change?.metadata {
            writes.updateChange(isMoving: true)
        } else if content.digest != file.content?.digest {
            writes.updateChange(content: content)
        } else {
            // The content is unchanged, so update only the metadata. A save may still be in
            // progress.
            file.setKnown(content.metadata, content: file.content)
            recordUndoingByRewrite()
            writes.conclude()
        }
    }

    /// Marks each outdated window's text as possibly undone, after a local write of the same text.
    ///
    /// For example, Grace's text replaces Ada's in her copy. Ada edits her old window until it
    /// equals Grace's text, and saves. A merge would put back what she has cut.
    private mutating func recordUndoingByRewrite() {
        guard writes.activity.lastWrite == .local else { return }
        for base in own.programs.compactMap(\.base) where base != revision {
            file.emit(.storeUndoneText(revision: base))
        }
    }

    /// How long the holder's save may take to be recorded.
    var revisionDelay: Duration {
        guard let lock, lock.mayBeSaving else { return DocumentLimits.revisionDelay }
        return DocumentLimits.windowRevisionDelay
    }

    var origin: ChangeOrigin {
        if writes.activity.lastWrite == .download { return .remote }
        guard !writes.activity.hasGap, let status = file.status, status.tellsLocalChanges else {
            return .unknown
        }
        if writes.activity.wasChanged { return .local }
        return own.programs.contains(where: \.status.bypassesWatch) ? .unknown : .remote
    }

    /// Makes the pending change the file's known state.
    mutating func accept(_ new: FileContent?, isOwnSave: Bool = false) {
        own.updatePrograms { [now] in
            $0.resetSignsOfSave(
                new?.revision, isOwnSave: isOwnSave, at: now.monotonic)
        }
        file.setKnown(writes.change?.metadata, content: new)
        writes.conclude()
        alerts.forget(.rename)
        // The file exists again, so a later deletion or rename must be reported again.
        if file.metadata != nil { alerts.forget(.change(ChangeMessage.nothing)) }
    }

}
