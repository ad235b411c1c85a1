internal import ArgumentParser
internal import DocumentIO
internal import EditorActions
internal import FileFacts

struct DiffCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "diff",
        abstract: "Show which words differ between a file and another version.",
        discussion: """
            Reads text files, ODT and DOCX, and changes none of them. Words that are only in the \
            file appear as {+added+}, and those only in the other version as [-removed-].

            EXAMPLES
              byline diff budget.odt
              byline diff budget.odt 1a2b3c4d
              byline diff budget.odt draft.docx
            """)

    @OptionGroup var texts: TextArguments
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let pair = try await texts.pair(in: daemon.home.location())
        if daemon.json { return try Output.json(await pair.differences()) }
        _ = try Output.writeStreamLine(
            await pair.markedDifferences(hasColours: Terminal.hasColours).trimmed)
    }
}
