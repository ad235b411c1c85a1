internal import ArgumentParser
internal import BylineClient

struct UnsavedCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "unsaved",
        abstract: "Report unsaved changes in an article that you hold.",
        discussion: """
            Until you run `byline saved`, colleagues see "unsaved changes", and an ordinary claim \
            cannot get the article, even if your machine is off. A take-over first gives you 5 s \
            to save. The on-yield hook runs at the start of those 5 s.

            If you don't hold the article, nothing changes, and the exit status is 3.

            EXAMPLES
              byline unsaved budget-2025
              byline unsaved budget-2025 --cannot-save
              byline unsaved budget-2025 --clear
            """)

    @OptionGroup var argument: ArticleArgument

    @Flag(name: .long, help: "Tell a waiting hand-over that the changes cannot be saved.")
    var cannotSave = false

    @Flag(name: .long, help: "Withdraw the report, because you have discarded the changes.")
    var clear = false

    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard !cannotSave || !clear else {
            throw ValidationError(
                "--cannot-save and --clear cannot be combined; use one of them")
        }
    }

    func run() async throws {
        let article = try await hints.checkedID()
        let request = ChangesRequest(changes: clear ? .unchanged : .unsaved, cannotSave: cannotSave)
        try await daemon.home.ask { try await $0.reportChanges(article, request) }
            .print(json: daemon.json)
    }
}
