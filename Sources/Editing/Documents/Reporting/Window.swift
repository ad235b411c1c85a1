internal import BylineClient

/// An event from a program such as LibreOffice, which does not send its text but can reload, save
/// and cancel a save.
package enum WindowEvent: Sendable {
    /// The base of the text that a window has loaded.
    package enum Source: Sendable {
        case file, unknown
        case base(Base)
    }

    /// - Parameter isViewOnly: the editor, and not Byline, chose to open the file read-only.
    case willLoad(isViewOnly: Bool)
    case loaded(Source, isReadOnly: Bool, isModified: Bool, isViewOnly: Bool)
    /// The window has closed the file and removed its marker, without a reload.
    case detached
    case modified(Bool)
    /// The window is about to save, and waits for ``Effect/permitSave(refusal:)``.
    case willSave
    case saved(isWritten: Bool)
    /// Another document has been saved under this name.
    case savedAs
    /// The answer to ``Effect/yield(saves:)``.
    case yielded(YieldResult)
}

/// What a window has done with its unsaved changes.
package enum YieldResult: String, Decodable, Sendable {
    case saved, copied, failed
}

/// The extra state of a buffer whose program reports window events instead of text.
struct Window: Sendable {
    enum Mode: Hashable, Sendable {
        /// The file is loading, and the editor may still cancel.
        case opening(since: Duration)
        case readOnly, editable
        /// The window has closed the file. It still shows the text, but cannot save it.
        case detached
    }

    enum Saving: Hashable, Sendable {
        case idle, permitted, refused
        case asked(since: Duration)
    }

    enum Yield: Hashable, Sendable {
        case none
        case asked(saves: Bool)
        case answered(YieldResult, at: Duration)
    }

    var mode: Mode
    var saving = Saving.idle
    var yield = Yield.none
    var isViewOnly = false
    /// Whether the editor wants to edit despite another program's marker or a missing save.
    var ignoresWarnings = false
    /// The colleagues who had the document open first; nil until the daemon has answered.
    var earlierViewers: Set<String>?
    /// Since when another program's marker has been the only reason to stay read-only.
    var markedSince: Duration?
    /// When the colleague's lock began, if this window saved its changes to hand the lock to her.
    var savedForTenure: Timestamp?
}

/// The rules for a window: when Byline makes it read-only, reloads it, or saves it for a hand-over.
extension Document {
    enum ReadOnlyReason { case viewOnly, held, yielded, missingSave, laterViewer, marker }

    var window: Window? {
        get { buffer?.window }
        set { buffer?.window = newValue }
    }

    package var isWindow: Bool { window != nil }
    package var shouldBeReadOnly: Bool { readOnlyReason != nil }

