internal import BylineClient

/// The rules for a window: when Byline makes it read-only, reloads it, or saves it for a hand-over.
extension Buffer {
    enum ReadOnlyReason { case viewOnly, held, yielded, missingSave, laterViewer, marker }

    /// Whether the window must reload, to show a newer text or to switch between read-only and
    /// editable.
    var shouldReload: Bool {
        guard let window, !isDirty, file.metadata != nil, !window.isSaving else {
            return false
        }
        if case .opening = window.mode { return false }
        // Wait for the previous holder's marker to disappear, to avoid reloading twice.
        if isMine, let since = window.markedSince, age(of: since) < DocumentLimits.reopening {
            return false
        }
        // A save takes several steps, so wait for the file to settle before reloading.
        if isBehindFile, !isFileSettled { return false }
        if window.mode == .detached { return true }
        let isReadOnly = window.mode == .readOnly
        let shouldBeReadOnly = readOnlyReason != nil
        if shouldBeReadOnly != isReadOnly { return true }
        // On SMB, a reload could break the holder's save.
        let isSafeToReload = file.isSafeToRead || articleView.blockingLock == nil
        return isBehindFile && isSafeToReload
    }

    /// Whether the file's last write is complete: it is a recorded save, or the file has been
    /// unchanged for ``DocumentLimits/settle``.
    private var isFileSettled: Bool {
        if let revision, revision == file.lastSave?.revision { return true }
        guard let written = file.written else { return true }
        return age(of: written) >= DocumentLimits.settle
    }

    /// Whether the window's marker, on a share, keeps a colleague's window read-only.
    var isInColleaguesWay: Bool {
        guard let window, window.mode == .editable else { return false }
        return readOnlyReason == .held || readOnlyReason == .laterViewer
    }

    var isSaving: Bool { if let window { window.isSaving } else { false } }

    var readOnlyReason: ReadOnlyReason? {
        guard let window, !isDirty else { return nil }
        if window.isViewOnly { return .viewOnly }
        if !file.isDaemonAway {
            if articleView.blockingLock != nil { return .held }
            if case .answered(.saved, let time) = window.yield,
                age(of: time) < DocumentLimits.handover
            {
                return .yielded
            }
            if file.missingSave != nil, !window.ignoresWarnings { return .missingSave }
            // On a share, only one window can be editable. Give way to a colleague who opened
            // later.
            if !isMine, let earlier = window.earlierViewers,
                !earlier.isSuperset(of: articleView.viewers)
            {
                return .laterViewer
            }
        }
        guard let status = file.status, status.hasWindowMarker else { return nil }
        return window.mode == .editable || window.ignoresWarnings ? nil : .marker
    }

    mutating func handleWindowEvent(_ event: WindowEvent) {
        if window == nil || isClosed {
            let opening = Window(mode: .opening(since: now.monotonic))
            self = Buffer(file: file, base: file.currentBase, window: opening)
        }
        guard var window else { return }
        switch event {
        case .willLoad(let isViewOnly): window.isViewOnly = isViewOnly
        case .loaded(let source, let isReadOnly, let isModified, let isViewOnly):
            base = baseOfText(from: source)
            window.mode = isReadOnly ? .readOnly : .editable
            window.saving = .idle
            window.isViewOnly = isViewOnly
            if !isReadOnly { file.keep(file.content, because: .opened) }
            modify(&window, isModified)
        case .detached: window.mode = .detached
        case .modified(let isModified): modify(&window, isModified)
        case .willSave:
            window.saving = .asked(since: now.monotonic)
            if refusal == nil { file.requestClaim() }
        case .saved(let isWritten):
            if isWritten { recordSave(of: &window, from: base.revision) }
            if isWritten || window.saving == .permitted { window.saving = .idle }
        case .savedAs:
            window.mode = .editable
            recordSave(of: &window, from: nil)
        case .yielded(let result):
            window.yield = .answered(result, at: now.monotonic)
            file.setOwesYieldAnswer(file.claim.isHeld && isDirty)
        }
        self.window = window
    }

    private func baseOfText(from source: WindowEvent.Source) -> Base {
        switch source {
        case .file: file.currentBase
        case .base(let base): base
        // This base matches no file, so the window is never allowed to overwrite one.
        case .unknown: Base(listed: ListedCopy(nil, at: now))
        }
    }

