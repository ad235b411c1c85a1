internal import ArgumentParser

struct DiffCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "diff",
        abstract: "Show by word how a file differs from another text.",
        discussion: """
            Reads text files, ODT and DOCX, and changes none of them. Words that are only in the \
            file appear as {+added+}, and those only in the other text as [-removed-].

            EXAMPLES
              byline diff budget.odt
              byline diff budget.odt 1a2b3c4d
              byline diff budget.odt draft.docx
            """)

    @OptionGroup var texts: TextPair
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let sides = try await texts.sides(in: daemon.home.location())
        let options = daemon.json ? ["--json"] : Terminal.hasColours ? ["--color"] : []
        throw ExitCode(try await PythonRun().run("word_diff", options, [sides.other, sides.file]))
    }
}
