internal import BylineClient

/// Compares a program's text with the file, to tell changes, saves and reloads apart.
extension Buffer {
    private var matchesFile: Bool { text.id != nil && text.id == file.content?.text }

    /// The base of the buffer if it has the file's text.
    private var baseFromFile: Base {
        Base(revision: text.revision ?? revision, listed: file.currentBase.listed, text: text.id)
    }

    mutating func open() {
        var new = Buffer(file: file, base: baseFromFile, text: text)
        if isOpenedWithChanges {
            new.base.text = textOnDisk
            new.base = text.storedBase ?? new.base
            new.isBaseGuessed = text.storedBase == nil
            new.isDirty = text.id != new.base.text
        }
        new.lease = lease.afterOpening(text)
        self = new
        file.forgetWriteTime()
        file.setClaimNeeded(isDirty)
        file.setLockLost(false)
    }

    /// The hash of the file's text; nil if it cannot be compared with a buffer's.
    private var textOnDisk: TextID? {
        guard file.metadata != nil else { return .empty }
        guard let content = file.content, content.isComparable else { return nil }
        return content.text
    }

    private var isOpenedWithChanges: Bool {
        if let textOnDisk { return text.id != nil && text.id != textOnDisk }
        // If the file cannot be compared, treat a different text just after a close as a reload.
        return text.revision == nil && !isClosed && text.storedBase != nil
    }

    /// Requests the lock, unless the change was a reload or an undo.
    mutating func change() {
        let wasDirty = isDirty
        let oldBase = base.revision
        followListing()
        let seemsReloaded = isBehindFile && text.revision != nil
        if matchesFile || seemsReloaded {
            adoptFile()
            if isRecent(unconfirmedSave) { confirmSave() }
        } else {
            isDirty = text.id == nil || text.id != base.text
        }
        file.setClaimNeeded(isDirty || file.claim.save != nil)
        if isDirty, !wasDirty { file.requestClaim() }
        guard !isDirty else { return }
        if base.revision == revision, file.othersSave(of: revision) != nil { endangered = nil }
        if wasDirty || oldBase != base.revision { file.setLockLost(false) }
    }

    /// Handles a reload, which never counts as an edit.
    ///
    /// If the file has changed again since the program loaded it, the buffer is behind the file.
    mutating func reload(as loaded: String?) {
        let isOutdated = textOnDisk != nil && !matchesFile
        adoptFile()
        if isOutdated { base.revision = loaded }
        formerBase = nil
        endangered = nil
        file.setClaimNeeded(file.claim.save != nil)
        file.setLockLost(false)
    }

    mutating func followFile() {
        followListing()
        guard matchesFile else { return }
        // The file now matches the buffer. If the buffer had changes, they must have been saved.
        if isDirty {
            confirmSave()
        } else if isBehindFile {
            adoptFile()
        }
    }

    mutating func followListing() { base.listed?.follow(file.metadata, at: file.now) }

    /// Makes the file the buffer's base, because both have the same text, as after a reload.
    private mutating func adoptFile() {
        if isBehindFile { formerBase = (base.revision, now.monotonic) }
        base = baseFromFile
        isDirty = false
        isBaseGuessed = false
        isSaveInDoubt = false
    }

    private func isRecent(_ moment: Duration?) -> Bool {
        guard let moment else { return false }
        return age(of: moment) < DocumentLimits.lateChange
    }

    /// Records a save if the file holds the program's text.
    mutating func confirmSave() {
        guard let content = file.content else { return }
        let isComparable = content.isComparable && text.id != nil
        let seemsSaved = !isComparable && isRecent(file.written)
        guard matchesFile || seemsSaved else { return unconfirmedSave = now.monotonic }
        // If the program reported its last edit after writing the file, that edit was mistaken for
        // a reload. Use the base from before it.
        let savedBase = isRecent(formerBase?.at) ? formerBase?.revision : base.revision
        let knownBase = isBaseGuessed ? nil : savedBase
        let replaced = file.othersSave(of: endangered.take())
        adoptFile()
        formerBase = nil
        unconfirmedSave = nil
        if let savedBase, savedBase != content.revision,
            file.lastSave?.revision == content.revision,
            !file.isKnown(savedBase)
        {
            file.emit(.storeUndoneText(revision: savedBase))
        }
        let isNew = savedBase != content.revision && file.lastSave?.revision != content.revision
        let isWrittenUnderClaim = file.claim.isHeld && isRecent(file.written)
        guard isNew || isWrittenUnderClaim else {
            return file.setClaimNeeded(file.claim.save != nil)
        }
        if let replaced, replaced.revision != knownBase {
            file.reportStaleSave(over: replaced, from: knownBase)
        }
        let isKept = file.keep(content, because: .saved)
        file.queueSave(
            of: content.revision, from: savedBase, under: file.claim.held?.claim, isKept: isKept)
    }

    mutating func confirmUnreadSave() {
        let hasSize = text.revision != nil
        // The file cannot be read, so require two of the three signs of a save.
        let signsOfSave = [isBehindFile, hasSize, isRecent(file.written)]
        guard signsOfSave.count(where: \.self) >= 2 else { return }
        let before = self
        adoptFile()
        guard before.isDirty || file.claim.isHeld else { return }
        isSaveInDoubt = !hasSize && before.changes.isUnsaved
        file.emit(.keep(.buffer, .saved))
        file.queueSave(
            of: text.revision, from: before.base.revision, under: file.claim.held?.claim,
            isKept: text.id != nil)
    }
}
