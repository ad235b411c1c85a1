internal import ArgumentParser
internal import BylineClient
internal import Documents
internal import EditorActions

struct MergeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "merge",
        abstract: "Combine the two versions of a conflict, if their edits do not overlap.",
        discussion: """
            Works for plain text and ODT, if Byline has the version that both were made from. The \
            command shows the merged text around each change, and asks you to confirm. Read the \
            text, because Byline cannot check that it makes sense. The command then replaces the \
            article, removes the conflict file, and keeps both earlier versions. With --json, it \
            changes nothing unless you also pass --yes.

            EXAMPLES
              byline merge budget.odt
              byline merge budget.odt --yes --json

            EXIT STATUS
              1  the versions cannot be merged, or you declined; nothing has changed
              3  someone else holds the article
            """)

    @OptionGroup var file: FileArgument
    @OptionGroup var rival: RivalOption

    @Option(
        name: .long,
        help: ArgumentHelp(
            "Merge only if the file still has the revision of an earlier report.", valueName: "id"))
    var revision: String?

    @OptionGroup var consent: ConsentOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let conflict = try await LocalConflict.required(file.file, in: daemon.home.location())
        let other = try conflict.rival(rival.text)
        try await daemon.home.ask { _ in
            guard daemon.json, !consent.yes else { return try await merge(other, of: conflict) }
            let report = try await conflict.proposeMerge(of: other)
            try Output.json(report)
            if report.holder != nil { throw Failure(.notHeld, nil) }
            if !report.mergeable { throw Failure(.other, nil) }
        }
    }

    private func merge(_ other: ConflictText, of conflict: LocalConflict) async throws {
        let hasColours = !daemon.json && Terminal.hasColours
        let result = try await conflict.merge(other, ifStill: revision, hasColours: hasColours) {
            proposal in
            guard !daemon.json else { return }
            let position = conflict.view.position(of: other).map { "Version \($0)\n\n" }
            try Output.write((position ?? "") + proposal.preview)
            if proposal.report.mergeable, !consent.yes {
                try consent.confirm("\(conflict.article) will have this text")
            }
        }
        if daemon.json { try Output.json(result.report) }
        guard let outcome = result.outcome else {
            throw Failure(
                .other,
                "\(conflict.article) cannot be merged, because "
                    + "\(result.report.reason ?? "of an error"); "
                    + "nothing has changed. To choose each difference yourself, "
                    + "run `byline compare`"
            )
        }
        if !daemon.json { try Output.lines([outcome.asSentence]) }
    }
}
