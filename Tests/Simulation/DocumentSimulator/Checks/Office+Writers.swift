internal import BylineClient
internal import Documents

/// D2 and D6 twice a second, and D7.
///
/// D6 exempts the first 8 seconds of a fault, a machine that is away or was within 15 seconds, a
/// moved article, an editor who has released or given the article herself, and two texts of one
/// size on SMB. D7 exempts a window that is killed, because it has reported no text.
extension Office {
    func checkWriters() {
        var faults: [(invariant: DocumentInvariant, text: String, limit: Int)] = []
        let writers = machinesInTouch.filter {
            $0.program?.isDirty == true && !$0.hasMarkerlessProgram
        }
        for machine in writers {
            guard let program = machine.program, let lock = machine.lock(of: Directory.article)
            else { continue }
            let index = machine.index
            if lock.isEditorsOwn, lock.changes?.state.isUnsaved == false {
                faults.append((.savedIsTrue, "the lock of \(index) hides unsaved changes", 3))
            }
            if !lock.isEditorsOwn, lock.keepsOthersOut, !isWarned(program, on: machine) {
                faults.append((.oneWriter, Self.unwarned(machine), 8))
            }
            if lock.isEditorsOwn, isSilentlyStale(program, on: machine) {
                faults.append((.oneWriter, "\(index) is editing a stale text without a warning", 8))
            }
        }
        let ahead = writers.filter { machine in
            machine.program.map { !$0.isUnprotectedByChoice && !isWarned($0, on: machine) } == true
                || machine.lock(of: Directory.article)?.isEditorsOwn == true
        }
        if ahead.count > 1 { faults.append((.oneWriter, "\(ahead.map(\.index)) all go ahead", 8)) }
        checkLocksOfMarkerlessPrograms()
        let earlier = exchange(&record.faults, with: [:])
        for (invariant, text, limit) in faults {
            record.faults[text] = earlier[text] ?? now
            if now - (earlier[text] ?? now) > .seconds(limit) { fail(invariant, text) }
        }
    }

    /// An agent has just been told to write.
    func checkAgent(on machine: Machine) {
        guard machinesInTouch.contains(where: { $0 === machine }) else { return }
        for other in machinesInTouch {
            guard let lock = other.lock(of: Directory.article), lock.holder.isSelf,
                other !== machine || lock.isEditorsOwn,
                clock.wall - lock.since.since1970 > .seconds(1)
            else { continue }
            fail(.oneWriter, "the agent of \(machine.index) may write, and so may \(other.index)")
        }
    }

    private static func unwarned(_ machine: Machine) -> String {
        "\(machine.index) is editing without a warning, although another has the lock"
    }

    /// The machines that have had time to exchange their claims, whoever else is away.
    private var machinesInTouch: [Machine] {
        machines.filter { machine in
            !record.hasMoved && machine.isReachable && machine.watcher != nil
                && machine.lastDisturbance.map { now - $0 > .seconds(15) } ?? true
        }
    }

    /// Whether her text lacks the last save, which a colleague has made under the lock.
    private func isSilentlyStale(_ program: SimulatedProgram, on machine: Machine) -> Bool {
        guard let last = record.writes.last(where: { $0.author != .git }), last.author == .program,
            last.machine != machine.index, isInnocent(last), !record.discarded.contains(last.text),
            !texts.leads(last.text, to: program.text), !lookAlike(last.text, program.loaded)
        else { return false }
        if let document = program.server?.document {
            return !document.isBehindFile && document.missingSave == nil
        }
        return !program.isBlocked
            && !machine.alerts.contains {
                $0.at >= last.at
                    && [.fileStale, .fileArrived, .fileChanged].contains($0.alert.event)
            }
    }

    func isWarned(_ program: SimulatedProgram, on machine: Machine) -> Bool {
        if let document = program.server?.document {
            return document.articleView.blockingLock != nil || document.claim.isLost
        }
        // A warning that was shown a moment before the program was opened again is not repeated.
        let since = program.opened - .seconds(20)
        return machine.lastLoss ?? .zero > program.opened || program.isBlocked
            || machine.alerts.contains { $0.at > max(since, .zero) && $0.alert.event == .fileHeld }
    }

    /// The daemon has just reported a loss.
    func expectUnsavedText(on machine: Machine) {
        guard let program = machine.program, program.isDirty,
            program.server?.document.claim.isHeld == true
        else { return }
        let text = program.text
        machine.later(.seconds(3)) { [self] in
            if program.isRunning, texts.leads(text, to: program.text) {
                checkKept(text, on: machine)
            }
        }
    }

    func checkKept(_ text: Int, on machine: Machine) {
        let copies = machine.versions.sorted() + record.saves(on: machine)
        guard !copies.contains(where: { texts.leads(text, to: $0) }) else { return }
        fail(.unsavedIsKept, "the unsaved text \(text) of \(machine.index) is not kept")
    }
}
