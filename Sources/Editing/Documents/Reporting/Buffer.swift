package import BylineClient

/// A hash that is equal for a buffer and for the file that holds its text.
package struct TextID: Codable, Hashable, Sendable {
    package static let empty = TextID(0)

    private let hash: UInt64

    package init(_ hash: UInt64) { self.hash = hash }
}

/// The text that a program has reported.
package struct BufferText: Sendable {
    /// The text's hash; nil if the text is unknown because a message from the program was missed.
    package var id: TextID?
    /// The text's revision, if the text and the file have the same size. It stands in for the
    /// file's revision where the file must not be opened, as on SMB.
    package var revision: String?
    /// The base that an earlier language server stored for this program. Set only when the buffer
    /// is opened.
    package var storedBase: Base?

    package init(_ id: TextID?, revision: String? = nil) {
        self.id = id
        self.revision = revision
    }
}

/// A program's buffer, and how it relates to the file.
package struct Buffer: Sendable {
    package enum Event: Sendable {
        /// The file was opened or reloaded, or its text was resent to a restarted language server.
        case opened
        case changed
        /// The program reports a save. It may have written another file, so this needs verifying.
        case saved
        /// A faulty message from the program is about to replace or invalidate the known text.
        case interrupted
        case closed
        /// The program has exited, or has died with its changes neither saved nor discarded.
        case ended(hasDied: Bool)
        case window(WindowEvent)
    }

    package internal(set) var isDirty = false
    var text = BufferText(nil)
    /// The program's latest event. It is handled once the file has been read.
    var due: Event?
    package internal(set) var base = Base()
    var window: Window?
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

    mutating func end(at moment: Duration) {
        hasEnded = true
        // Backdate the close: the program has disconnected, so there is no reload to wait for.
        closed?.at = moment - DocumentLimits.reload
    }

    package var isClosed: Bool { closed != nil }

    fileprivate var changes: ChangeState {
        if isDirty { return .unsaved }
        return isSaveInDoubt && !isClosed ? .possiblyUnsaved : .unchanged
    }
}

/// The rules of the buffer role, in which a program reports its text. The article is claimed at the
/// first change.
extension Document {
    /// Whether the file has changed since the buffer was loaded or saved.
    package var isBehindFile: Bool {
        if let listed = buffer?.base.listed { return listed.isReplaced(by: file.stamp) }
        guard let revision else { return false }
        return revision != buffer?.base.revision
    }

    /// The marker of a program that has the file open without using Byline, if there is one.
    package var openOutside: FolderReport.OpenOutside? { file.signs?.outside }

    mutating func queueBufferEvent(_ event: Buffer.Event, _ text: BufferText) {
        var new = buffer ?? Buffer()
        new.text = text
        new.due = event
        buffer = new
    }

    mutating func advanceBuffer() {
        guard buffer != nil, readIfChanged() == .done else { return }
        switch buffer?.due.take() {
        case .opened?: openBuffer()
        case .changed?: changeBuffer()
        case .saved?: isSafeToRead ? confirmSave() : confirmUnreadSave()
        case .interrupted?: keepUnsavedText()
        case .closed?: closeBuffer(isDiscarded: true)
        case .ended(let hasDied)?:
            closeBuffer(isDiscarded: !hasDied)
            buffer?.end(at: now.monotonic)
        case .window(let event)?:
            followListing()
            handleWindowEvent(event)
        case nil: followFile()
        }
        advanceWindow()
        secureBase()
        guard request == nil, placeSave() == .done else { return }
        guard let closed = buffer?.closed, age(of: closed.at) >= DocumentLimits.reload else {
            if hold(demand) == .done, newsroom.isLive { _ = lookUp() }
            return
        }
        endBuffer(closedAt: closed.at, isDiscarded: closed.isDiscarded)
    }

    /// What colleagues see as the context of this buffer's lock.
    package var reporterContext: JSONValue { isWindow ? Lock.windowContext : Lock.reporterContext }

