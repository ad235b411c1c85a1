internal import BylineClient

/// The role of a program that reports its text, or its window's events. The article is claimed at
/// the first change.
package struct Buffer: DocumentRole {
    package enum Event: Sendable {
        /// The file was opened or reloaded, or its text was resent to a restarted language server.
        case opened
        case changed
        /// The program has loaded its text from the file, which may have changed again since.
        /// `revision` is that of the loaded text.
        case reloaded(revision: String?)
        /// The program reports a save. It may have written another file, so this needs verifying.
        case saved
        /// A faulty message from the program is about to replace or invalidate the known text.
        case interrupted
        case closed
        /// The program has exited, or has died with its changes neither saved nor discarded.
        case ended(hasDied: Bool)
        case window(WindowEvent)
    }

    var file: TrackedFile
    package internal(set) var base = Base()
    package internal(set) var isDirty = false
    /// The state of a program that reports window events instead of text.
    var window: Window?
    var text = BufferText(nil)
    /// The program's latest event. It is handled once the file has been read.
    var due: Event?
    /// Whether the buffer was opened with unsaved changes and without a stored base.
    package internal(set) var isBaseGuessed = false
    var storedBase: Base?
    /// The revision of somebody else's save that saving this buffer would overwrite. It has already
    /// been kept as a version.
    var endangered: String?
    /// The buffer's base before its last apparent reload, and the time of that reload.
    var formerBase: (revision: String?, at: Duration)?
    /// When the program last reported a save that the file does not confirm.
    var unconfirmedSave: Duration?
    /// Whether the program reported a save, but the unreadable file has another size than its text.
    /// The cause may be an encoding or a formatter, or a save to a different file.
    var isSaveInDoubt = false
    var closed: (at: Duration, isDiscarded: Bool)?
    /// Whether the program has disconnected. It may only be restarting its language server.
    var hasEnded = false
    var lease = Lease.none
    /// Whether the buffer is closed, and its session has ended.
    var isFinished = false

    package var isClosed: Bool { closed != nil }

    /// Whether the file has changed since the buffer was loaded or saved.
    var isBehindFile: Bool {
        if let listed = base.listed { return listed.isReplaced(by: file.metadata) }
        guard let revision else { return false }
        return revision != base.revision
    }

    /// What colleagues see as the context of this buffer's lock.
    var context: JSONValue { window == nil ? Lock.reporterContext : Lock.windowContext }

    var changes: ChangeState {
        if isDirty { return .unsaved }
        return isSaveInDoubt && !isClosed ? .possiblyUnsaved : .unchanged
    }

    private var demand: SessionClaim.Demand {
        // A context stays with the lock, and stops the watcher from judging saves by programs that
        // it cannot see. A text editor that only shows the file must not cause that.
        let onlyShows =
            window == nil && !isDirty && !file.claim.isWaiting && !file.claim.isRequested
            && lock?.context == nil
        return SessionClaim.Demand(
            changes: changes, context: onlyShows ? nil : context, joins: joins,
            reportsSaves: !onlyShows)
    }

    /// Whether the buffer shares the user's lock before the user has typed, so that closing it ends
    /// the lock. An outdated buffer does not, because the user may close it to open the new text.
    private var joins: Bool {
        guard file.isEditorsOwn else { return false }
        let isCurrent = file.history.isCurrent && file.missingSave == nil && !isBehindFile
        return file.claim.isWaiting || lock?.isUnopened == true && isCurrent && !isClosed
    }

    // MARK: Observations

    mutating func apply(_ observation: Observation) {
        if case .buffer(let event, let new, let status) = observation {
            file.update(status)
            text = new
            due = event
        }
        if case .chose(.edit) = observation { ignoreWarnings() }
        if let change = file.apply(observation) { react(to: change) }
    }

    private mutating func react(to change: ClaimChange) {
        switch change {
        case .yield where window != nil: yieldWindow()
        case .yield(let recipient):
            // Byline cannot make this program save, so it keeps the unsaved text and warns the
            // editor.
            file.setOwesYieldAnswer(true)
            if keepUnsavedText() { file.alert(.yielding(to: recipient)) }
        case .lapsed: lose(because: "it ended while the daemon was not running")
        case .lost(let cause): lose(because: cause)
        case .released: if keepUnsavedText() { file.alert(.released) }
        }
    }

    private mutating func lose(because cause: String) {
        let isCleanWindow = window != nil && !isDirty
        file.setLockLost(!isCleanWindow)
        keepUnsavedText()
        file.alert(.lost(cause: cause))
    }

    // MARK: Steps

    mutating func advance() {
        guard file.readIfChanged() == .done else { return }
        if let event = due.take() { handle(event) } else { followFile() }
        advanceWindow()
        secureBase()
        endLease()
        guard file.request == nil, file.placeSave(mayShareAgentsLock: false) != .waiting else {
            return
        }
        guard let closed, age(of: closed.at) >= DocumentLimits.reload else {
            if file.hold(demand) == .done, articleView.isLive { _ = file.lookUp() }
            return
        }
        finish(closedAt: closed.at, isDiscarded: closed.isDiscarded)
    }

    private mutating func handle(_ event: Event) {
        switch event {
        case .opened: open()
        case .changed: change()
        case .reloaded(let loaded): reload(as: loaded)
        case .saved: file.isSafeToRead ? confirmSave() : confirmUnreadSave()
        case .interrupted: keepUnsavedText()
        case .closed: close(isDiscarded: true)
        case .ended(let hasDied):
            leaveLease()
            close(isDiscarded: !hasDied)
            hasEnded = true
            // Backdate the close: the program has disconnected, so there is no reload to wait for.
            closed?.at = file.now.monotonic - DocumentLimits.reload
        case .window(let event):
            followListing()
            handleWindowEvent(event)
        }
    }

    mutating func close(isDiscarded: Bool) {
        guard !isClosed else { return }
        // A program that saves and quits may not report that save.
        if var window {
            if window.isSaving, isBehindFile { recordSave(of: &window, from: base.revision) }
            self.window = window
        } else {
            if file.isSafeToRead {
                followFile()
            } else if isDirty, text.revision != nil {
                confirmUnreadSave()
            }
            // Keep the text: the buffer may be closing because saving failed or the terminal died.
            keepUnsavedText()
        }
        closed = (now.monotonic, isDiscarded)
    }

    /// Ends the session. The lock stays if another program has the article open.
    private mutating func finish(closedAt time: Duration, isDiscarded: Bool) {
        file.setClaimNeeded(false)
        if isDiscarded { isDirty = false }
        // The editor may have saved and quit before the claim was made or acknowledged.
        if file.claim.save != nil, articleView.blockingLock == nil,
            age(of: time) < DocumentLimits.lastSave
        {
            file.scanAgain(within: DocumentLimits.busyPause)
            _ = file.hold(demand)
            return
        }
        guard file.report(changes) == .done else { return }
        if file.claim.session != .none, file.endSession() == .waiting { return }
        file.leaveSave()
        if !hasEnded, window == nil { file.emit(.storeBase(nil)) }
        isFinished = true
    }

    /// Keeps the buffer's text, and returns whether it had unsaved changes.
    @discardableResult
    private mutating func keepUnsavedText() -> Bool {
        guard isDirty else { return false }
        if window == nil { file.emit(.keep(.buffer, .unsaved)) } else { yieldWindow() }
        return true
    }

    /// Stores the buffer's base. If saving the buffer would overwrite somebody else's save, also
    /// keeps that save as a version.
    private mutating func secureBase() {
        // A window needs a stored base only for crash recovery, which restores unsaved changes.
        if window != nil, !isDirty { return }
        if !isBaseGuessed, storedBase != base {
            storedBase = base
            file.emit(.storeBase(base))
        }
        let mayLackFilesText = isBehindFile || isBaseGuessed
        guard isDirty, mayLackFilesText, endangered != revision,
            file.othersSave(of: revision) != nil
        else { return }
        endangered = revision
        file.keep(file.content, because: .replaced)
    }
}
