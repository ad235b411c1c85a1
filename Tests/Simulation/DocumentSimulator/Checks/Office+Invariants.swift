internal import BylineClient
internal import Documents

extension Office {
    // MARK: D1

    func checkRead(of name: String, by client: SimulatedClient) {
        guard scenario.storage == .smb else { return }
        let isWaiting = client.document.setup.role == .writer
        let isHeld = client.machine.lock(of: name)?.holder.isSelf == true
        guard
            !isHeld
                || !isWaiting && client.machine.directory.busy > 0
                    && client.machine.program?.isDirty == true
        else { return }
        fail(
            .harmless,
            "\(client.machine.index) opens \(name) on SMB, which can make a save delete it")
    }

    func checkBlock(of name: String, on machine: Machine) {
        let hasRival = machine.lock(of: name)?.holder.isSelf == false
        guard !hasRival, !record.writes.contains(where: { $0.machine != machine.index }) else {
            return
        }
        fail(
            .harmless,
            "the save of \(machine.index) is blocked, although nobody else has had \(name)")
    }

    // MARK: D2

    // A known failure: an agent waits for a free article, and its editor opens it in Neovim and
    // types. A `sed` is then recorded as a save under the agent's lock.

    func checkReport(of save: Documents.Save, by client: SimulatedClient) {
        guard let text = Texts.text(of: save.revision),
            let write = record.writes.last(where: { $0.text == text })
        else { return }
        let machine = client.machine
        // A revert names the text that git has put back.
        if record.discarded.contains(Texts.text(of: save.base) ?? 0), client.isCheckedOut { return }
        if record.writes.contains(where: {
            $0.text == text && $0.machine == machine.index
                && [.program, .agent].contains($0.author)
        }) {
            return
        }
        // Without a program's report, whatever writes under her lock on her machine counts as hers.
        let isReportedOn = machine.program.map {
            $0.kind == .neovim && $0.isDirty && $0.lastTyped < write.at - .seconds(1)
        }
        guard
            client.document.setup.role == .buffer
                || isReportedOn == true && isUndisturbed
                    && !(machine.program?.isUnprotectedByChoice ?? false)
                || write.machine != machine.index && isUndisturbed && !write.author.ignoresLocks
        else { return }
        fail(
            .savedIsTrue,
            "\(machine.index) reports the text \(text) as a save of its program"
        )
    }

    // MARK: D5

    /// An editor who has released or given the article herself is exempt.
    func checkOpenDocuments() {
        for machine in machines {
            guard let program = machine.program, program.kind != .unmarked else { continue }
            let isHeld = [Directory.article, Directory.moved].contains {
                machine.lock(of: $0)?.isEditorsOwn == true
            }
            if program.isDirty, !isHeld, !isWarned(program, on: machine),
                !program.isUnprotectedByChoice
            {
                fail(
                    .noGhostLock,
                    "the changed text of \(machine.index) is neither locked nor warned of")
            }
            if program.isViewer, isHeld, !machine.hasTaken, record.lastDisturbance == nil {
                fail(.noGhostLock, "\(machine.index) only reads, but has taken the lock")
            }
            if program.isBlocked, machine.lock(of: program.name) == nil, !record.hasMoved,
                !machine.alerts.contains(where: { $0.alert == .saveBlocked })
            {
                fail(.noGhostLock, "the marker of \(machine.index) names a holder who has gone")
            }
        }
    }

    /// Records the tenures in which a program has shown the article for three seconds.
    func recordOpenings() {
        for machine in machines {
            guard let lock = machine.lock(of: machine.program?.name ?? Directory.article),
                lock.isEditorsOwn, lock.state == .held, isVisiblyOpen(under: lock, on: machine)
            else {
                machine.opening = nil
                continue
            }
            if machine.opening?.tenure != lock.since { machine.opening = (lock.since, now) }
            if let opening = machine.opening, now - opening.since >= .seconds(3) {
                machine.openedTenure = lock.since
            }
        }
    }

