internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import FolderIdentity
internal import Folders

struct FolderListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "Show your folders, their warnings and latest alerts.",
        discussion: """
            Also lists the documents on a network share that are open outside Byline: they have a \
            lock file from another user or machine, but nobody has claimed them.

            EXAMPLES
              byline folder list
              byline folder list --json
            """)

    /// The `--json` output.
    private struct Listing: Encodable {
        let watching: Bool
        let folders: [FolderReport]
        let alerts: [Event]
    }

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let location = try daemon.home.location()
        let settings = try FolderSettings.load(from: location)
        let isWatching = SingleInstanceLock.isTaken(home: location)
        let list = try? await daemon.home.ask { try await $0.folders() }
        let reports = isWatching ? list?.folders ?? [] : []
        let folders =
            settings.folders.map { entry in
                reports.first { $0.path == entry.path } ?? report(of: entry, in: location)
            } + reports.filter { report in !settings.folders.contains { $0.path == report.path } }
        let alerts = list?.alerts ?? []
        if daemon.json {
            return try Output.json(Listing(watching: isWatching, folders: folders, alerts: alerts))
        }
        guard !folders.isEmpty else {
            return try Output.lines(["No folder is watched. Add one with `byline folder add DIR`."])
        }
        try Output.table(
            ["FOLDER", "KIND", "FILES", "DIRECTORY"],
            folders.map { folder in
                [
                    Cell(folder.name.isEmpty ? "-" : folder.name, .strong),
                    Cell(folder.mode.rawValue),
                    Cell(reports.contains(folder) ? "\(folder.fileCount)" : "-"),
                    Cell(folder.path),
                ]
            })
        let now = Clock.now()
        try Output.lines(
            folders.compactMap(\.limitation) + folders.flatMap(\.openOutside).map(\.sentence)
                + (list?.openAlerts ?? alerts).map {
                    "\($0.at?.minute(now: now) ?? "")  \($0.text)"
                })
        for warning in folders.flatMap(\.warnings) + outages(isWatching, list != nil, location) {
            Output.error("byline: warning: \(warning)")
        }
    }

    /// Describes a folder that no watcher reports on.
    private func report(of entry: FolderSettings.Entry, in home: HomeLocation) -> FolderReport {
        var report = FolderReport(
            name: entry.folder?.name ?? "", path: entry.path, mode: entry.mode)
        report.limitation = FolderLimitation.sentence(about: entry, in: home)
        return report
    }

    private func outages(_ hasWatcher: Bool, _ hasDaemon: Bool, _ home: HomeLocation) -> [String] {
        [
            ("the folder watcher", hasWatcher, home.watcherCommand),
            ("the daemon", hasDaemon, home.startCommand),
        ]
        .filter { !$0.1 }
        .map { "\($0.0) is not running, so nothing is claimed; start it with `\($0.2)`" }
    }
}

extension FolderReport.OpenOutside {
    /// A sentence such as "a.docx is open outside Byline, in Microsoft Office (Jo)."
    var sentence: String {
        let verb = alternatives == nil ? "is" : "may be"
        return Wording.terminal.join([
            "\(article) \(verb) open outside Byline, in \(opener)", ambiguity(in: .terminal),
        ]) + "."
    }
}
