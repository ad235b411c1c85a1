internal import ArgumentParser
internal import BylineClient
internal import Folders

struct RestoreCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Write a kept version of a file beside it.",
        discussion: """
            The copy gets a new name, such as budget.restored-1a2b3c4d.odt. The document itself is \
            never changed. `byline versions` lists the kept versions.

            EXAMPLES
              byline restore budget.odt 1a2b3c4d
            """)

    @OptionGroup var file: FileArgument

    @Argument(help: "The version's id, or a prefix of it.")
    var version: String

    @OptionGroup var daemon: DaemonOptions

    func run() throws {
        let location = try daemon.home.location()
        let (article, document) = try file.resolved(in: location)
        let store = VersionStore(in: location.state)
        let matches = store.versions(of: article).filter {
            !version.isEmpty && $0.revision.hasPrefix(version.lowercased())
        }
        guard let found = matches.last, Set(matches.map(\.revision)).count == 1 else {
            let cause = matches.isEmpty ? "no version" : "more than one version"
            throw Failure(
                .other,
                "\(cause) of \(article) begins with \"\(version)\"; `byline versions` lists them")
        }
        let path = try store.restore(found, beside: document)
        if daemon.json { return try Output.json(["path": path, "revision": found.revision]) }
        try Output.lines(["Wrote version \(found.revision) to \(path)"])
    }
}
