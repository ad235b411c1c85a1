internal import BylineClient
internal import Documents

/// D10 and D11, about the saves in a program without a marker, of an article that is free or that
/// its editor has claimed by hand.
///
/// D10 exempts SMB, and a save within four seconds of another write, a lock, a sleep or a restart
/// of the watcher. The save must be kept, and so must a text from another machine that it has
/// replaced, if the watcher had read that. It expects an alert in two cases:
///
/// - The watcher has followed the article since three seconds before the replaced text came, and no
///   process there has read it since.
/// - The window's text was certainly a possible base, the replaced text certainly was none, and the
///   save lacks the changes between them.
extension Office {
    private static let margin = Duration.seconds(3)
    private static let judgement = Duration.seconds(4)

    // MARK: D10

    func expectJudgementOfLastWrite() {
        guard let write = record.writes.last else { return }
        let machine = machines[write.machine]
        guard let follower = machine.watcher?.follower, isFree(for: machine) else { return }
        let isStale =
            isUnread(write, on: machine, following: follower)
            || lacksChanges(write, on: machine, following: follower)
        let isOverReadText =
            follower.lastTextRead == write.replaced
            && record.writes.last { $0.text == write.replaced }.map { $0.machine != write.machine }
                ?? false
        let count = record.writes.count
        let isClaimed = isClaimedByHand(on: machine)
        machine.later(Self.judgement) { [self] in
            guard machine.watcher?.follower === follower, record.writes.count == count,
                machine.lastDisturbance ?? .zero < write.at, isFree(for: machine),
                machine.lastDownload ?? .zero < write.at
            else { return }
            record.markerlessSaves.append(write)
            if isOverReadText { record.markerlessSavesOverReadText.append(write) }
            if isStale { record.staleMarkerlessSaves.append(write) }
            let hasTrueBase = write.replaced.map { texts.leads($0, to: write.text) } ?? false
            if isClaimed, isStale || hasTrueBase { record.judgedClaimedTexts.insert(write.text) }
        }
    }

    /// Whether nobody holds the article or is about to release it, or only its editor by hand.
    private func isFree(for machine: Machine) -> Bool {
        guard machine.isDaemonRunning, machine.agent == nil else { return false }
        if isClaimedByHand(on: machine) { return true }
        return machine.clients.isEmpty
            && machines.allSatisfy { $0.lock(of: Directory.article) == nil }
    }

    private func isClaimedByHand(on machine: Machine) -> Bool {
        let isKnownToWatcher = machine.clients.contains { $0.document.claimByHand != nil }
        return isKnownToWatcher && machine.lock(of: Directory.article)?.isClaimedByHand == true
    }

    private func isUnread(
        _ write: Record.Write, on machine: Machine, following follower: SimulatedFollower
    ) -> Bool {
        let earlier = record.writes.dropLast()
        guard scenario.storage != .git,
            let old = earlier.last(where: { $0.text == write.replaced }),
            old.machine != write.machine, !texts.leads(old.text, to: write.text),
            let arrival = scenario.storage.isCopy ? machine.lastDownload : old.at,
            let firstRead = follower.firstRead, let lastRead = machine.lastRead
        else { return false }
        // Such a save passes for appending.
        if texts.paragraphs(of: write.text).starts(with: texts.paragraphs(of: old.text)) {
            return false
        }
        let isRead =
            scenario.storage.isCopy ? machine.isLastDownloadRead : lastRead + Self.margin > arrival
        let ownWrite = earlier.last { $0.machine == write.machine }?.at ?? .zero
        let quietSince = max(firstRead, ownWrite + Self.margin, machine.lastDisturbance ?? .zero)
        return quietSince + Self.margin < arrival && !isRead && arrival + Self.margin < write.at
    }

    private func lacksChanges(
        _ write: Record.Write, on machine: Machine, following follower: SimulatedFollower
    ) -> Bool {
        let earlier = record.writes.dropLast()
        guard scenario.storage != .git, let program = machine.program,
            let old = earlier.last(where: { $0.text == write.replaced }),
            old.machine != write.machine, !texts.leads(old.text, to: write.text),
            let loaded = timeOfBase(of: program, on: machine, before: earlier),
            let firstRead = follower.firstRead, firstRead <= loaded,
            machine.lastDisturbance ?? .zero < loaded - Self.judgement
        else { return false }
        let arrivals =
            scenario.storage.isCopy
            ? machine.downloads : earlier.filter { $0.machine != write.machine }.map(\.at)
        let later = arrivals.filter { $0 > loaded - Self.judgement }
        // Each of them may have been read, and a document keeps only three later bases.
        guard let first = later.first, let last = later.last, later.count <= 2,
            first > loaded + Self.judgement, last + Self.margin < write.at
        else { return false }
        // A late read passes for her opening the text. On a share, so may a read just before it.
        let mayBeOpened =
            scenario.storage.isCopy
            ? machine.textsRead.contains(old.text) : machine.lastRead ?? .zero > last - Self.margin
        return !mayBeOpened && texts.lacksChanges(write.text, from: program.loaded, to: old.text)
    }

