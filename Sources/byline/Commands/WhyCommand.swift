internal import ArgumentParser
internal import BylineClient

struct WhyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "why",
        abstract: "Explain who holds an article, and whether you may save it.",
        discussion: """
            Says who holds the article and by which rule, which claims lost, and whether this \
            machine may save. It changes nothing, and the exit status is 0 whoever holds the \
            article; scripts that save use `byline check`.

            EXAMPLES
              byline why budget-2025
              byline why budget-2025 --json
            """)

    @OptionGroup var argument: ArticleArgument
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let article = try argument.normalized
        let explanation = try await daemon.home.ask { try await $0.explain(article) }
        if daemon.json { return try Output.json(explanation) }
        try Output.lines(
            explanation.sentences.map { $0.withLocalTime(of: explanation.lock).asSentence })
    }
}
