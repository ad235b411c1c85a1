package import BylineClient

/// An action of an agent, or of the command that `byline edit` runs. `isIdle` means that the
/// program is known not to be writing the file, so that a read is safe even on SMB.
package enum WriterEvent: Sendable {
    /// An agent has got the lock, and is about to read the file.
    case claimed
    /// An agent is about to write under its lock.
    case asksToWrite(claim: String, revision: String?)
    /// An agent's hook asks for permission to write. The agent itself checks that it read the file.
    case hookAsks(claim: String)
    /// The agent takes over a claim that its `byline guard` hook made, with the hook's stored base.
    case inherits(Base)
    /// An agent reports that it has written the file, and is waiting for the reply.
    case saved(isIdle: Bool)
    case commandStarts(isIdle: Bool)
    case commandEnded(isIdle: Bool)
}

/// Whether an agent may write. Permission is refused whenever the state is uncertain.
package enum Permission: Hashable, Sendable {
    case granted
    /// The daemon does not confirm the lock, or the revision that the agent has named.
    case unconfirmed(CheckOutcome)
    case lacks(Revision)
    /// The file has changed since the agent's claim or last save, or may have.
    case changed
    case openOutside(FolderReport.OpenOutside)
}

/// The role of an agent or a command, which reports its writes. The calling code manages the lock.
struct Writer: DocumentRole {
    var file: TrackedFile
    private var due: WriterEvent?
    /// Whether the file has been read for the event in ``due``.
    private var hasRead = false
    private var check: CheckOutcome?
    /// The state of the file when the writer read it; nil if no read was reported.
    private var copy: Base?

    init(file: TrackedFile) { self.file = file }

    var reportedBase: String? { file.reportedBase(copy?.revision) }

    mutating func apply(_ observation: Observation) {
        switch observation {
        case .writer(let event, let status):
            file.update(status)
            file.invalidateHistory()
            due = event
            hasRead = false
            check = nil
        case .checked(let outcome):
            file.endRequest()
            check = outcome
        default: file.apply(observation)
        }
    }

    mutating func advance() {
        guard file.request == nil else { return }
        guard let event = due, read(for: event) == .done, file.lookUp() == .done else { return }
        switch event {
        case .claimed:
            takeCopy()
            file.emit(.permit(writeRefusal ?? .granted))
        case .asksToWrite(let claim, let revision):
            guard answer(under: claim, revision: revision) == .done else { return }
        case .hookAsks(let claim):
            takeCopy()
            guard answer(under: claim, revision: nil) == .done else { return }
            file.emit(.storeBase(copy))
        case .inherits(let base): copy = copy ?? base
        case .saved:
            file.keep(file.content, because: .saved)
            takeCopy()
            file.forgetRestart()
        case .commandStarts:
            file.keep(file.content, because: .opened)
            takeCopy()
        case .commandEnded: recordCommandsSave()
        }
        due = nil
    }

    private mutating func answer(under claim: String, revision: String?) -> Progress {
        guard let check else {
            return file.send(.check(claim: claim, revision: revision))
        }
        file.emit(.permit(permission(after: check)))
        return .done
    }

    private mutating func read(for event: WriterEvent) -> Progress {
        guard !exchange(&hasRead, with: true) else { return .done }
        file.setKnown(file.status?.metadata, content: nil)
        let isIdle =
            switch event {
            case .claimed, .asksToWrite, .hookAsks, .inherits: false
            case .saved(let isIdle), .commandStarts(let isIdle), .commandEnded(let isIdle): isIdle
            }
        guard file.metadata != nil else { return .done }
        let isSafeNow = isIdle && file.setup.access == .whenIdle
        guard file.isSafeToRead || isSafeNow else { return .done }
        return file.ask(.content, .read(isIdle: isIdle))
    }

    private mutating func takeCopy() {
        copy = Base(revision: revision, listed: ListedCopy(file.metadata, at: now))
    }

    private var writeRefusal: Permission? {
        file.openOutside.map(Permission.openOutside) ?? file.missingSave.map(Permission.lacks)
    }

    private mutating func permission(after check: CheckOutcome) -> Permission {
        guard check == .current else { return .unconfirmed(check) }
        guard file.revisions != nil, file.status != nil else { return .unconfirmed(.unverified) }
        if let writeRefusal { return writeRefusal }
        copy?.listed?.follow(file.metadata, at: file.now)
        guard let copy else { return .changed }
        let isUnchanged = file.isSafeToRead ? copy.revision == revision : isStillListed(copy)
        return isUnchanged ? .granted : .changed
    }

    /// Whether the file still has the size and time that it had when the writer read it.
    private func isStillListed(_ copy: Base) -> Bool {
        guard let listed = copy.listed else { return false }
        return !listed.isReplaced(by: file.metadata)
    }

    /// Records the save that the command of `byline edit` has made. The watcher may not see it in
    /// time, because the lock ends with the command.
    private mutating func recordCommandsSave() {
        guard let copy else { return }
        let comparesRevisions = copy.revision != nil || file.isSafeToRead
        if let revision, comparesRevisions {
            // Ignore an unchanged file, and a known revision that a sync tool may have delivered.
            guard revision != copy.revision, file.revisions != nil, !file.isKnown(revision) else {
                return
            }
        } else if isStillListed(copy) {
            return
        }
        let isHeld = file.history.records?.lock?.holder.isSelf == true
        file.keep(file.content, because: isHeld ? .saved : .conflicting)
        let time = Timestamp(since1970: now.wall).milliseconds
        _ = file.send(
            .save(Save(revision: revision, base: reportedBase, time: time), remaining: nil))
    }
}
