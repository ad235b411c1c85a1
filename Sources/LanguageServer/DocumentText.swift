internal import Folders

/// An editor's buffer, and how it relates to the file on disk.
struct DocumentText {
    private let file: FolderFile
    /// Nil if the server has missed a message, and so does not know the text.
    private var buffer: TextBuffer?
    /// The buffer when it last had no unsaved changes.
    private var clean: TextBuffer?
    /// The file when it was last read; nil if it did not exist.
    private(set) var disk: FileContent?
    /// Stands in for ``disk`` where the file must not be opened.
    private var listed: ListedFile?
    private var diskText: TextBuffer?
    /// Whether the buffer must equal ``diskText`` after a save. Editors disagree about other
    /// encodings, and about a lone carriage return.
    private var isComparable = false
    /// When the file was last seen to change.
    private var written: ContinuousClock.Instant?
    /// The revision that the buffer was made from.
    private(set) var base: String?
    /// The base before the buffer last came to match the file, and when that was.
    private var formerBase: (revision: String?, at: ContinuousClock.Instant)?
    private(set) var isDirty = false

    init(_ file: FolderFile, text: String?) {
        self.file = file
        buffer = text.map(TextBuffer.init)
        (clean, listed) = (buffer, ListedFile(file))
        if listed == nil { readDisk() }
        written = nil
        base = listed?.revision(of: bytes) ?? disk?.revision
        // A restarted server is sent the unsaved text.
        if isComparable, buffer != nil, !matches(diskText) { (clean, isDirty) = (diskText, true) }
    }

    /// Whether the file has changed since the buffer was loaded or saved.
    var isBehindDisk: Bool { listed?.hasChanged ?? disk.map { $0.revision != base } ?? false }

    /// The unsaved text, with the file's line endings; nil if there is none or it is unknown.
    var unsavedBytes: [UInt8]? { isDirty ? bytes : nil }

    /// The buffer's text, with the file's line endings; nil if it is unknown.
    var bytes: [UInt8]? {
        buffer.map { $0.utf8(withCRLF: $0.usesCRLF || diskText?.usesCRLF == true) }
    }

    /// Applies the editor's changes. If they are nil, they are unknown.
    mutating func apply(_ changes: [ContentChange]?) {
        if changes == nil { buffer = nil }
        for change in changes ?? [] {
            if let range = change.range {
                buffer?.replace(range, with: change.text)
            } else {
                buffer = TextBuffer(change.text)
            }
        }
        if listed == nil {
            readDisk()
        } else if isDirty {
            listed?.poll()
        } else {
            listed?.refresh()
        }
        isDirty = !adoptDiskIfSame() && !adoptReload() && !matches(clean)
    }

    /// Notices a change of the file.
    mutating func poll() {
        listed?.poll()
        if listed == nil, readDisk(), adoptDiskIfSame() { isDirty = false }
    }

    /// Handles the editor's report of a save, which it also sends after writing another file.
    ///
    /// - Returns: the revisions before and after the save, and whether the text is new; nil if the
    ///   file was not written.
    mutating func didSave() -> (base: String?, revision: String?, isNew: Bool)? {
        if listed != nil {
            listed?.refresh(expectsSave: true)
            guard isBehindDisk || !isDirty else { return nil }
            let revision = isBehindDisk ? listed?.revision(of: bytes) : nil
            listed?.accept()
            clean = buffer
            return (exchange(&base, with: revision), revision, exchange(&isDirty, with: false))
        }
        readDisk()
        let isRecent = { (time: ContinuousClock.Instant?) in
            time.map { $0.duration(to: .now) < LanguageServerLimits.lateChange } ?? false
        }
        guard matches(diskText) || disk != nil && isRecent(written) else { return nil }
        let former = formerBase.take()
        let earlier = isRecent(former?.at) ? former?.revision : base
        buffer = buffer ?? diskText
        // A buffer that differs stays unsaved, until a late change makes it equal.
        isDirty = isComparable && !matches(diskText)
        (clean, base) = (isDirty ? diskText : buffer, disk?.revision)
        return (earlier, base, earlier != base)
    }

    /// Returns whether the buffer has the size of a changed file that cannot be read, as after a
    /// reload.
    private mutating func adoptReload() -> Bool {
        guard listed?.hasChanged == true, let revision = listed?.revision(of: bytes) else {
            return false
        }
        listed?.accept()
        (clean, base) = (buffer, revision)
        return true
    }

    private func matches(_ other: TextBuffer?) -> Bool {
        guard let buffer, let other else { return false }
        return buffer.hasSameText(as: other)
    }

    /// Returns whether the buffer has the file's text, as after a reload.
    private mutating func adoptDiskIfSame() -> Bool {
        guard matches(diskText) else { return false }
        if isBehindDisk { formerBase = (base, .now) }
        (clean, base) = (buffer, disk?.revision)
        return true
    }

    /// Reads the file if it has changed, and returns whether it has.
    @discardableResult
    private mutating func readDisk() -> Bool {
        guard !FileContent.isCurrent(disk, for: file) else { return false }
        disk = FileContent(of: file, keepingUpTo: LanguageServerLimits.messageBytes)
        let text = disk?.bytes.map { bytes in
            let mark = bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0
            return String(decoding: bytes.dropFirst(mark), as: UTF8.self)
        }
        diskText = text.map(TextBuffer.init)
        // Decoding replaces invalid bytes with U+FFFD.
        isComparable =
            text?.contains { $0 == "\r" || $0.unicodeScalars.contains("\u{FFFD}") } == false
        written = .now
        disk?.bytes = nil
        return true
    }
}
