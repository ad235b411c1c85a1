internal import ArgumentParser
internal import BylineClient

struct SavedCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "saved",
        abstract: "Report a save of an article and keep the lock.",
        discussion: """
            Colleagues see when you saved, and `byline check` refuses older revisions from now on. \
            This clears `byline unsaved`, and lets a take-over that is waiting for your save \
            continue. It does not clear unsaved changes that a browser tab or another program has \
            reported.

            If you don't hold the article, nothing changes, and the exit status is 3.

            EXAMPLES
              byline saved budget-2025 --revision 42
              byline saved budget-2025
            """)

    @OptionGroup var argument: ArticleArgument

    @Option(
        name: .long,
        help: ArgumentHelp(
            "The new revision, such as your CMS's number or hash; at most 128 bytes.",
            valueName: "revision"))
    var revision: String?

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let article = try await hints.checkedID()
        let request = SavedRequest(revision: revision)
        try await daemon.home.ask { try await $0.saved(article, request) }.print(json: daemon.json)
    }
}
