internal import BylineClient

/// Judges what happens to the file: a save, the arrival of one, or a change in spite of the lock.
extension Document {
    mutating func compareWithLastScan() {
        let stamp = file.signs?.stamp
        // Without a hash, the kernel's report may be the only sign of a save.
        guard stamp != file.stamp || !isSafeToRead && wasWrittenHere && stamp != nil else {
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
        // What was still waiting for its verdict is gone from the disk now.
        keep(earlier?.content, because: earlier?.isByOwnProgram == true ? .saved : .conflicting)
        let change = PendingChange(
            stamp: stamp, at: now.monotonic, newsroom: earlier?.newsroom ?? newsroom,
            ownClaim: isMine ? lock?.claim : watch.lock.lastOwnClaim,
            unexplainedSince: earlier.flatMap {
                $0.unexplainedSince ?? ($0.content == nil ? nil : $0.at)
            })
        watch.writes.beginChange(change)
    }

    /// Judges a change once it has settled.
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
            // Only its times have changed, possibly in the middle of a save.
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

    mutating func accept(_ new: FileContent?, isOwnSave: Bool = false) {
        watch.own.updatePrograms { [now] in
            $0.resetSignsOfSave(
                new?.revision, isOwnSave: isOwnSave, at: now.monotonic)
        }
        (file.stamp, file.content) = (watch.writes.change?.stamp, new)
        watch.writes.conclude()
        // A file that is back can go again.
        if file.stamp != nil { watch.notices.forget(.change(ChangeNotice.nothing)) }
    }

    /// Notes whether one of the editor's programs can have written the file.
    private mutating func attribute(_ stamp: FileStamp) {
        guard !watch.own.programs.isEmpty else { return }
        let time = now.monotonic
        // On a share, a colleague's write may look like that of a formatter.
        let isHere = setup.isCopy || origin == .local
        let isByOwnProgram = watch.own.programs.contains {
            $0.mayHaveSaved(stamp, at: time) || isHere && $0.hasJustSaved(before: stamp)
        }
        watch.writes.updateChange(isByOwnProgram: isByOwnProgram)
    }

    private mutating func judgeWrite(
        of new: FileContent, _ change: PendingChange, _ stamp: FileStamp
    ) -> Progress {
        if change.isByOwnProgram != true { attribute(stamp) }
        let facts = facts(about: new, stamp)
        // The record of the save, or the sign of a save here, may be on its way.
        let patience =
            facts.holder == .colleague || facts.hasReporter
            ? revisionDelay
            : facts.verdict == .overwrite ? DocumentLimits.flicker : .zero
        let isCertain = facts.origin == .local && !facts.hasReporter
        // A program that keeps saving must not put the verdict off, unless it is the holder's.
        let hasNoRecord = change.newsroom.lock?.lastRevision?.revision == lastSave?.revision
        let since =
            (hasNoRecord || setup.isCopy && !isMine ? change.unexplainedSince : nil) ?? change.at
        guard facts.verdict == .expected || isCertain || age(of: since) >= patience else {
            return .done
        }
        if facts.verdict == .overwrite && facts.holder == .colleague || facts.bypassesLastKnownLock,
            setup.isCopy,
            change.isCheckout == nil
        {
            return ask(.git, .askGit)
        }
        let old = file.content
        let isByProgram = facts.verdict == .ownSave && facts.isByOwnProgram == true
        let base = (isByProgram ? watch.own.programs.first?.base : nil) ?? old?.revision
        let hasMissedText = watch.own.programs.contains { $0.base != old?.revision }
        accept(new, isOwnSave: isByProgram)
        // After a save by the holder, the same overwrite would be news again.
        if facts.isLastRevision { watch.notices.forgetChanges() }
        warnOfSaveUnderOldName(
            isOwnSave: facts.verdict == .ownSave
                || facts.isLastRevision && lastSave?.by.isSelf == true)
        switch facts.verdict {
        case .expected: handleExpectedWrite(over: old, facts)
        case .ownSave:
            if hasMissedText || newsroom.obstacle != nil { keep(old, because: .replaced) }
            if base != old?.revision, !watch.own.wasReportedOn,
                let save = othersSave(of: old?.revision)
            {
                reportStaleSave(over: save, from: base)
            }
            queueOwnSave(
                from: base, change, isByProgram: isByProgram, isKept: keep(new, because: .saved))
        case .overwrite:
            let isKept = keep(old, because: .replaced)
            keep(new, because: .conflicting)
            // A change by another program of the holder competes with nobody.
            if facts.holder == .me
                ? facts.origin == .remote || facts.isReported
                : facts.origin == .local || setup.isCopy
            {
                let place = facts.origin == .local ? "this machine" : "another machine"
                let name = facts.origin == .unknown ? "over it" : "on \(place)"
                storeConflict(
                    heldText(old?.revision), text(new.revision, called: "the text written \(name)"))
            }
            let notice = ChangeNotice(article: article, kind: .written, revision: new.revision)
            raise(
                notice, under: lock, from: facts.origin, isKept: isKept,
                hasReporter: facts.hasReporter)
        }
        compareWithHistory()
        return .done
    }

    mutating func queueOwnSave(
        from base: String?, _ change: PendingChange, isByProgram: Bool, isKept: Bool
    ) {
        // The editor's program has no part in an agent's claim.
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
        // Under a lock that is only last known, a program without a marker may have saved it.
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
        guard facts.isLastRevision || facts.origin == .remote, !newsroom.hasReporter else { return }
        alert(.arrived(awaited))
        markAnnounced()
    }

    private func facts(about new: FileContent, _ stamp: FileStamp) -> WriteFacts {
        let change = watch.writes.change
        // The lock may have ended right after the save, as under `byline edit`.
        let wasMine = isMine || change?.ownClaim != nil
        var facts = WriteFacts(
            holder: wasMine ? .me : newsroom.colleaguesLock == nil ? .nobody : .colleague)
        (facts.origin, facts.isByOwnProgram) = (origin, change?.isByOwnProgram)
        // An agent writes without a marker.
        if isHeldByAgent, facts.isByOwnProgram == false { facts.isByOwnProgram = nil }
        facts.isReported = watch.notices.has(.change(new.revision))
        facts.isLastRevision = lastSave?.revision == new.revision
        let isKnown = revisions?.known.contains(new.revision) == true
        guard !wasMine, let lock = newsroom.colleaguesLock else {
            facts.bypassesLastKnownLock =
                !wasMine && newsroom.obstacle != nil && setup.recognizesArrivals && !isKnown
                && watch.writes.activity.wasDownloaded == false && !watch.writes.activity.hasGap
                && change?.isCheckout != true
            // Over a saved buffer, another local program destroys nothing: it may be a formatter.
            facts.hasReporter = newsroom.hasReporter && lock?.changes?.state.isUnsaved == true
            // Without the daemon, a program's record of its save cannot be seen.
            facts.isLateArrival =
                isKnown && watch.notices.awaitedSave != nil || facts.hasReporter && revisions == nil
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
            setup.isCopy && (isKnown || predatesLock || change?.isCheckout == true)
            // A new file has overwritten nothing, unless the holder's text is known to differ.
            || file.content == nil && lock.openedRevision == nil
        facts.holderRecordsSaves =
            newsroom.isHolderWatching && (setup.isCopy || !lock.savesWithoutRevision)
        return facts
    }
}
