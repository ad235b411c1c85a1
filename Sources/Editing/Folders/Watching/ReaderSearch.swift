internal import DocumentIO
internal import Documents

/// Finds the programs that open a colleague's file without creating a marker, such as read-only
/// viewers.
struct ReaderSearch {
    /// The names of programs that open files in the background, without an action by the user.
    private static let backgroundPrograms = [
        "byline", "syncthing", "nextcloud", "dropbox", "git", "rsync", "tracker", "localsearch",
        "baloo", "thumbnail", "tumbler", "restic", "borg", "clam",
    ]

    private var readers: Set<LocalProcess> = []
    /// When the next search through all processes is due; nil if none is scheduled.
    private var due: ContinuousClock.Instant?
    /// Only a program that started after this time, since 1970, is found by its arguments.
    private var since: Duration?

    var isPending: Bool { due != nil }

    /// Returns whether a program has opened the file since the previous search.
    ///
    /// - Parameter wasOpened: whether the kernel has reported that a process opened the file.
    mutating func findsNewReader(
        of file: FolderFile, wasOpened: Bool, in context: WatchContext
    ) -> Bool {
        let notes = context.services.notes
        // The kernel reports openings only once the watcher has seen the lock, so search anyway if
        // the first pass comes late.
        let isLate =
            since == nil && context.gap > DocumentLimits.idlePause + DocumentLimits.pollPause
        let start = since ?? .wallClock - context.gap - FolderLimits.newMarker
        since = start
        readers = readers.filter { $0.isRunning && $0.hasOpen(file.relativePath, in: file.folder) }
        var candidates: [LocalProcess] = []
        if wasOpened || isLate {
            due = due ?? context.now + DocumentLimits.pollPause
            // A read-only LibreOffice closes the file as soon as it has loaded it.
            candidates = LocalProcess.all.filter { $0.executable.hasPrefix("soffice") }
        }
        if due.map({ $0 <= context.now }) == true {
            due = nil
            candidates = LocalProcess.all
        }
        let found = candidates.filter { process in
            guard !Self.backgroundPrograms.contains(where: process.executable.contains),
                !Self.reportsItself(process, notes)
            else {
                return false
            }
            return process.hasOpen(file.relativePath, in: file.folder)
                || process.started > start
                    && process.wasStarted(with: file.relativePath, in: file.folder)
        }
        if !found.isEmpty { skipRunningPrograms() }
        defer { readers.formUnion(found) }
        return !readers.isSuperset(of: found)
    }

    /// Stops finding the programs that are already running by their arguments, because the editor
    /// has been warned of them.
    mutating func skipRunningPrograms() { since = .wallClock }

    /// Whether a process reports its documents to Byline itself, or is about to.
    ///
    /// LibreOffice's launchers count too, because their arguments also name the file. An installed
    /// extension is enough, because a LibreOffice that is starting has not registered yet.
    private static func reportsItself(_ process: LocalProcess, _ notes: DocumentNotes) -> Bool {
        notes.isRegistered(process)
            || ["soffice", "oosplash", "libreoffice"].contains(
                where: (process.name ?? "").hasPrefix)
                && (OfficeExtension.isInstalled
                    || LocalProcess.all.contains(where: notes.isRegistered))
    }
}
