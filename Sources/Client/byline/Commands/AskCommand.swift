internal import ArgumentParser
internal import BylineClient

struct AskCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "ask",
        abstract: "Ask the holder for an article.",
        discussion: """
            The holder sees your request and can hand the article over, decline, or name a time. \
            `byline watch` and `byline notices` show the answer. With --wait, this command shows \
            it too.

            The article passes to you if the holder neither answers nor works during the --within \
            period. If that period is shorter than two minutes, the holder must also have been \
            idle for two minutes when it ends. The article does not pass if it is reserved, or if \
            it was claimed by hand and its holder is using the computer. With --wait, you claim \
            the article if it is no longer held.

            Asking also puts you in the article's queue. You leave the queue when the holder \
            declines, or when you run `byline unwait`. An unanswered request expires 15 s after \
            --within, even while this machine is off or asleep. If the holder names a time, you \
            stay in the queue until an hour after that time.

            EXAMPLES
              byline ask budget-2025 "I need five minutes"
              byline ask budget-2025 --within 5m --wait

            EXIT STATUS
              0   the request was sent; with --wait, you hold the article
              3   there is no holder to ask; with --wait, the holder declined or the
                  request expired
              5   the daemon is not responding
              64  usage error
            """)

    @OptionGroup var argument: ArticleArgument

    @Argument(help: "A message for the holder.")
    var message: String?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "How long the holder has to answer, 30s to 1d. A shorter time is raised to 30s.",
            valueName: "duration"
        ))
    var within = DurationArgument.answer

    @Flag(
        name: .long, help: "Wait for the answer, and for the article if it is promised for later.")
    var wait = false

    @OptionGroup var agent: AgentOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let article = try await hints.checkedID(acquires: true)
        if wait, let message, DurationArgument.duration(message) != nil {
            Output.error(
                "byline: warning: \"\(message)\" is your message to the holder; for a time limit, "
                    + "use --within")
        }
        let question = AskRequest(message: message, seconds: within.seconds, agent: agent.name)
        let answer = try await daemon.home.ask { client in
            let asked = try await client.perform(.ask, article, question)
            if asked.lock?.holder.isSelf != true { await hints.print() }
            if asked.outcome == .free, await UsageHints.isMember(argument.article, through: client)
            {
                Output.error(
                    "byline: \(argument.article) is a member, but this command takes an article; "
                        + "run `byline ask \(UsageHints.quoted(message))`")
            }
            if wait, asked.outcome == .free {
                // There is no longer a holder to ask.
                let claim = LockRequest(agent: agent.name, untilOpened: true)
                return try await ArticleWait.settled(
                    client.perform(.claim, article, claim), having: nil, within: nil,
                    through: client)
            }
            guard wait, asked.outcome == .asked else { return asked }
            Output.error("byline: \(asked.text)")
            let request = WaitRequest(question: asked.question, agent: agent.name)
            return try await ArticleWait(article: article, request: request, client: client)
                .runInOwnSession(within: nil)
        }
        guard answer.outcome == .asked else {
            return try answer.print(about: article, json: daemon.json)
        }
        let remedy = "the request was still sent; `byline watch` shows the answer"
        if daemon.json { return try Output.json(answer, orElse: remedy) }
        try Output.lines([answer.text.asSentence], orElse: remedy)
    }
}
