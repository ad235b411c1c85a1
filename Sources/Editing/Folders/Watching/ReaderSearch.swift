internal import DocumentIO
internal import Documents

/// Finds the programs that open a colleague's file without a marker, as a read-only one does.
struct ReaderSearch {
    /// Programs that open files without their user.
    private static let backgroundPrograms = [
        "byline", "syncthing", "nextcloud", "dropbox", "git", "rsync", "tracker", "localsearch",
        "baloo", "thumbnail", "tumbler", "restic", "borg", "clam",
    ]

    private var readers: Set<LocalProcess> = []
    /// When to look at all processes.
    private var due: ContinuousClock.Instant?
    /// Only a program that started after this time, since 1970, is found by its arguments.
    private var since: Duration?

    var isPending: Bool { due != nil }

    /// Returns whether a program has the file that did not have it before.
    ///
    /// - Parameter wasOpened: the kernel has reported that something opened it.
    mutating func findsNewReader(
        of file: FolderFile, wasOpened: Bool, in context: WatchContext
    ) -> Bool {
        let notes = context.services.notes
        // The kernel reports no opening from before the watcher saw the lock.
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

    /// Leaves out the programs that are running now, because the editor has been warned.
    mutating func skipRunningPrograms() { since = .wallClock }

    /// LibreOffice's launchers name the file too, and at a start it has not registered yet.
    private static func reportsItself(_ process: LocalProcess, _ notes: DocumentNotes) -> Bool {
        notes.isRegistered(process)
            || ["soffice", "oosplash", "libreoffice"].contains(
                where: (process.name ?? "").hasPrefix)
                && (OfficeExtension.isInstalled
                    || LocalProcess.all.contains(where: notes.isRegistered))
    }
}
