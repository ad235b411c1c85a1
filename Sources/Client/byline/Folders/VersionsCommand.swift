internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import Documents

struct VersionsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "versions",
        abstract: "List the kept copies of a file on this machine.",
        discussion: """
            The folder watcher keeps a private copy of each version that you opened or saved, and \
            of both sides of an overwrite. `byline restore` writes a copy beside the document. \
            This also works for a file that has been deleted, and while its server is away. On \
            SMB, only the versions that can be read safely are kept.

            EXAMPLES
              byline versions budget.odt
              byline versions Articles/budget.odt --json
            """)

    @OptionGroup var file: FileArgument
    @OptionGroup var daemon: DaemonOptions

    func run() throws {
        let location = try daemon.home.location()
        let article = try file.resolved(in: location).article
        let versions = VersionStore(in: location.state).versions(of: article)
        if daemon.json { return try Output.json(versions) }
        guard !versions.isEmpty else {
            return try Output.lines(["This machine has kept no version of \(article)."])
        }
        let now = Clock.now()
        try Output.table(
            ["VERSION", "KEPT", "BYTES", "WHY"],
            versions.map {
                [
                    Cell($0.revision, .strong), Cell(Clock.since($0.at, now: now)),
                    Cell("\($0.bytes)"), Cell(Self.explain($0.reason)),
                ]
            })
    }

    private static func explain(_ reason: VersionReason) -> String {
        switch reason {
        case .opened: "you opened it"
        case .saved: "you saved it"
        case .replaced: "it was overwritten or deleted"
        case .unsaved: "you had not saved it"
        case .conflicting: "it overwrote the holder's text"
        }
    }
}

/// An argument that identifies a file in a folder by its path or its article id.
struct FileArgument: ParsableArguments {
    @Argument(help: "The file's path, or its article's id.", completion: .file())
    var file: String

    /// Returns the article's id, its folder, and its path if that was given. The file may have been
    /// deleted, and its server may be away.
    func resolved(in home: HomeLocation) throws -> (article: String, folder: Folder?, path: String?)
    {
        let id = try? ArticleName.normalized(file)
        let isKept = id.map { !VersionStore(in: home.state).versions(of: $0).isEmpty } ?? false
        if !isKept, let found = try FolderFile.named(file, in: home) {
            return (found.article, found.folder, found.path)
        }
        let folder = try FolderSettings.load(from: home).folders.lazy.compactMap(\.folder)
            .first { file.hasPrefix($0.name + "/") }
        if let id, folder != nil || isKept {
            return (id, folder, nil)
        }
        // A deleted file whose name has no extension.
        guard let found = try FolderFile.named("./" + file, in: home), !file.hasPrefix("/") else {
            throw Failure(
                .other,
                "\(file) is not in a folder, so no versions of it are kept; `byline folder list` "
                    + "shows your folders")
        }
        return (found.article, found.folder, found.path)
    }
}
