internal import BylineClient
package import Documents
internal import FoundationEssentials
internal import Glibc

/// What the processes of one editor remember about her files, beside the versions. Each note is a
/// file that is named after its article, and a lost note costs only a message.
package struct DocumentNotes: Sendable {
    private struct StoredSave: Codable {
        let article: String
        let save: Save
        /// The process that will report it; nil if the watcher must.
        let process: String?
    }

    private let arrivals: String
    private let saves: String
    private let bases: String
    private let reporters: String
    private let temporaries: String
    private let namedFolders: String

    package init(in home: String) {
        arrivals = Path.join(home, "versions/arrived")
        saves = Path.join(home, "versions/unreported")
        bases = Path.join(home, "versions/bases")
        reporters = Path.join(home, "versions/reporters")
        temporaries = Path.join(home, "versions/temporary")
        namedFolders = Path.join(home, "versions/named")
    }

    /// The last revision of a colleague that has been on this machine.
    package func arrival(of article: String) -> String? {
        Files.text(of: Path.join(arrivals, article.shortHash))
    }

    package func storeArrival(of revision: String, for article: String) {
        try? Files.makeDirectory(arrivals)
        let path = Path.join(arrivals, article.shortHash)
        unlink(path)
        try? Files.create(path, Array(revision.utf8), mode: 0o600)
    }

    /// Records that this editor has written a folder's `.byline`.
    package func registerNaming(of folder: Folder) {
        try? Files.makeDirectory(namedFolders)
        try? Files.create(namingRecord(of: folder), [], mode: 0o600)
    }

    package func hasNamed(_ folder: Folder) -> Bool {
        FileMetadata(namingRecord(of: folder)) != nil
    }

    private func namingRecord(of folder: Folder) -> String {
        Path.join(namedFolders, "\(folder.name)\n\(folder.root)".shortHash)
    }

    /// Records that a program reports its documents itself, so that the watcher ignores its
    /// markers.
    package func register(_ process: LocalProcess) {
        for key in Files.names(in: reporters) where !LocalProcess.isRunning(key: key) {
            unlink(Path.join(reporters, key))
        }
        try? Files.makeDirectory(reporters)
        try? Files.create(Path.join(reporters, process.key), [], mode: 0o600)
    }

    package func unregister(_ process: LocalProcess) {
        unlink(Path.join(reporters, process.key))
    }

    package func isRegistered(_ process: LocalProcess) -> Bool {
        FileMetadata(Path.join(reporters, process.key)) != nil
    }

    /// Records the temporary file that this process is about to create in a folder; nil removes the
    /// record. A sync tool would copy the file of a killed process to every colleague.
    package func registerTemporaryFile(_ path: String?) {
        guard let process = LocalProcess(pid: getpid()) else { return }
        let record = Path.join(temporaries, process.key)
        unlink(record)
        guard let path else { return }
        try? Files.makeDirectory(temporaries)
        symlink(path, record)
    }

    /// Deletes the registered temporary files of processes that have ended.
    package func removeAbandonedFiles() {
        for key in Files.names(in: temporaries) where !LocalProcess.isRunning(key: key) {
            let record = Path.join(temporaries, key)
            guard let path = Files.target(of: record) else { continue }
            // While its share is away, the record stays for a later attempt.
            let isGone = unlessHung {
                unlink(path) == 0
                    || errno == ENOENT && !Files.names(in: Path.split(path).directory).isEmpty
            }
            if isGone == true { unlink(record) }
        }
    }

    /// What a writer's text was made from. A writer is usually named by the key of its process.
    package func base(of article: String, in writer: String) -> Base? {
        Files.text(of: Path.join(bases, "\(writer)\n\(article)".shortHash))
            .flatMap { try? APICoding.decode(Base.self, from: Data($0.utf8)) }
    }

    package func store(_ base: Base?, of article: String, in writer: String) {
        let path = Path.join(bases, "\(writer)\n\(article)".shortHash)
        unlink(path)
        guard let base, let json = try? APICoding.encode(base) else { return }
        try? Files.makeDirectory(bases)
        try? Files.create(path, Array(json), mode: 0o600)
    }

    /// Stores a save that the daemon has not recorded; nil removes it.
    package func store(_ save: Save?, of article: String, isAbandoned: Bool) throws(FolderError) {
        let path = Path.join(saves, article.shortHash)
        let process = isAbandoned ? nil : LocalProcess(pid: getpid())?.key
        let stored = save.map { StoredSave(article: article, save: $0, process: process) }
        guard let stored, let json = try? APICoding.encode(stored) else {
            unlink(path)
            return
        }
        try Files.makeDirectory(saves)
        try Files.replace(path, with: Array(json), mode: 0o600)
    }

    /// The stored saves that no running process will report.
    package var abandonedSaves: [(article: String, save: Save)] {
        Files.names(in: saves).compactMap { name in
            guard
                let bytes = try? Files.read(
                    Path.join(saves, name), limit: FolderLimits.markerBytes),
                let stored = try? APICoding.decode(StoredSave.self, from: Data(bytes)),
                name == stored.article.shortHash,
                stored.process.map(LocalProcess.isRunning(key:)) != true
            else { return nil }
            return (stored.article, stored.save)
        }
    }

    /// Deletes the notes that are too old to matter.
    package func prune() {
        for directory in [arrivals, saves, bases, temporaries] {
            for path in Files.names(in: directory).map({ Path.join(directory, $0) })
            where FileMetadata(path).map({ .wallClock - $0.modified > DocumentLimits.staleness })
                == true
            {
                unlink(path)
            }
        }
    }
}