    /// Whether Byline can see the editor's program. An outdated buffer does not count, because the
    /// editor may close it in order to open the current text.
    private func isVisiblyOpen(under lock: Lock, on machine: Machine) -> Bool {
        // After a rename, the program has the new name's article open.
        guard let program = machine.program, machine.isAwake, machine.hasFolder,
            machine.directory.files[program.name] != nil
        else { return false }
        switch program.kind {
        case .unmarked, .emacs: return false
        case .vim, .nano, .libreOffice: return machine.watcher != nil && program.hasMarker
        case .neovim, .window:
            let last = lock.lastRevision.flatMap { Texts.text(of: $0.revision) } ?? program.text
            return program.server != nil && last == program.text
                && machine.directory.text(of: program.name) == program.text
        }
    }

    /// Checks the chosen locks after every program has closed. A lock may stay only if its editor
    /// has claimed or reserved it, or has not opened it since getting it.
    func checkLocksAtRest(where isChosen: (Lock) -> Bool) {
        let wasReserved = machines.contains { $0.acts.contains(.reserve) }
        for machine in machines {
            for name in [Directory.article, Directory.moved] {
                guard let lock = machine.lock(of: name), lock.holder.isSelf, isChosen(lock)
                else { continue }
                let isWanted = machine.acts.contains(.wait) || wasReserved && lock.isReserved
                let isUnopened = machine.hasTaken && machine.openedTenure != lock.since
                guard lock.lasting != true || !isWanted && !isUnopened else { continue }
                fail(.noGhostLock, "\(machine.index) still holds \(name), although all is closed")
            }
        }
    }

    // MARK: D3

    /// Exempt are a text that its own editor has overwritten or discarded, one that was saved or
    /// overwritten while that machine's watcher was not running, and one that was overwritten on
    /// SMB. On SMB, no copy is required.
    func checkTextsAtRest() {
        for write in record.writes
        where write.author == .program && texts.edition(of: write.text) == texts.edition {
            let machine = machines[write.machine]
            // A text that has led to a later one is lost only with that one.
            guard
                !record.writes.contains(where: {
                    $0.text != write.text && texts.leads(write.text, to: $0.text)
                }),
                ![Directory.article, Directory.moved].contains(where: {
                    machine.directory.text(of: $0) == write.text
                }),
                !isBeyondByline(write)
            else { continue }
            let isTold = isTold(of: write)
            let isKept =
                scenario.storage == .smb || machines.contains { $0.versions.contains(write.text) }
                || machine.directory.documents.contains {
                    machine.directory.text(of: $0) == write.text
                }
            if !isTold || !isKept {
                fail(
                    .noTextIsLost,
                    "the text \(write.text) of \(write.machine) has left the article "
                        + (isTold ? "without a copy" : "unnoticed")
                )
            }
        }
    }

    /// Whether its author has had a notice of this text, or of the one that has taken its place.
    private func isTold(of write: Record.Write) -> Bool {
        let machine = machines[write.machine]
        let successors =
            record.writes.filter { $0.replaced == write.text }.map(\.text)
            + [machine.directory.text(of: write.name)].compactMap(\.self)
        func isRival(_ text: Int?) -> Bool {
            guard let text, !texts.leads(text, to: write.text) else { return false }
            return successors.contains { texts.leads(text, to: $0) }
        }
        if machine.forks.contains(where: {
            texts.leads($0.own, to: write.text) && isRival($0.other)
        }) {
            return true
        }
        return machine.alerts.contains { alert, time in
            switch alert {
            case .replaced(let revision, _): Texts.text(of: revision) == write.text
            case .conflict(let conflict): Texts.text(of: conflict.file.revision) == write.text
            case .changed(let notice, _, _, _): isRival(Texts.text(of: notice.revision))
            case .savedWithoutLock, .savedOverNewer, .savedUnderOldName:
                record.writes.last {
                    $0.machine == write.machine && $0.author == .program && $0.at <= time
                }?.text == write.text
            default: false
            }
        }
    }

    /// The losses that the manual lists as limits.
    private func isBeyondByline(_ write: Record.Write) -> Bool {
        let rivals = record.writes.filter {
            $0.replaced == write.text && !texts.leads(write.text, to: $0.text)
        }
        return !write.isObserved || record.discarded.contains(write.text)
            || rivals.contains {
                // She has confirmed it herself, no watcher ran, or no hash shows what was replaced.
                $0.machine == write.machine || !$0.isObserved || scenario.storage == .smb
                    // D10 says when such a save must be reported.
                    || $0.author == .unmarkedProgram && $0.isLegitimate
            }
    }
}
