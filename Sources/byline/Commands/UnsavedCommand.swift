internal import ArgumentParser
internal import BylineClient

struct UnsavedCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "unsaved",
        abstract: "Report that an article that you hold has unsaved changes.",
        discussion: """
            Until you run `byline saved`, colleagues see "unsaved changes", a take-over gives you \
            5 s to save, and nobody gets the article by an ordinary claim, even if your machine is \
            off. The hook on-yield runs when those 5 s begin.

            If you don't hold the article, nothing changes, and the exit status is 3.

            EXAMPLES
              byline unsaved budget-2025
              byline unsaved budget-2025 --cannot-save
              byline unsaved budget-2025 --clear
            """)

    @OptionGroup var argument: ArticleArgument

    @Flag(name: .long, help: "Answer a yield: the changes cannot be saved, so don't wait for them.")
    var cannotSave = false

    @Flag(name: .long, help: "Withdraw the report, because you have discarded the changes.")
    var clear = false

    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard !cannotSave || !clear else {
            throw ValidationError(
                "--cannot-save and --clear contradict each other; give one of them")
        }
    }

    func run() async throws {
        let article = try argument.normalized
        let request = LockRequest {
            $0.changes = clear ? .unchanged : .unsaved
            $0.cannotSave = cannotSave
        }
        try await daemon.home.ask { try await $0.reportChanges(article, request) }
            .print(json: daemon.json)
    }
}
