internal import ArgumentParser
internal import BylineClient

struct UndoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "undo",
        abstract: "Take back an article lost in the last 10 minutes.",
        discussion: """
            This is a take-over without the confirmation prompt. The holder's programs may save \
            first, and the holder is notified that you took the article back. If the command \
            reports a save, reload the article. If there is nothing to take back, the exit status \
            is 3.

            You get the lock back as it was: with its note, and reserved if you had reserved it.

            EXAMPLES
              byline undo
              byline undo budget-2025
            """)

    @Argument(help: "The article's id. Default: the one that you lost last.", completion: .articles)
    var article: String?

    @OptionGroup var agent: AgentOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let undoable = try await daemon.home.ask { try await $0.status().undoable ?? [] }
        // A lost story may be named like a file.
        let lost = try article.map(daemon.home.articleID).flatMap {
            undoable.contains($0) ? $0 : nil
        }
        let named = if let lost { lost } else { try await hints.checkedIDs().first }
        let answer = try await daemon.home.ask { client in
            guard let article = named ?? undoable.first else {
                let text = "you have lost no article in the last 10 minutes"
                return LockAnswer(.refused, text, lock: nil, refusal: .nothingToUndo)
            }
            var request = TakeRequest(undo: true)
            request.agent = agent.name
            let answer = try await client.perform(.take, article, request)
            return try await ArticleWait.settled(
                answer, having: nil, within: DurationArgument.acks.duration, through: client)
        }
        try answer.print(about: named, json: daemon.json)
    }
}
