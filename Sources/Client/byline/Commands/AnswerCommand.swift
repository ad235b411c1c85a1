internal import ArgumentParser
internal import BylineClient

struct AnswerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "answer",
        abstract: "Answer a colleague's request for an article.",
        discussion: """
            Hand the article over, decline, or say when you will be done. MEMBER is needed only if \
            several colleagues have asked; `byline locks` lists them. The exit status is 3 if you \
            don't hold the article or nobody has asked for it.

            EXAMPLES
              byline answer budget-2025 --give
              byline answer budget-2025 --decline --message "until the print run"
              byline answer budget-2025 Grace --in 20m
            """)

    @OptionGroup var argument: ArticleArgument

    @Argument(help: "The colleague who asked.")
    var member: String?

    @Flag(name: .long, help: "Hand the article over.")
    var give = false

    @Flag(name: .long, help: "Decline the request and keep the article.")
    var decline = false

    @Option(
        name: .customLong("in"),
        help: ArgumentHelp(
            "Say when you will be done. The colleague stays in the queue.", valueName: "duration"))
    var later: DurationArgument?

    @Option(name: .long, help: "A message for the colleague.")
    var message: String?

    @OptionGroup var agent: AgentOption

    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard [give, decline, later != nil].filter({ $0 }).count == 1 else {
            throw ValidationError("specify exactly one of --give, --decline and --in")
        }
    }

    func run() async throws {
        let request = AnswerRequest(
            answer: give ? .give : decline ? .decline : .later, to: member, message: message,
            seconds: later?.seconds, agent: agent.name)
        try await daemon.perform(.answer, hints.checkedID(), request)
    }
}
