internal import ArgumentParser
internal import BylineClient

struct WhyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "why",
        abstract: "Explain an article's lock and whether you may save.",
        discussion: """
            Shows who holds the article and by which rule, which claims lost, and whether this \
            machine may save. The command changes nothing, and exits with status 0 regardless of \
            who holds the article. Scripts that save should use `byline check`.

            --verbose adds the tokens, the machines' names and the claims that lost a tie.

            EXAMPLES
              byline why budget-2025
              byline why budget-2025 --json
            """)

    @OptionGroup var argument: ArticleArgument
    @OptionGroup var detail: VerboseOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let article = try await hints.checkedID()
        let explanation = try await daemon.home.ask { try await $0.explain(article) }
        if explanation.lock?.holder.isSelf != true { await hints.print() }
        if daemon.json { return try Output.json(explanation) }
        var promises: [String] = []
        if let lock = explanation.lock, lock.line.contains(where: { $0.expectedAt != nil }) {
            let members = try await daemon.home.ask { try await $0.presence() }
            promises = Phrases.promises(about: lock, in: Wording(naming: members))
        }
        let sentences = explanation.localSentences(isVerbose: detail.verbose).map(\.asSentence)
        try Output.lines(sentences.prefix(1) + promises + sentences.dropFirst())
    }
}
