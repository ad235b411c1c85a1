internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import Documents
internal import EditorActions

struct ConflictsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "conflicts",
        abstract: "List the articles that have conflicting versions.",
        discussion: """
            Shows who wrote each version, when, and where it is. You resolve one version at a \
            time. To combine it with the article, use `byline merge` or `byline compare`. If you \
            do not need it, delete its conflict file, or use --resolved.

            EXAMPLES
              byline conflicts
              byline conflicts --resolved budget.odt
            """)

    @Option(
        name: .long,
        help: ArgumentHelp(
            "Mark the next conflicting version as resolved, without changing the file.",
            valueName: "file"),
        completion: .file())
    var resolved: String?

    @OptionGroup var rival: RivalOption
    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard rival.text == nil || resolved != nil else {
            throw ValidationError(
                "--text names the version whose conflict to end; add --resolved FILE")
        }
    }

    func run() async throws {
        let home = try daemon.home.location()
        var outcome: String?
        if let resolved {
            let conflict = try await LocalConflict.required(resolved, in: home)
            let text = try conflict.rival(rival.text)
            outcome =
                try await conflict.discard(text).map {
                    "\(text.label(now: .now)) is resolved, but \($0)"
                } ?? "the conflict of \(conflict.article) is resolved"
        }
        let conflicts = try await LocalConflict.all(in: home)
        if daemon.json { return try Output.json(conflicts.map(ConflictListing.init)) }
        Output.keepWhole(
            conflicts.map(\.article) + conflicts.flatMap(\.view.rivals).compactMap(\.file))
        if let outcome { return try Output.lines([outcome.asSentence]) }
        // An overwritten save has no second file, and is restored instead of merged.
        let overwrites = await DaemonClient(socketPath: home.socket).openAlerts().filter { alert in
            alert.name == .fileChanged && !conflicts.contains { $0.article == alert.article }
        }
        try Output.lines(overwrites.flatMap(\.lines))
        guard !conflicts.isEmpty else {
            return try Output.lines(
                overwrites.isEmpty ? ["This machine knows of no conflict."] : [])
        }
        try Output.lines(
            conflicts.flatMap(Self.lines)
                + ["To resolve a conflict, run `byline merge FILE` or `byline compare FILE`."])
    }

    private static func lines(of conflict: LocalConflict) -> [String] {
        let rivals = conflict.view.rivals.map { text in
            let position = conflict.view.position(of: text).map { "\($0), " } ?? ""
            return "  \(position)\(text.label(now: .now)): \(place(of: text, in: conflict))"
        }
        return
            ([conflict.article, "  \(conflict.view.current.label(now: .now)): in the file"]
            + rivals).map(\.withoutControls)
    }

    private static func place(of text: ConflictText, in conflict: LocalConflict) -> String {
        switch conflict.place(of: text) {
        case .file: "in the file"
        case .conflictFile: "in \(text.file ?? "")"
        case .version: "kept as version \(text.revision ?? "")"
        case .colleague: text.isOwn ? "not kept on this machine" : "only on a colleague's machine"
        }
    }
}

/// The option that selects one text of a conflict.
struct RivalOption: ParsableArguments {
    @Option(
        name: .long,
        help: ArgumentHelp(
            "The conflicting version: its id, or its conflict file. Default: the next one.",
            valueName: "text"))
    var text: String?
}
