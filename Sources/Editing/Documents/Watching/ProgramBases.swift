internal import BylineClient

/// Follows what the text of each program with a marker was made from.
extension Document {
    /// Gives a program that has just been found its base.
    mutating func findBase(ofProgramAt index: Int) {
        var program = watch.own.programs[index]
        defer { watch.own.programs[index] = program }
        guard program.base == nil else { return }
        let stamp = file.signs?.stamp
        if let stored = program.signs.storedBase, stamp.map(program.seemsToHaveRead) != true {
            program.base = stored
        } else {
            program.base = revision
            program.hasLoadedChange = stamp != file.stamp && stamp.map(program.isMarked) == true
        }
    }

    /// Has the file judged as a save if her program wrote it before it was found, as "save as"
    /// does. The kernel's report of that may come a look later.
    mutating func noteSaveAs() {
        guard let first = watch.writes.firstStamp, first == file.stamp, first == file.signs?.stamp,
            let index = watch.own.programs.firstIndex(where: \.signs.hasWritten)
        else { return }
        (watch.writes.firstStamp, file.stamp, file.content, watch.writes.activity) = (
            nil, nil, nil, .written
        )
        watch.own.programs[index].base = nil
        watch.own.programs[index].isSavingAs = true
    }

    mutating func storeBases() {
        for (index, program) in watch.own.programs.enumerated() {
            // The marker of Emacs and Kate begins with a change of the current text.
            let hasNone =
                [.emacs, .kate].contains(program.program) && !program.hasOwnMarker
                || program.closed != nil && program.program != .nano
            let base = hasNone ? nil : program.base
            guard exchange(&watch.own.programs[index].storedBase, with: base) != base else {
                continue
            }
            emit(.storeBase(base.map { Base(revision: $0) }, program: program.id))
        }
    }

    /// Tells the editor who has the lock that her program has an older text than the file.
    mutating func warnOfOutdatedText() -> Bool {
        guard lock?.isEditorsOwn == true, watch.writes.change == nil, !watch.own.wasReportedOn
        else {
            return true
        }
        for (index, program) in watch.own.programs.enumerated()
        where program.closed == nil && !program.isBlocked && program.announcedFile != file.stamp
            && (program.base != revision || program.hasMissedWrite)
        {
            guard lookUp() else { return false }
            let save = othersSave(of: revision)
            guard save != nil || program.hasMissedWrite else { continue }
            watch.own.programs[index].announcedFile = file.stamp
            alert(.outdated(save))
        }
        return true
    }

    /// The editor has just been told of the file's new text.
    mutating func noteAnnouncement() {
        for index in watch.own.programs.indices {
            watch.own.programs[index].announcedFile = file.stamp
        }
    }

    /// Records that git has discarded this editor's last save. Colleagues would wait for it.
    mutating func recordRevert() -> Bool {
        guard setup.isCopy, newsroom.isLive, lock == nil, watch.writes.change == nil,
            claim.save == nil
        else { return true }
        guard lookUp() else { return false }
        guard let revision, let last = lastSave, last.revision != revision,
            history.records?.lock == nil, history.records?.revert == file.stamp
        else { return true }
        history.restart = nil
        noteSave(of: revision, from: last.revision, under: nil, isKept: false, isByProgram: false)
        claim.save?.isRevert = true
        lookAgain(within: DocumentLimits.busyPause)
        return true
    }
}
