internal import ArgumentParser
internal import DocumentIO

struct FolderIDCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "id",
        abstract: "Print the article ids of files, for scripts.",
        discussion: """
            Prints one line for each path, in order. The line is empty for a path outside any \
            folder. The files need not exist, and no daemon is needed.

            EXAMPLES
              byline folder id ~/Articles/sports/final.odt
            """)

    @Argument(help: "The paths.", completion: .file())
    var paths: [String]

    func run() throws {
        try Output.write(paths.map { try (FolderFile.at($0)?.article ?? "") + "\n" }.joined())
    }
}
