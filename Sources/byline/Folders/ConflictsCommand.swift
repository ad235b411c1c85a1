internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import Documents

struct ConflictsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "conflicts",
        abstract: "List the articles that have two competing texts.",
        discussion: """
            Shows who wrote each text, when, and where it is. `byline diff` and `byline compare` \
            show the differences. A conflict ends when its conflict file is deleted, or with \
            --resolved.

            EXAMPLES
              byline conflicts
              byline conflicts --resolved budget.odt
            """)

    @Option(
        name: .long,
        help: ArgumentHelp(
            "End this file's conflict on this machine. No file changes.", valueName: "file"),
        completion: .file())
    var resolved: String?

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let home = try daemon.home.location()
        let conflicts = try await ConflictListing.all(in: home)
        if let resolved { return try resolve(resolved, among: conflicts, in: home) }
        if daemon.json { return try Output.json(conflicts) }
        guard !conflicts.isEmpty else {
            return try Output.lines(["This machine knows of no conflict."])
        }
        try Output.lines(
            conflicts.flatMap {
                [$0.article]
                    + $0.texts.map { "  \($0.label): \(Self.place(of: $0))".withoutControls }
            }
                + ["To see the differences: `byline diff FILE` or `byline compare FILE`."])
    }

    private func resolve(_ file: String, among conflicts: [ConflictListing], in home: HomeLocation)
        throws
    {
        let articles = conflicts.map(\.article)
        let article = articles.contains(file) ? file : try FolderFile.named(file, in: home)?.article
        guard let article, articles.contains(article) else {
            throw Failure(
                .other, "\(file) has no open conflict; `byline conflicts` lists those that have")
        }
        try ConflictStore(in: home.state).update(article) { $0.resolve() }
        if daemon.json { return try Output.json(conflicts.filter { $0.article != article }) }
        try Output.lines(["The conflict of \(article) is resolved."])
    }

    private static func place(of text: ConflictListing.Text) -> String {
        switch text.place {
        case .file: "in the file"
        case .conflictFile: "in \(Path.split(text.path ?? "").name)"
        case .version: "kept as version \(text.revision ?? "")"
        case .colleague:
            text.author == OpenConflict.Text.you
                ? "not kept on this machine" : "only on a colleague's machine"
        }
    }
}