    private var demand: SessionClaim.Demand {
        SessionClaim.Demand(
            changes: buffer?.changes ?? .unchanged, context: reporterContext,
            joins: claim.isWaiting && lock?.isEditorsOwn == true)
    }

    mutating func closeBuffer(isDiscarded: Bool) {
        guard buffer?.closed == nil else { return }
        defer { buffer?.closed = (now.monotonic, isDiscarded) }
        // A program that saves and quits may not report that save.
        guard !isWindow else {
            if isSaving, isBehindFile { recordWindowSave(from: buffer?.base.revision) }
            return
        }
        if isSafeToRead {
            followFile()
        } else if buffer?.isDirty == true, buffer?.text.revision != nil {
            confirmUnreadSave()
        }
        // Keep the text: the buffer may be closing because saving failed or the terminal died.
        keepUnsavedText()
    }

    /// Ends the session. The lock stays if another program has the article open.
    private mutating func endBuffer(closedAt time: Duration, isDiscarded: Bool) {
        claim.setNeeded(false)
        if isDiscarded { buffer?.isDirty = false }
        // The editor may have saved and quit before the claim was made or acknowledged.
        if claim.save != nil, newsroom.obstacle == nil,
            age(of: time) < DocumentLimits.lastSave
        {
            scanAgain(within: DocumentLimits.busyPause)
            _ = hold(demand)
            return
        }
        guard report(demand.changes) == .done else { return }
        if claim.session != .none, endSession() == .waiting { return }
        leaveSave()
        if buffer?.hasEnded == false, !isWindow { emit(.storeBase(nil)) }
        buffer = nil
    }

    /// Keeps the buffer's text, and returns whether it had unsaved changes.
    @discardableResult
    mutating func keepUnsavedText() -> Bool {
        guard buffer?.isDirty == true else { return false }
        if isWindow { yieldWindow() } else { emit(.keep(.buffer, .unsaved)) }
        return true
    }

    // MARK: The text

    private var matchesFile: Bool {
        buffer?.text.id != nil && buffer?.text.id == file.content?.text
    }

    private func base(of text: BufferText) -> Base {
        Base(revision: text.revision ?? revision, listed: currentBase.listed, text: text.id)
    }

    private mutating func openBuffer() {
        guard let text = buffer?.text else { return }
        var new = Buffer(text: text, base: base(of: text))
        if isOpenedWithChanges(text) {
            new.base.text = textOnDisk
            new.base = text.storedBase ?? new.base
            new.isBaseGuessed = text.storedBase == nil
            new.isDirty = text.id != new.base.text
        }
        buffer = new
        file.written = nil
        claim.setNeeded(new.isDirty)
        claim.end(.lost)
    }

    /// The hash of the file's text; nil if it cannot be compared with a buffer's.
    private var textOnDisk: TextID? {
        guard file.stamp != nil else { return .empty }
        guard let content = file.content, content.isComparable else { return nil }
        return content.text
    }

    private func isOpenedWithChanges(_ text: BufferText) -> Bool {
        if let textOnDisk { return text.id != nil && text.id != textOnDisk }
        // If the file cannot be compared, treat a different text just after a close as a reload.
        return text.revision == nil && buffer?.isClosed == false && text.storedBase != nil
    }

    /// Stores the buffer's base. If saving the buffer would overwrite somebody else's save, also
    /// keeps that save as a version.
    private mutating func secureBase() {
        guard let known = buffer else { return }
        // A window needs a stored base only for crash recovery, which restores unsaved changes.
        if isWindow, !known.isDirty { return }
        if !known.isBaseGuessed, known.storedBase != known.base {
            buffer?.storedBase = known.base
            emit(.storeBase(known.base))
        }
        let mayLackFilesText = isBehindFile || known.isBaseGuessed
        guard known.isDirty, mayLackFilesText, known.endangered != revision,
            othersSave(of: revision) != nil
        else { return }
        buffer?.endangered = file.content?.revision
        keep(file.content, because: .replaced)
    }

