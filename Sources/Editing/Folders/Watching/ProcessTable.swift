internal import DocumentIO
internal import FolderIdentity
internal import SystemPackage

/// The editor's programs and their open files, which all documents share during a pass.
final class ProcessTable {
    /// The names of programs that open files in the background, without an action by the user.
    private static let backgroundPrograms = [
        "byline", "syncthing", "nextcloud", "dropbox", "git", "rsync", "tracker", "localsearch",
        "baloo", "thumbnail", "tumbler", "restic", "borg", "clam",
    ]

    private lazy var named = LocalProcess.all.map { (process: $0, executable: $0.executable) }
    private(set) lazy var offices = named.filter { $0.executable.hasPrefix("soffice") }
        .map(\.process)
    private(set) lazy var foreground =
        named.filter { !Self.backgroundPrograms.contains(where: $0.executable.contains) }
        .map(\.process)
    private var listed: [LocalProcess: (files: OpenFiles, bytesWritten: Int64?)] = [:]

    var all: [LocalProcess] { named.map(\.process) }

    /// Returns a process's open files. They are listed once, unless the process has written
    /// something since, because it may then have begun a save.
    func openFiles(of process: LocalProcess) -> OpenFiles {
        let written = process.bytesWritten
        if let known = listed[process], known.bytesWritten == written { return known.files }
        let files = process.openFiles
        listed[process] = (files, written)
        return files
    }

    /// Returns those of the processes that have a file open.
    func readers(of file: FolderFile, among processes: some Sequence<LocalProcess>)
        -> [LocalProcess]
    {
        processes.filter { openFiles(of: $0).contains(file.relativePath, in: file.folder) }
    }
}
