internal import DocumentIO
internal import Documents
internal import Glibc

/// The reads and writes of a folder's documents, in the order that ``FollowedFiles`` needs.
struct DocumentEvents {
    let reads: Fanotify?
    private var paths: [Fanotify.Handle: String] = [:]
    private var handles: [String: Fanotify.Handle] = [:]
    private var report = Fanotify.Report()
    private var writes: [FollowedFiles.Observation] = []

    init(wake: @escaping @Sendable () -> Void) { reads = Fanotify(wake: wake) }

    func seesReads(in directory: String) -> Bool { handles[directory] != nil }

    mutating func watch(_ directory: String, in root: String) {
        forget(directory)
        guard let handle = reads?.add(Path.join(root, directory)) else { return }
        handles[directory] = handle
        paths[handle] = directory
    }

    /// A directory that was moved keeps its handle, which may already serve its new path.
    mutating func forget(_ directory: String) {
        guard let handle = handles.removeValue(forKey: directory), paths[handle] == directory else {
            return
        }
        paths[handle] = nil
    }

    /// Takes the waiting reads together with inotify's events, which it returns.
    ///
    /// A save must not be taken without the reads before it, nor a read without the download before
    /// it. So both queues are read until inotify has nothing new.
    mutating func catchUp(with inotify: Inotify) -> [Inotify.Event] {
        var events = inotify.take()
        guard let reads else { return events }
        for _ in 0..<FolderLimits.catchUpRounds {
            var late: [Inotify.Event] = []
            let taken = reads.take {
                late = inotify.take()
                return late.isEmpty
            }
            events += late
            guard let taken else { continue }
            report = taken
            return events
        }
        markGap()
        return events
    }

    /// - Parameter source: the path from which a rename came, if that was named like a document.
    mutating func add(_ event: Inotify.Event, at path: String, source: String?, isDownload: Bool) {
        let kinds: [(flag: Int32, event: FileEvent)] = [
            (IN_CREATE, .created), (IN_MODIFY, .modified), (IN_CLOSE_WRITE, .closed),
            (IN_DELETE, .deleted), (IN_MOVED_FROM, .movedAway),
            (IN_MOVED_TO, isDownload ? .downloaded : .renamedOnto(from: source)),
        ]
        guard let kind = kinds.first(where: { event.has($0.flag) }) else { return }
        writes.append(.event(kind.event, path))
    }

    mutating func markGap() { report.hasGap = true }

    mutating func take() -> [FollowedFiles.Observation] {
        let report = exchange(&report, with: Fanotify.Report())
        var before: [FollowedFiles.Observation] = []
        var after: [FollowedFiles.Observation] = []
        for (file, reads) in report.files {
            guard let directory = paths[file.directory] else { continue }
            let read = FollowedFiles.Observation.read(Path.join(directory, file.name))
            if reads.isBeforeRename { before.append(read) }
            if reads.isAfterRename { after.append(read) }
        }
        return before + exchange(&writes, with: []) + after + (report.hasGap ? [.gap] : [])
    }
}
