internal import ArgumentParser
internal import BylineClient

struct AskCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "ask",
        abstract: "Ask whoever holds an article for it.",
        discussion: """
            The holder sees your question, and gives, declines, or says when. `byline watch` and \
            `byline notices` show the answer, as does this command with --wait.

            A holder who does nothing in that time, nor in the two minutes before its end, gives \
            the article. A holder who may be at work keeps it. With --wait, you claim the article \
            if nobody holds it any more.

            You wait in line from now on; see `byline unwait`. A holder who declines takes you out \
            of the line. If no answer arrives, the request expires 15 s after --within, also while \
            this machine is off or asleep. If the holder names a time, you stay in line until an \
            hour after that time.

            EXAMPLES
              byline ask budget-2025 "I need five minutes"
              byline ask budget-2025 --within 5m --wait

            EXIT STATUS
              0   asked; with --wait, you hold the article
              3   there is nobody to ask; with --wait, the holder declined or the request expired
              5   no daemon answers
              64  wrong usage
            """)

    @OptionGroup var argument: ArticleArgument

    @Argument(help: "A message for the holder.")
    var message: String?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "How long the holder may take, 30s to 1d; less is raised to 30s.", valueName: "duration"
        ))
    var within = Length.answer

    @Flag(name: .long, help: "Wait for the answer, and for the article if it comes later.")
    var wait = false

    @OptionGroup var agent: AgentOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let article = try argument.normalized
        let question = LockRequest {
            $0.message = message
            $0.seconds = within.seconds
        }
        let answer = try await daemon.home.ask { client in
            let asked = try await client.perform(.ask, article, question)
            // Where there is nobody to ask any more, the article can be had.
            guard wait, asked.outcome == .asked || asked.outcome == .free else { return asked }
            if asked.outcome == .asked { Output.error("byline: \(asked.text)") }
            let request = LockRequest {
                $0.agent = agent.name
                $0.question = asked.question
            }
            return try await Waiting(article: article, request: request, client: client)
                .alone(within: nil)
        }
        guard answer.outcome == .asked else { return try answer.print(json: daemon.json) }
        let remedy = "the holder is asked all the same; `byline watch` tells the answer"
        if daemon.json { return try Output.json(answer, orElse: remedy) }
        try Output.lines([answer.text.asSentence], orElse: remedy)
    }
}