    /// Requests the lock, unless the change was a reload or an undo.
    private mutating func changeBuffer() {
        guard let before = buffer else { return }
        followListing()
        let seemsReloaded = isBehindFile && before.text.revision != nil
        if matchesFile || seemsReloaded {
            adoptFile()
            if isRecent(before.unconfirmedSave) { confirmSave() }
        } else {
            buffer?.isDirty = before.text.id == nil || before.text.id != before.base.text
        }
        let isDirty = buffer?.isDirty == true
        claim.setNeeded(isDirty || claim.save != nil)
        if isDirty, !before.isDirty { claim.request() }
        guard !isDirty else { return }
        if buffer?.base.revision == revision, othersSave(of: revision) != nil {
            buffer?.endangered = nil
        }
        let hasNewBase = before.base.revision != buffer?.base.revision
        if before.isDirty || hasNewBase { claim.end(.lost) }
    }

    private mutating func followFile() {
        followListing()
        guard matchesFile else { return }
        // The file now matches the buffer. If the buffer had changes, they must have been saved.
        if buffer?.isDirty == true {
            confirmSave()
        } else if isBehindFile {
            adoptFile()
        }
    }

    private mutating func followListing() { buffer?.base.listed?.follow(file.stamp, at: now) }

    /// Makes the file the buffer's base, because both have the same text, as after a reload.
    private mutating func adoptFile() {
        guard var buffer else { return }
        if isBehindFile { buffer.formerBase = (buffer.base.revision, now.monotonic) }
        buffer.base = base(of: buffer.text)
        buffer.isDirty = false
        buffer.isBaseGuessed = false
        buffer.isSaveInDoubt = false
        self.buffer = buffer
    }

    private func isRecent(_ moment: Duration?) -> Bool {
        guard let moment else { return false }
        return age(of: moment) < DocumentLimits.lateChange
    }

    /// Records a save if the file holds the program's text.
    private mutating func confirmSave() {
        guard let content = file.content, let before = buffer else { return }
        let isComparable = content.isComparable && before.text.id != nil
        let seemsSaved = !isComparable && isRecent(file.written)
        guard matchesFile || seemsSaved else {
            buffer?.unconfirmedSave = now.monotonic
            return
        }
        // If the program reported its last edit after writing the file, that edit was mistaken for
        // a reload. Use the base from before it.
        let base =
            isRecent(before.formerBase?.at) ? before.formerBase?.revision : before.base.revision
        adoptFile()
        buffer?.formerBase = nil
        buffer?.endangered = nil
        buffer?.unconfirmedSave = nil
        let isNew = base != content.revision && lastSave?.revision != content.revision
        let isWrittenUnderClaim = claim.isHeld && isRecent(file.written)
        guard isNew || isWrittenUnderClaim else {
            return claim.setNeeded(claim.save != nil)
        }
        if let replaced = othersSave(of: before.endangered) {
            let knownBase = before.isBaseGuessed ? nil : base
            if replaced.revision != knownBase { reportStaleSave(over: replaced, from: knownBase) }
        }
        let isKept = keep(content, because: .saved)
        queueSave(of: content.revision, from: base, under: claim.held?.claim, isKept: isKept)
    }

    private mutating func confirmUnreadSave() {
        guard let before = buffer else { return }
        let hasSize = before.text.revision != nil
        // The file cannot be read, so require two of the three signs of a save.
        let signsOfSave = [isBehindFile, hasSize, isRecent(file.written)]
        guard signsOfSave.count(where: \.self) >= 2 else { return }
        adoptFile()
        guard before.isDirty || claim.isHeld else { return }
        buffer?.isSaveInDoubt = !hasSize && before.changes.isUnsaved
        emit(.keep(.buffer, .saved))
        queueSave(
            of: before.text.revision, from: before.base.revision, under: claim.held?.claim,
            isKept: before.text.id != nil)
    }
}
