package import BylineClient

/// Keeps the saves of one folder's free documents, and reports those that replaced an unread text.
///
/// Most desktop programs leave no marker, so Byline cannot lock for them. But a program cannot have
/// a text that nobody on this machine has read. For example, Grace opens an article, and Ada's save
/// then arrives. If Grace saves before any process here has read that text, her window lacked it.
///
/// Doubt is silent: a backup's read or a missed event can cost an alarm, but never causes one.
/// Nothing here makes a claim or records a revision. All paths are relative to the folder.
package struct FollowedFiles: Sendable {
    package enum Observation: Sendable {
        /// Another process has read a document.
        case read(String)
        case event(FileEvent, String)
        /// Reads or events may have been missed.
        case gap
        /// The editor holds a document by hand.
        case claimed(String, Lock)
        /// The observations of one pass are complete.
        case pass
        /// The answer to ``Effect/look(_:)``.
        case found(String, Signs)
        /// The answer to ``Effect/hash(_:)``; nil if the file is too large or cannot be read.
        case hashed(String, FileContent?)
        /// The answer to ``Effect/capture(_:prefix:)``, with the revision of that prefix.
        case captured(String, FileContent?, prefix: String?)
    }

    package struct Signs: Sendable {
        package var stamp: FileStamp?
        /// Whether a lock or a marker explains a write, which the document's watcher then judges.
        package var isExplained = false
        /// Whether the kernel reports the reads of the file.
        package var seesReads = true

        package init(_ stamp: FileStamp?) { self.stamp = stamp }
    }

    package enum Effect: Hashable, Sendable {
        case look(String)
        case hash(String)
        /// Copies a file, and hashes this many of its first bytes too.
        case capture(String, prefix: Int64?)
        /// Keeps a save as a version, and deletes the autosave with the revision `replacing`.
        case keep(String, FileContent, replacing: String?)
        case alert(String, Alert)
        /// Tells the colleagues' watchers that this revision was replaced.
        case announce(String, revision: String)
    }

    /// Whether other machines change the files without an event, as on a share.
    private let isPolled: Bool
    /// Whether a file that is deleted and created has a colleague's text.
    private let isCarriedByGit: Bool
    private var files: [String: FollowedFile] = [:]
    private var writes: [String: LocalWrite] = [:]
    private var claims: [String: Lock] = [:]
    /// The followed files to look at in this pass.
    private var due: Set<String> = []
    /// The files that recent reads have added, which a burst of reads takes back.
    private var newlyRead: [String: Duration] = [:]
    /// The last new file that was moved away or deleted at once.
    private var temporaryFile: String?
    private var burstEnd = Duration.zero
    private var nextPoll = Duration.zero
    private var now = ClockReading(monotonic: .zero, wall: .zero)

    package init(isPolled: Bool, isCarriedByGit: Bool) {
        self.isPolled = isPolled
        self.isCarriedByGit = isCarriedByGit
    }

    /// Whether so many files are being read that no read needs a pass of its own.
    package var isInBurst: Bool { now.monotonic < burstEnd }

    /// How soon the next pass is needed.
    package var pause: Duration {
        writes.isEmpty ? DocumentLimits.idlePause : DocumentLimits.pollPause
    }

    package mutating func reduce(_ observation: Observation, at time: ClockReading) -> [Effect] {
        now = time
        switch observation {
        case .read(let path): recordRead(of: path)
        case .event(let event, let path): record(event, of: path)
        case .gap:
            writes = [:]
            for path in files.keys.sorted() { markKnown(path) }
        case .claimed(let path, let lock):
            guard let file = files[path], file.checkedTenure != lock.since else { break }
            files[path]?.checkedTenure = lock.since
            claims[path] = lock
            due.insert(path)
        case .pass: return pass()
        case .found(let path, let signs):
            return writes[path] == nil ? compare(path, signs) : judgeWrite(of: path, signs)
        case .hashed(let path, let content):
            if let content { files[path]?.see(content, at: time) } else { files[path] = nil }
            return warnOfUnreadText(at: path)
        case .captured(let path, let content, let prefix): return save(content, at: path, prefix)
        }
        return []
    }

    // MARK: Reads and events

    private mutating func markKnown(_ path: String) {
        guard files[path] != nil else { return }
        files[path]?.markKnown()
        due.insert(path)
    }

    private mutating func recordRead(of path: String) {
        let time = now.monotonic
        if files[path] == nil {
            guard !isInBurst else { return burstEnd = time + DocumentLimits.quietSave }
            files[path] = FollowedFile(at: time)
            newlyRead[path] = time
        }
        if !isInBurst { files[path]?.lastUse = time }
        markKnown(path)
        guard newlyRead.count > DocumentLimits.burstOfReads else { return }
        for path in exchange(&newlyRead, with: [:]).keys.sorted() { files[path] = nil }
        burstEnd = time + DocumentLimits.quietSave
    }

    private mutating func record(_ event: FileEvent, of path: String) {
        // The program ghostwriter writes such a file at each save.
        guard !path.hasSuffix(".backup") else { return }
        switch event {
        case .downloaded: return expectArrival(at: path)
        case .closed where writes[path] == nil: return
        case .deleted where writes[path]?.kind == .newFile,
            .movedAway where writes[path]?.kind == .newFile:
            // It was a program's temporary file.
            temporaryFile = path
            return writes[path] = nil
        case .renamedOnto(let source?) where source != temporaryFile && files[path] == nil:
            // A document has only got a new name.
            return
        default: break
        }
        writes[path, default: LocalWrite(at: now.monotonic)]
            .add(event, over: files[path]?.unread, at: now.monotonic)
    }

    private mutating func expectArrival(at path: String) {
        writes[path] = nil
        guard files[path] != nil else { return }
        files[path]?.markArrival()
        due.insert(path)
    }

    // MARK: A pass

    private mutating func pass() -> [Effect] {
        let time = now.monotonic
        newlyRead = newlyRead.filter { time - $0.value < DocumentLimits.quietSave }
        evict()
        if writes.count(where: { $0.value.kind != .none }) > DocumentLimits.bulkChange {
            writes = writes.mapValues { write in
                var write = write
                write.isIgnored = true
                return write
            }
        }
        for (path, write) in writes.sorted(by: { $0.key < $1.key }) {
            if write.isIgnored {
                if isOver(write) { ignore(write, of: path) }
            } else if write.stamp == nil || isOver(write) {
                due.insert(path)
            }
        }
        if isPolled, nextPoll <= time {
            nextPoll = time + DocumentLimits.idlePause
            due.formUnion(files.keys)
        }
        return exchange(&due, with: []).sorted().map(Effect.look)
    }

    private mutating func evict() {
        let excess = files.count - newlyRead.count - DocumentLimits.followedFiles
        guard excess > 0 else { return }
        let oldest = files.sorted { ($0.value.lastUse, $0.key) < ($1.value.lastUse, $1.key) }
        for file in oldest.prefix(excess) { files[file.key] = nil }
    }

    private func isOver(_ write: LocalWrite) -> Bool {
        let patience = write.isOpen ? DocumentLimits.slowSave : DocumentLimits.quietSave
        return now.monotonic - write.last >= patience
    }

    /// Ends a write that is no save of a free document.
    private mutating func ignore(_ write: LocalWrite, of path: String) {
        writes[path] = nil
        guard write.kind == .recreation, isCarriedByGit else { return markKnown(path) }
        if files[path] != nil { due.insert(path) }
    }

    private mutating func judgeWrite(of path: String, _ signs: Signs) -> [Effect] {
        guard var write = writes[path], !write.isIgnored else { return [] }
        if write.stamp == nil {
            write.stamp = signs.stamp
            write.isIgnored = signs.isExplained
            writes[path] = write
        }
        guard isOver(write) else { return [] }
        // On a share, a colleague may have saved since.
        guard write.kind == .save, !write.isIgnored, !write.isOpen, let stamp = signs.stamp,
            stamp.hasSizeAndTime(of: write.stamp)
        else {
            ignore(write, of: path)
            return []
        }
        return [.capture(path, prefix: signs.seesReads ? write.replaced?.size : nil)]
    }

    private mutating func save(_ content: FileContent?, at path: String, _ prefix: String?)
        -> [Effect]
    {
        guard let write = writes.removeValue(forKey: path), let content else {
            files[path] = nil
            return []
        }
        let obsolete = files[path, default: FollowedFile(at: now.monotonic)].save(content, at: now)
        newlyRead[path] = nil
        let keep = Effect.keep(path, content, replacing: obsolete)
        // A text that begins with the unread one has lost nothing, as after `echo >>`.
        guard let replaced = write.replaced, let prefix, prefix != replaced.revision else {
            return [keep]
        }
        return [
            keep, .alert(path, .savedOverUnread(arrived: replaced.arrived)),
            .announce(path, revision: replaced.revision),
        ]
    }

    // MARK: Texts from elsewhere

    private mutating func compare(_ path: String, _ signs: Signs) -> [Effect] {
        guard let file = files[path], let stamp = signs.stamp else {
            files[path] = nil
            return warnOfUnreadText(at: path)
        }
        if !signs.seesReads { files[path]?.markKnown() }
        guard stamp == file.stamp else { return [.hash(path)] }
        files[path]?.markUnchanged()
        return warnOfUnreadText(at: path)
    }

    /// Warns an editor who has just claimed the document by hand.
    private mutating func warnOfUnreadText(at path: String) -> [Effect] {
        guard let lock = claims.removeValue(forKey: path), let unread = files[path]?.unread else {
            return []
        }
        let save = lock.lastRevision.flatMap { $0.revision == unread.revision ? $0 : nil }
        return [.alert(path, .unread(save))]
    }
}
