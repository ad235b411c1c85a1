internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import Documents

struct MergeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "merge",
        abstract: "Combine the two texts of a conflict, if their edits do not overlap.",
        discussion: """
            Works for plain text and ODT, if Byline has the text that both were made from. Shows \
            each author's changes, and asks. Then replaces the article, removes the conflict file, \
            and keeps both earlier texts as versions. Without --yes, --json only reports.

            EXAMPLES
              byline merge budget.odt
              byline merge budget.odt --yes --json

            EXIT STATUS
              1  the texts cannot be merged, or you have not accepted; nothing has changed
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
        let home = try daemon.home.location()
        let dispute = try await Dispute.required(file.file, in: home)
        let other = try dispute.rival(rival.text)
        let status = try await daemon.home.ask { client in
            guard consent.yes || !daemon.json else {
                return try await report(other, of: dispute, through: client)
            }
            return try await SessionKeeper(client: client).run { session, _, _ in
                try await merge(
                    ConflictEdit(dispute, rival: other, in: session, home: home, client: client))
            }
        }
        throw ExitCode(status)
    }

    private func report(_ other: ConflictText, of dispute: Dispute, through client: DaemonClient)
        async throws -> Int32
    {
        var report = try await MergeProposal(of: other, in: dispute).report
        if let lock = try await client.lock(of: dispute.article), !lock.isEditorsOwn {
            report.holder = lock.holder
        }
        try Output.json(report)
        return report.holder != nil ? ExitStatus.notHeld.rawValue : report.mergeable ? 0 : 1
    }

    private func merge(_ edit: ConflictEdit) async throws -> Int32 {
        let article = edit.dispute.article
        guard edit.original.revision.hasPrefix(revision ?? "") else {
            throw Failure(.other, "\(article) has changed since then; look at the merge again")
        }
        let proposal = try await MergeProposal(
            of: edit.rival, in: edit.dispute, file: edit.original.path,
            hasColours: !daemon.json && Terminal.hasColours)
        var report = proposal.report
        if !daemon.json {
            let position = edit.dispute.position(of: edit.rival).map { "Text \($0)\n\n" }
            try Output.write((position ?? "") + proposal.preview)
        }
        guard report.mergeable else {
            if daemon.json { try Output.json(report) }
            throw Failure(
                .other,
                "\(article) cannot be merged, because \(report.reason ?? "of an error"); nothing "
                    + "has changed. To choose each difference yourself, run `byline compare`")
        }
        if !consent.yes { try consent.confirm("\(article) will have all these changes") }
        let outcome = try await edit.accept(proposal.result)
        report.merged = true
        if daemon.json { try Output.json(report) } else { try Output.lines([outcome.asSentence]) }
        return 0
    }
}
