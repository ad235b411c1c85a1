internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import FoundationEssentials

struct RestoreCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Write a kept version of a file beside it.",
        discussion: """
            The copy gets a new name, such as budget.restored-1a2b3c4d.odt. The document itself is \
            never changed. If the folder is unavailable, the copy goes into your home directory. \
            `byline versions` lists the kept versions.

            EXAMPLES
              byline restore budget.odt 1a2b3c4d
            """)

    @OptionGroup var file: FileArgument

    @Argument(help: "The version's id, or a prefix of it.")
    var version: String

    @OptionGroup var daemon: DaemonOptions

    func run() throws {
        let location = try daemon.home.location()
        let (article, folder, given) = try file.resolved(in: location)
        let store = VersionStore(in: location.state)
        let found = try store.versions(of: article).version(version, of: article)
        let document = folder?.isAvailable == true ? given ?? folder?.path(ofArticle: article) : nil
        let home = ProcessInfo.processInfo.environment["HOME"] ?? location.state
        let name = (given ?? article).split(separator: "/").last ?? ""
        let path = try store.restore(found, beside: document ?? "\(home)/\(name)")
        if daemon.json { return try Output.json(["path": path, "revision": found.revision]) }
        try Output.lines(["Wrote version \(found.revision) to \(path)"])
    }
}

extension [VersionStore.Version] {
    /// The version whose id begins with `prefix`.
    func version(_ prefix: String, of article: String) throws -> Element {
        let matches = filter { !prefix.isEmpty && $0.revision.hasPrefix(prefix.lowercased()) }
        guard let found = matches.last, Set(matches.map(\.revision)).count == 1 else {
            let cause = matches.isEmpty ? "no version" : "more than one version"
            throw Failure(
                .other,
                "\(cause) of \(article) begins with \"\(prefix)\"; `byline versions` lists them")
        }
        return found
    }
}
