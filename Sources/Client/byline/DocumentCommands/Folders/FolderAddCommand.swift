internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import EditorActions
internal import FolderIdentity
internal import Folders

struct FolderAddCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Watch a folder, or change how it is watched.",
        discussion: """
            Run this command on every editor's machine. The file .byline in the folder contains \
            the folder's name, which is the prefix of its article ids. The file is created if it \
            is missing. All machines must use the same name, so the command offers the names that \
            colleagues use.

            Without --copy or --share, Byline looks at the sync tool and the file system to see \
            whether this is a synced folder or a network share. If it cannot tell, it asks you.

            In a synced folder (--copy), Byline puts lock files beside the documents that \
            colleagues hold, so that your text editor or office program warns you. The sync tool \
            must ignore these files. Byline checks the ignore rules of Syncthing, Nextcloud and \
            git, and offers to add missing rules. For any other tool, such as rsync, the command \
            lists what the tool must exclude, and no lock files are written until you confirm that \
            it does.

            EXAMPLES
              byline folder add ~/Articles --copy
              byline folder add ~/Articles --copy --write-ignores
              byline folder add /mnt/newsroom --share --name Articles
            """)

    enum Mode: String, EnumerableFlag {
        case copy, share

        static func help(for value: Mode) -> ArgumentHelp? {
            value == .copy
                ? "Every machine has its own files, kept in sync by a sync tool or git."
                : "All editors open the same files, for example on a file server."
        }
    }

    @Argument(help: "The folder's directory.", completion: .directory)
    var directory: String

    @Flag var mode: Mode?

    @Option(
        name: .long, help: "The folder name for a new .byline file. Default: the directory's name.")
    var name: String?

    @Flag(name: .long, help: "Add the sync tool's ignore rules without asking.")
    var writeIgnores = false

    @Flag(name: .long, help: "Replace the folder's old location, or a parent added by mistake.")
    var replace = false

    @Flag(
        name: .long, inversion: .prefixedNo,
        help: "Confirm that an unrecognized sync tool, such as rsync, excludes lock files.")
    var markersExcluded: Bool?

    @Flag(
        name: .long, inversion: .prefixedNo,
        help: "Find changes only by polling. Network file systems are polled anyway.")
    var poll: Bool?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "How long after a save Emacs and Kate keep the lock. Default: 2m.",
            valueName: "duration"))
    var quietTime: DurationArgument?

    @Option(
        name: .long,
        help: ArgumentHelp("How many days to keep versions. Default: 45.", valueName: "days"))
    var keepDays: UInt32?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "Total size of all folders' versions, in MiB. Default: 1024.", valueName: "mib"))
    var keepMib: UInt32?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "Largest file to keep versions of, in MiB. Default: 50.", valueName: "mib"))
    var keepFileMib: UInt32?

    @OptionGroup var home: HomeOption

    func run() async throws {
        if let watcher = try AlwaysOnWatcher(of: home.selection()) {
            try await watcher.checkAccess(to: directory)
            return try await watcher.performCommand()
        }
        let location = try home.location()
        guard location.hasNewsroom else { throw Failure(.noDaemon, location.noNewsroomMessage) }
        var request = FolderRequest(
            path: directory, name: name, mode: mode.map { FolderMode(rawValue: $0.rawValue) },
            writesIgnores: writeIgnores)
        request.replaces = replace
        let members = (try? await home.ask { try await $0.presence() }) ?? []
        let folders = WatchedFolders(
            in: location, dialogue: Dialogue(ask: Prompt.ask) { try Output.lines($0) })
        let added = try folders.add(request, among: members) { entry, versions in
            entry.markersExcluded = markersExcluded ?? entry.markersExcluded
            entry.poll = poll ?? entry.poll
            entry.quietSeconds = quietTime?.seconds ?? entry.quietSeconds
            versions = limits(from: versions)
        }
        try Output.lines(added.steps + [await startWatcher(at: location)])
        for warning in added.warnings { Output.error("byline: warning: \(warning)") }
    }

    private func limits(from old: VersionLimits?) -> VersionLimits? {
        guard keepDays ?? keepMib ?? keepFileMib != nil else { return old }
        var limits = old ?? VersionLimits()
        limits.days = keepDays.map(Int.init) ?? limits.days
        limits.totalMiB = keepMib.map(Int.init) ?? limits.totalMiB
        limits.fileMiB = keepFileMib.map(Int.init) ?? limits.fileMiB
        return limits
    }

    /// Starts the watcher through systemd if possible, and returns a status message for the editor.
    private func startWatcher(at location: HomeLocation) async -> String {
        guard !location.isAlwaysOn else { return "Guests see its articles while the watcher runs." }
        var isRunning = SingleInstanceLock.isTaken(home: location)
        if !isRunning, location.hasUnit {
            isRunning = await UserUnit.control("start", UserUnit.watcher)
        }
        return isRunning
            ? "Opening a document there now claims it."
            : "Start the watcher with `byline folder watch\(location.option)`; opening a document "
                + "then claims it."
    }
}
