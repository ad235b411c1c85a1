internal import ArgumentParser
internal import BylineClient

struct UnwaitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "unwait",
        abstract: "Leave an article's queue.",
        discussion: """
            Any `byline claim --wait` or `byline edit` of yours that is waiting for the article \
            exits with status 3. If you are not in the queue, nothing changes, and this command \
            exits with status 3.

            EXAMPLES
              byline unwait budget-2025
            """)

    @OptionGroup var argument: ArticleArgument
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        try await daemon.perform(.unwait, hints.checkedID(), EmptyRequest())
    }
}