    /// Whether the window must reload, to show a newer text or to switch between read-only and
    /// editable.
    package var shouldReload: Bool {
        guard let window, buffer?.isDirty == false, file.stamp != nil, !isSaving else {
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
        if shouldBeReadOnly != isReadOnly { return true }
        // On SMB, a reload could break the holder's save.
        let isSafeToReload = isSafeToRead || newsroom.obstacle == nil
        return isBehindFile && isSafeToReload
    }

    /// Whether the file's last write is complete: it is a recorded save, or nothing has followed.
    private var isFileSettled: Bool {
        if let revision, revision == lastSave?.revision { return true }
        guard let written = file.written else { return true }
        return age(of: written) >= DocumentLimits.settle
    }

    /// Whether the window's marker, on a share, keeps a colleague's window read-only.
    package var isInColleaguesWay: Bool {
        guard window?.mode == .editable else { return false }
        return readOnlyReason == .held || readOnlyReason == .laterViewer
    }

    var isSaving: Bool { window?.saving == .permitted || window?.yield == .asked(saves: true) }

    var readOnlyReason: ReadOnlyReason? {
        guard let window, buffer?.isDirty == false else { return nil }
        if window.isViewOnly { return .viewOnly }
        if !isDaemonAway {
            if newsroom.obstacle != nil { return .held }
            if case .answered(.saved, let time) = window.yield,
                age(of: time) < DocumentLimits.handover
            {
                return .yielded
            }
            if missingSave != nil, !window.ignoresWarnings { return .missingSave }
            // On a share, only one window can be editable. Give way to a colleague who opened
            // later.
            if !isMine, window.earlierViewers?.isSuperset(of: newsroom.viewers) == false {
                return .laterViewer
            }
        }
        let isMarked = window.mode != .editable && file.signs?.hasWindowMarker == true
        return isMarked && !window.ignoresWarnings ? .marker : nil
    }

    mutating func handleWindowEvent(_ event: WindowEvent) {
        if window == nil || buffer?.isClosed == true {
            buffer = Buffer(base: currentBase, window: Window(mode: .opening(since: now.monotonic)))
        }
        switch event {
        case .willLoad(let isViewOnly): window?.isViewOnly = isViewOnly
        case .loaded(let source, let isReadOnly, let isModified, let isViewOnly):
            load(from: source, as: isReadOnly ? .readOnly : .editable)
            window?.isViewOnly = isViewOnly
            modify(isModified)
        case .detached: window?.mode = .detached
        case .modified(let isModified): modify(isModified)
        case .willSave:
            buffer?.window?.saving = .asked(since: now.monotonic)
            if refusal == nil { claim.request() }
        case .saved(let isWritten):
            if isWritten { recordWindowSave(from: buffer?.base.revision) }
            if isWritten || window?.saving == .permitted { window?.saving = .idle }
        case .savedAs:
            window?.mode = .editable
            recordWindowSave(from: nil)
        case .yielded(let result):
            buffer?.window?.yield = .answered(result, at: now.monotonic)
            claim.owesYieldAnswer = claim.isHeld && buffer?.isDirty == true
        }
    }

    private mutating func load(from source: WindowEvent.Source, as mode: Window.Mode) {
        let base =
            switch source {
            case .file: currentBase
            case .base(let base): base
            // This base matches no file, so the window is never allowed to overwrite one.
            case .unknown: Base(listed: ListedCopy(nil, at: now))
            }
        buffer?.base = base
        window?.mode = mode
        window?.saving = .idle
        if mode == .editable { keep(file.content, because: .opened) }
    }

    private mutating func modify(_ isModified: Bool) {
        if isModified {
            if buffer?.isDirty == false { claim.request() }
            // The text saved or copied for the hand-over lacks this edit, so yield again.
            if case .answered? = window?.yield, claim.isHeld { window?.yield = .none }
        } else {
            claim.end(.lost)
            if case .answered(let result, _)? = window?.yield, result != .saved {
                window?.yield = .none
            }
        }
        buffer?.isDirty = isModified
        claim.setNeeded(isModified || claim.save != nil)
    }

    mutating func recordWindowSave(from base: String?) {
        guard file.stamp != nil else { return }
        // A stale save is possible if the program did not ask for permission, or did not wait.
        if let replaced = othersSave(of: buffer?.endangered.take()), base != nil,
            replaced.revision != base
        {
            reportStaleSave(over: replaced, from: base)
        }
        let new = currentBase
        buffer?.base = new
        modify(false)
        queueSave(
            of: revision, from: base, under: claim.held?.claim,
            isKept: keep(file.content, because: .saved))
    }

    /// Asks a window with unsaved changes to save them or, if it must not save, to write a copy.
    mutating func yieldWindow() {
        if case .asked? = window?.yield { return }
        guard buffer?.isDirty == true, buffer?.isClosed == false else { return }
        let saves = claim.isConfirmed && refusal == nil && window?.mode != .detached
        window?.yield = .asked(saves: saves)
        emit(.yield(saves: saves))
    }

    mutating func chooseToEdit() {
        if readOnlyReason == .missingSave || readOnlyReason == .marker {
            window?.ignoresWarnings = true
        }
        claim.request()
    }

    mutating func advanceWindow() {
        guard var window else { return }
        if newsroom.isLive {
            window.earlierViewers = newsroom.viewers.intersection(
                window.earlierViewers ?? newsroom.viewers)
        }
        if let lock = newsroom.obstacle {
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
            keep(file.content, because: refusal == nil ? .opened : .replaced)
            window.saving = refusal == nil ? .permitted : .refused
            emit(.permitSave(refusal: refusal))
        }
        self.window = window
        // Secure changes typed while the lock moved, or while no language server was running.
        if newsroom.obstacle != nil, !claim.isHeld, window.yield == .none { yieldWindow() }
        if case .opening(let since) = window.mode, age(of: since) > DocumentLimits.opening {
            closeBuffer(isDiscarded: true)
        }
    }

    /// Whether a window's request to save needs to wait no longer for the lock.
    private func canAnswerSave(askedAt since: Duration) -> Bool {
        // Just after a wake, the daemon is about to learn whether a colleague has the document.
        let lock = newsroom.lock ?? claim.held
        let isVerified = lock?.isEditorsOwn == true && lock?.state != .unverified
        let expectsNoNews = isVerified || newsroom.isOffline
        let maySave = claim.isConfirmed && expectsNoNews
        let isDecided = refusal != nil || maySave
        let isOverdue = age(of: since) > DocumentLimits.savePermission
        return isDecided || isOverdue || isDaemonAway
    }

    /// Why the window must not save; nil if it may.
    private var refusal: String? { refusal { "\($0)" } }

    /// The holder whose lock forbids a save.
    var blockingHolder: Holder? { isDaemonAway || claim.isHeld ? nil : newsroom.obstacle?.holder }

    func refusal(naming name: (Holder) -> String) -> String? {
        if let blockingHolder { return "\(name(blockingHolder)) holds it" }
        return isBehindFile ? "the file may have changed since you opened it" : nil
    }
}
