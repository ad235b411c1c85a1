/// The followed documents of one folder, within the limits of their number and their memory.
struct FollowedSet: Sendable {
    private var files: [String: FollowedFile] = [:]
    /// The files that recent reads have added, which a burst of reads takes back.
    private var newlyRead: [String: Duration] = [:]
    private var burstEnd = Duration.zero

    var paths: [String] { files.keys.sorted() }

    var copies: [FileContent] { files.values.compactMap(\.copy) }  // order-free: used as a set

    subscript(path: String) -> FollowedFile? {
        get { files[path] }
        set { files[path] = newValue }
    }

    func isInBurst(at now: Duration) -> Bool { now < burstEnd }

    /// Follows a document that was read, and returns it. A burst of reads follows nothing.
    mutating func followRead(of path: String, at now: Duration) -> FollowedFile? {
        if files[path] == nil {
            guard !isInBurst(at: now) else {
                burstEnd = now + DocumentLimits.quietSave
                return nil
            }
            files[path] = FollowedFile(at: now)
            newlyRead[path] = now
        }
        if !isInBurst(at: now) { files[path]?.lastUse = now }
        if newlyRead.count > DocumentLimits.burstOfReads {
            for path in exchange(&newlyRead, with: [:]).keys.sorted() { files[path] = nil }
            burstEnd = now + DocumentLimits.quietSave
        }
        return files[path]
    }

    /// Follows a document that was saved, and returns the revision of an obsolete autosave.
    mutating func followSave(
        _ new: MarkerlessSaves.Reading, of path: String, knowsWriter: Bool, at now: ClockReading
    )
        -> String?
    {
        defer { limitPhrases() }
        newlyRead[path] = nil
        return files[path, default: FollowedFile(at: now.monotonic)].save(
            new, knowsWriter: knowsWriter, at: now)
    }

    /// Returns whether to copy a document's new text, and takes the room for that. A large one is
    /// copied only if a window here may show the document.
    mutating func reserveCopy(of path: String, size: Int64) -> Bool {
        files[path]?.largeCopyBytes = 0
        guard size > DocumentLimits.comparedBytes else { return true }
        let total = files.values.reduce(size) { $0 + $1.largeCopyBytes }
        guard let file = files[path], file.hasBase, total <= DocumentLimits.largeCopyBytes else {
            return false
        }
        files[path]?.largeCopyBytes = size
        return true
    }

    mutating func removeAll(in directory: String) {
        files = files.filter { !$0.key.hasPrefix(directory + "/") }
    }

    /// Stops following the least needed documents beyond the limit.
    ///
    /// Newly read documents do not count towards the limit, because a burst of reads may remove
    /// them again.
    mutating func evict(at now: Duration) {
        newlyRead = newlyRead.filter { now - $0.value < DocumentLimits.quietSave }
        guard files.count > DocumentLimits.followedFiles else { return }
        let settled = leastNeededFirst.filter { newlyRead[$0] == nil }
        for path in settled.dropLast(DocumentLimits.followedFiles) { files[path] = nil }
    }

    mutating func limitPhrases() {
        var excess = files.values.reduce(-DocumentLimits.phraseBytes) { $0 + $1.phraseBytes }
        guard excess > 0 else { return }
        for path in leastNeededFirst where excess > 0 {
            excess -= files[path]?.phraseBytes ?? 0
            files[path]?.dropPhrases()
        }
    }

    /// The paths of the followed documents, in the order in which to evict them.
    ///
    /// A document without a base comes first: only an indexer or a sync tool has read it, so no
    /// window has it open. One that was just read is an exception, because it may be about to get
    /// its base.
    private var leastNeededFirst: [String] {
        func rank(_ path: String, _ file: FollowedFile) -> (Int, Duration, String) {
            (file.hasBase || newlyRead[path] != nil ? 1 : 0, file.lastUse, path)
        }
        return files.sorted { rank($0.key, $0.value) < rank($1.key, $1.value) }.map(\.key)
    }
}
