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

    func checkReport(of save: Documents.Save, by client: SimulatedClient) {
        guard let text = Texts.text(of: save.revision),
            let write = record.writes.last(where: { $0.text == text })
        else { return }
        let machine = client.machine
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
                || write.machine != machine.index && isUndisturbed && write.author != .script
        else { return }
        fail(
            .savedIsTrue,
            "\(machine.index) reports the text \(text) as a save of its program"
        )
    }

    // MARK: D2 and D6, twice a second

    func checkWriters() {
        for machine in machines {
            let (index, lock) = (machine.index, machine.lock(of: Directory.article))
            let program =
                isUndisturbed && !record.hasMoved
                ? machine.program.flatMap { $0.isDirty ? $0 : nil } : nil
            let isHidden =
                program != nil && lock?.isEditorsOwn == true
                && lock?.changes?.state.isUnsaved == false
            let isUnwarned =
                program.map { lock?.isEditorsOwn == false && !isWarned($0, on: machine) } == true
            record.hiddenSince[index] = isHidden ? record.hiddenSince[index] ?? now : nil
            record.unwarnedSince[index] = isUnwarned ? record.unwarnedSince[index] ?? now : nil
            if now - (record.hiddenSince[index] ?? now) > .seconds(3) {
                fail(
                    .savedIsTrue,
                    "the lock of \(index) hides unsaved changes"
                )
            }
            if now - (record.unwarnedSince[index] ?? now) > .seconds(8) {
                fail(
                    .oneWriter,
                    "\(index) is editing without a warning, although another has the lock")
            }
        }
    }

    private func isWarned(_ program: SimulatedProgram, on machine: Machine) -> Bool {
        if let document = program.server?.document {
            return document.newsroom.obstacle != nil || document.claim.isLost
        }
        // A warning that was shown a moment before the program was opened again is not repeated.
        let since = program.opened - .seconds(20)
        return machine.lastLoss ?? .zero > program.opened || program.isBlocked
            || machine.alerts.contains { $0.at > max(since, .zero) && $0.alert.event == .fileHeld }
    }

    // MARK: D5

    func checkOpenDocuments() {
        for machine in machines {
            guard let program = machine.program else { continue }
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

    func checkLocksAtRest() {
        for machine in machines {
            for name in [Directory.article, Directory.moved] {
                guard let lock = machine.lock(of: name), lock.holder.isSelf, lock.lasting != true
                else { continue }
                fail(.noGhostLock, "\(machine.index) still holds \(name), although all is closed")
            }
        }
    }

    // MARK: D3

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
            let isTold =
                machine.lastFork != nil
                || machine.alerts.contains { $0.at >= write.at && $0.alert.event == .fileChanged }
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

    /// The losses that the manual lists as limits.
    private func isBeyondByline(_ write: Record.Write) -> Bool {
        let rivals = record.writes.filter {
            $0.replaced == write.text && !texts.leads(write.text, to: $0.text)
        }
        return !write.isObserved
            || rivals.contains {
                // She has confirmed it herself, no watcher ran, or no hash shows what was replaced.
                $0.machine == write.machine || !$0.isObserved || scenario.storage == .smb
            }
    }
}
