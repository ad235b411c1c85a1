internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import Documents

struct ConflictsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "conflicts",
        abstract: "List the articles that have competing texts.",
        discussion: """
            Shows who wrote each text, when, and where it is. Each text is resolved by itself: \
            with `byline merge` or `byline compare`, by deleting its conflict file, or with \
            --resolved.

            EXAMPLES
              byline conflicts
              byline conflicts --resolved budget.odt
            """)

    @Option(
        name: .long,
        help: ArgumentHelp(
            "End the next text of this file's conflict. No file changes.", valueName: "file"),
        completion: .file())
    var resolved: String?

    @OptionGroup var rival: RivalOption
    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard rival.text == nil || resolved != nil else {
            throw ValidationError("--text names the text to end; add --resolved FILE")
        }
    }

    func run() async throws {
        let home = try daemon.home.location()
        var outcome: String?
        if let resolved {
            let dispute = try await Dispute.required(resolved, in: home)
            let text = try dispute.rival(rival.text)
            outcome =
                try await dispute.resolve(text).map {
                    "\(text.label(now: .now)) is resolved, but \($0)"
                } ?? "the conflict of \(dispute.article) is resolved"
        }
        let disputes = try await Dispute.all(in: home)
        if daemon.json { return try Output.json(disputes.map(ConflictListing.init)) }
        if let outcome { return try Output.lines([outcome.asSentence]) }
        guard !disputes.isEmpty else {
            return try Output.lines(["This machine knows of no conflict."])
        }
        try Output.lines(
            disputes.flatMap(ConflictListing.lines)
                + ["To resolve a text: `byline merge FILE` or `byline compare FILE`."])
    }
}

/// The option that selects one text of a conflict.
struct RivalOption: ParsableArguments {
    @Option(
        name: .long,
        help: ArgumentHelp(
            "The conflict's text, by its version's id or its conflict file. Default: the next one.",
            valueName: "text"))
    var text: String?
}