    private mutating func modify(_ window: inout Window, _ isModified: Bool) {
        if isModified {
            if !isDirty { file.requestClaim() }
            // The text saved or copied for the hand-over lacks this edit, so yield again.
            if case .answered = window.yield, file.claim.isHeld { window.yield = .none }
        } else {
            file.setLockLost(false)
            if case .answered(let result, _) = window.yield, result != .saved {
                window.yield = .none
            }
        }
        isDirty = isModified
        file.setClaimNeeded(isModified || file.claim.save != nil)
    }

    mutating func recordSave(of window: inout Window, from savedBase: String?) {
        guard file.metadata != nil else { return }
        // A stale save is possible if the program did not ask for permission, or did not wait.
        if let replaced = file.othersSave(of: endangered.take()), savedBase != nil,
            replaced.revision != savedBase
        {
            file.reportStaleSave(over: replaced, from: savedBase)
        }
        base = file.currentBase
        modify(&window, false)
        let isKept = file.keep(file.content, because: .saved)
        file.queueSave(of: revision, from: savedBase, under: file.claim.held?.claim, isKept: isKept)
    }

    /// Asks a window with unsaved changes to save them or, if it must not save, to write a copy.
    mutating func yieldWindow() {
        guard var window, isDirty, !isClosed else { return }
        if case .asked = window.yield { return }
        let saves = file.claim.isConfirmed && refusal == nil && window.mode != .detached
        window.yield = .asked(saves: saves)
        self.window = window
        file.emit(.yield(saves: saves))
    }

    /// Lets a window be edited despite another program's marker or a missing save.
    mutating func ignoreWarnings() {
        guard readOnlyReason == .missingSave || readOnlyReason == .marker else { return }
        window?.ignoresWarnings = true
    }

    mutating func advanceWindow() {
        guard var window else { return }
        if articleView.isLive {
            window.earlierViewers = articleView.viewers.intersection(
                window.earlierViewers ?? articleView.viewers)
        }
        if let lock = articleView.blockingLock {
            window.ignoresWarnings = false
            if case .answered(.saved, _) = window.yield {
                window.yield = .none
                window.savedForTenure = lock.since
            }
        }
        if readOnlyReason == .marker {
            window.markedSince = window.markedSince ?? now.monotonic
        } else {
            window.markedSince = nil
        }
        if window.saving == .refused, refusal == nil { window.saving = .idle }
        if case .asked(let since) = window.saving, canAnswerSave(askedAt: since) {
            // Keep the file's text even after a refusal, because the program may save anyway.
            file.keep(file.content, because: refusal == nil ? .opened : .replaced)
            window.saving = refusal == nil ? .permitted : .refused
            file.emit(.permitSave(refusal: refusal))
        }
        self.window = window
        // Ask the window to secure any changes that were typed while the lock moved, or while no
        // language server was running.
        if articleView.blockingLock != nil, !file.claim.isHeld, window.yield == .none {
            yieldWindow()
        }
        if case .opening(let since) = window.mode, age(of: since) > DocumentLimits.opening {
            close(isDiscarded: true)
        }
    }

    /// Whether a window's request to save can be answered now, without waiting longer for the lock.
    private func canAnswerSave(askedAt since: Duration) -> Bool {
        // Just after the machine wakes, the daemon has yet to learn whether a colleague holds the
        // document, so wait for the lock to be verified.
        let lock = articleView.lock ?? file.claim.held
        let isVerified =
            if let lock { lock.isEditorsOwn && lock.state != .unverified } else { false }
        let expectsNoNews = isVerified || articleView.isOffline
        let maySave = file.claim.isConfirmed && expectsNoNews
        let isDecided = refusal != nil || maySave
        let isOverdue = age(of: since) > DocumentLimits.savePermission
        return isDecided || isOverdue || file.isDaemonAway
    }

    /// Why the window must not save; nil if it may.
    private var refusal: String? { refusal { "\($0)" } }

    func refusal(naming name: (Holder) -> String) -> String? {
        if let holder = file.blockingHolder { return "\(name(holder)) holds it" }
        return isBehindFile ? "the file may have changed since you opened it" : nil
    }
}
