internal import ArgumentParser
internal import Comparison

struct CompareCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "compare",
        abstract: "Compare a file with another text in LibreOffice.",
        discussion: """
            Opens Compare Document on an untitled copy, in Writer or Calc. No file changes until \
            you save the result.

            EXAMPLES
              byline compare budget.odt
              byline compare budget.odt 1a2b3c4d
            """)

    @OptionGroup var texts: TextPair
    @OptionGroup var home: HomeOption

    func run() async throws {
        let (file, other) = try await texts.sides(in: home.location())
        try await TextPair.run(PythonProgram.officeCompare, file, other)
    }
}
