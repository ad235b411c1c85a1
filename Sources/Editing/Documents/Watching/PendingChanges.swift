internal import BylineClient

/// Detects a change of the file, and lets it finish before it is classified as a save or overwrite.
extension Document {
    mutating func compareWithLastScan() {
        let stamp = file.signs?.stamp
        // Where the file cannot be read, an inotify event may be the only sign of a save.
        let hasUnreadSave = !isSafeToRead && wasWrittenHere && stamp != nil
        guard stamp != file.stamp || hasUnreadSave else {
            watch.writes.conclude()
            watch.own.updatePrograms { [revision, now] in
                $0.detectReload(
                    stamp, revision: revision, at: now.monotonic)
            }
            return
        }
        scanAgain(within: DocumentLimits.busyPause)
        watch.writes.updateChange(isMoving: false)
        let earlier = watch.writes.change
        guard earlier == nil || earlier?.stamp != stamp else { return }
        // This write has replaced content that was not classified yet, so keep that content as a
        // version.
        keep(earlier?.content, because: earlier?.isByOwnProgram == true ? .saved : .conflicting)
        let change = PendingChange(
            stamp: stamp, at: now.monotonic, newsroom: earlier?.newsroom ?? newsroom,
            ownClaim: isMine ? lock?.claim : watch.lock.lastOwnClaim,
            unexplainedSince: earlier?.firstUnexplainedWrite)
        watch.writes.beginChange(change)
    }

    /// Classifies the pending change as a save, an overwrite or a removal, once the file has
    /// stopped changing.
    mutating func judgeChange() -> Progress {
        guard let change = watch.writes.change, !change.isMoving else { return .done }
        let isUnfinished = watch.own.programs.contains {
            $0.isSaving(change.stamp, over: file.stamp, at: now.monotonic)
        }
        if isUnfinished, age(of: change.at) < DocumentLimits.slowSave { return .done }
        guard let stamp = change.stamp else {
            return age(of: change.at) < DocumentLimits.flicker ? .done : judgeDisappearance(change)
        }
        guard age(of: change.at) >= DocumentLimits.settle else { return .done }
        guard isSafeToRead else { return judgeUnreadWrite(change, stamp) }
        guard let new = change.content else { return ask(.change, .read(isIdle: false)) }
        return lookUp() == .done ? judgeWrite(of: new, change, stamp) : .waiting
    }

    mutating func attachToPendingChange(_ content: FileContent?) {
        guard let content else { return accept(nil) }
        if content.stamp != watch.writes.change?.stamp {
            watch.writes.updateChange(isMoving: true)
        } else if content.digest != file.content?.digest {
            watch.writes.updateChange(content: content)
        } else {
            // The content is unchanged, so update only the metadata. A save may still be in
            // progress.
            file.stamp = content.stamp
            watch.writes.conclude()
        }
    }

    /// How long the holder's save may take to be recorded.
    var revisionDelay: Duration {
        lock?.mayBeSaving == true
            ? DocumentLimits.windowRevisionDelay : DocumentLimits.revisionDelay
    }

    var origin: ChangeOrigin {
        if watch.writes.activity.wasDownloaded == true { return .remote }
        guard !watch.writes.activity.hasGap, file.signs?.tellsLocalChanges == true else {
            return .unknown
        }
        if watch.writes.activity.wasChanged { return .local }
        return watch.own.programs.contains(where: \.signs.bypassesWatch) ? .unknown : .remote
    }

    /// Makes the pending change the file's known state.
    mutating func accept(_ new: FileContent?, isOwnSave: Bool = false) {
        watch.own.updatePrograms { [now] in
            $0.resetSignsOfSave(
                new?.revision, isOwnSave: isOwnSave, at: now.monotonic)
        }
        file.stamp = watch.writes.change?.stamp
        file.content = new
        watch.writes.conclude()
        // The file exists again, so a later deletion or rename must be reported again.
        if file.stamp != nil { watch.notices.forget(.change(ChangeNotice.nothing)) }
    }

}
