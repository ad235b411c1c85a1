internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import Documents
internal import EditorActions

struct VersionsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "versions",
        abstract: "List the kept copies of a file on this machine.",
        discussion: """
            The folder watcher keeps a private copy of each version that you opened or saved, and \
            of each version that a save on this machine has replaced. `byline restore` writes a \
            copy beside the document. This also works for a file that has been deleted, and while \
            its file server is unavailable. On SMB, only the versions that can be read safely are \
            kept.

            --delete also deletes identical versions that are kept under other names, and cannot \
            be undone. It never changes the file, or a colleague's versions.

            EXAMPLES
              byline versions budget.odt
              byline versions Articles/budget.odt --json
              byline versions sources.md --delete
            """)

    @OptionGroup var file: FileArgument

    @Flag(name: .long, help: "Delete all of them from this machine.")
    var delete = false

    @OptionGroup var consent: ConsentOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let kept = try KeptVersions(of: file.file, in: daemon.home.location())
        let versions = kept.all
        if versions.isEmpty { await hints.print() }
        if delete, !versions.isEmpty {
            let words = Wording(terminalAbout: kept.article, now: Clock.now())
            if !consent.yes { try await consent.confirm(kept.describeDeletion(words)) }
            try kept.delete()
            if !daemon.json {
                return try Output.lines(["Deleted the versions of \(kept.article)."])
            }
        }
        if daemon.json { return try Output.json(versions) }
        guard !versions.isEmpty else {
            return try Output.lines(["This machine has kept no version of \(kept.article)."])
        }
        let now = Clock.now()
        try Output.table(
            ["VERSION", "KEPT", "BYTES", "WHY"],
            versions.map {
                [
                    Cell($0.revision, .strong), Cell($0.at.minute(now: now)),
                    .detail("\($0.bytes)"), .name(Self.explain($0)),
                ]
            })
    }

    private static func explain(_ version: VersionStore.Version) -> String {
        guard let author = version.author else { return explain(version.reason) }
        if version.merged == true { return "\(author) merged two versions into it" }
        return (version.own == true ? "your version" : "the version of \(author)")
            + " in a conflict"
    }

    private static func explain(_ reason: VersionReason) -> String {
        switch reason {
        case .opened: "you opened it"
        case .saved: "you saved it"
        case .replaced: "it was overwritten or deleted"
        case .unsaved: "you had not saved it"
        case .written: "it was saved in this folder"
        case .conflicting: "it may have been saved without the lock"
        }
    }
}

/// An argument that identifies a file in a folder by its path or its article id.
struct FileArgument: ParsableArguments {
    @Argument(help: "The file's path, or its article's id.", completion: .file())
    var file: String
}