    /// When a window read or saved its text; nil if another write there may have hidden that.
    private func timeOfBase(
        of program: SimulatedProgram, on machine: Machine, before writes: ArraySlice<Record.Write>
    ) -> Duration? {
        guard let own = writes.last(where: { $0.machine == machine.index }),
            own.at + Self.judgement > program.readAt
        else { return program.readAt }
        let isJudgedSave =
            own.text == program.loaded && record.markerlessSaves.contains { $0.at == own.at }
        return isJudgedSave && own.at > program.readAt ? own.at : nil
    }

    func checkMarkerlessSavesAtRest() {
        for write in record.markerlessSaves {
            // An autosave may give way to a later one of the same editor.
            let isKept = machines[write.machine].versions.contains {
                texts.leads(write.text, to: $0)
            }
            let isReplacedByHerself = record.writes.contains {
                $0.replaced == write.text && $0.machine == write.machine
            }
            if !isKept, !isReplacedByHerself {
                fail(.freeSaveIsKept, "the save \(write.text) of \(write.machine) is not kept")
            }
        }
        for write in record.markerlessSavesOverReadText + record.staleMarkerlessSaves {
            if let old = write.replaced, !machines[write.machine].versions.contains(old) {
                fail(.freeSaveIsKept, "the text \(old) that \(write.text) replaced is not kept")
            }
        }
        for write in record.staleMarkerlessSaves {
            let isSaverTold = machines[write.machine].alerts.contains { alert, time in
                if case .savedOverChanges = alert { time > write.at } else { false }
            }
            if !isSaverTold || !isAuthorTold(ofTextReplacedBy: write) {
                fail(.freeSaveIsKept, "the stale save \(write.text) has gone unnoticed")
            }
        }
    }

    /// Only an editor who has kept the replaced text can be told.
    private func isAuthorTold(ofTextReplacedBy write: Record.Write) -> Bool {
        guard let old = record.writes.first(where: { $0.text == write.replaced }),
            machines[old.machine].versions.contains(old.text)
        else { return true }
        return machines[old.machine].alerts.contains { alert, _ in
            guard case .overwritten(let revision, _, _) = alert else { return false }
            return Texts.text(of: revision) == old.text
        }
    }

    // MARK: D11

    func checkMarkerlessSave(_ alert: Alert, on machine: Machine) {
        let hasCause =
            switch alert {
            case .savedOverChanges: hasSaved(on: machine) { _ in true }
            case .overwritten(let revision, _, let author):
                hasSaved(on: self.machine(of: author)) { $0 == Texts.text(of: revision) }
            case .unread:
                machine.hasTaken
                    && machine.program?.loaded != machine.directory.text(of: Directory.article)
            default: true
            }
        guard !hasCause else { return }
        let text = alert.text(about: Directory.article, now: Timestamp(since1970: clock.wall))
        fail(.freeSaveIsQuiet, "\(machine.index) is told: \(text)")
    }

    /// Whether a machine's program has loaded the file's text, at a time that cannot be taken for
    /// an indexer's read or for a part of a save, and while the article has no open conflict.
    func hasClearlyOpenedFile(on machine: Machine) -> Bool {
        guard let program = machine.program, scenario.storage != .git, !machine.conflict.isOpen,
            machine.lastDisturbance == nil,
            program.loaded == machine.directory.text(of: Directory.article)
        else { return false }
        let ownWrite = record.writes.last { $0.machine == machine.index }?.at
        let lastChange = [machine.lastDownload, ownWrite].compactMap(\.self).max() ?? .zero
        return lastChange + Self.judgement < program.readAt && program.readAt + Self.margin <= now
    }

    /// Whether a machine has saved over such a text from a window that had not loaded it, or has
    /// undone its changes without having clearly opened it.
    private func hasSaved(on machine: Machine?, over isWanted: (Int) -> Bool) -> Bool {
        guard let machine else { return false }
        return record.writes.contains { write in
            guard write.machine == machine.index, let old = write.replaced, isWanted(old) else {
                return false
            }
            return !texts.leads(old, to: write.text) || hasUndone(old, by: write, on: machine)
        }
    }

    /// Whether a save has cut the paragraphs that a text had added to a possible base. Only an
    /// undisturbed watcher of a synced copy can tell an indexer's read from a window's.
    private func hasUndone(_ old: Int, by write: Record.Write, on machine: Machine) -> Bool {
        let saved = Set(texts.paragraphs(of: write.text))
        guard !write.followsOpening, !saved.isSuperset(of: texts.paragraphs(of: old)) else {
            return false
        }
        guard scenario.storage == .syncthing, machine.lastDisturbance == nil else { return true }
        let written = record.writes.filter { $0.machine == machine.index && $0.at < write.at }
        return machine.textsRead.union(written.map(\.text)).contains {
            texts.lacksChanges(write.text, from: $0, to: old)
        }
    }

    func checkLocksOfMarkerlessPrograms() {
        for machine in machines where machine.hasMarkerlessProgram && !machine.hasTaken {
            // A save over a colleague's last known lock is recorded under a brief claim.
            let hasIgnoredLock = record.writes.contains {
                $0.machine == machine.index && !$0.isLegitimate
            }
            guard machine.lock(of: Directory.article)?.isEditorsOwn == true, !hasIgnoredLock,
                scenario.storage != .git
            else { continue }
            fail(.freeSaveIsQuiet, "a save of \(machine.index) has taken the lock")
        }
    }
}
