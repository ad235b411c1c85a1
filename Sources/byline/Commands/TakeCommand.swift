internal import ArgumentParser
internal import BylineClient
internal import Glibc

struct TakeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "take",
        abstract: "Take an article over from whoever holds it.",
        discussion: """
            The holder is told at once that you have the article, and why. If the holder did \
            something in the last two minutes, you are asked to confirm. Without a terminal to ask \
            on, the exit status is 3. --yes confirms in advance.

            If the holder has unsaved changes, the holder's programs first get up to 5 s to save \
            them, unless you give --now. You are told whether they did.

            An agent (--agent) takes an article from a person only with --force. You take an \
            article from an agent without being asked.

            Under the policy `quorum` the article is yours once a majority has acknowledged your \
            claim; see `byline claim`.

            EXAMPLES
              byline take budget-2025 --reason "deadline, sorry"
              byline take budget-2025 --yes
              byline take budget-2025 --agent linter --force
            """)

    @OptionGroup var argument: ArticleArgument

    @Flag(name: .long, help: "Don't ask, though the holder may be at work.")
    var yes = false

    @Flag(name: .long, help: "Don't wait for the holder to save.")
    var now = false

    @Flag(name: .long, help: "Let an agent take it from a person.")
    var force = false

    @Option(name: .long, help: "The reason, for the holder.")
    var reason: String?

    @Option(name: .long, help: "A note for the others.")
    var note: String?

    @OptionGroup var revision: RevisionOption

    @Option(
        name: .long,
        help: ArgumentHelp(
            "Wait this long for the acks that a claim needs (policy quorum).",
            valueName: "duration"))
    var wait = Length.acks

    @OptionGroup var agent: AgentOption

    @Flag(name: .long, help: "Take over although cut off from everyone.")
    var offline = false

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let article = try argument.normalized
        let answer = try await daemon.home.ask { client in
            let answer = try await taken(article, through: client)
            return try await Waiting.settled(
                answer, having: revision.revision, within: wait.duration, through: client)
        }
        try answer.print(json: daemon.json)
    }

    /// Requests the take-over, prompting each time the daemon needs confirmation. The holder may
    /// change while the prompt is open.
    private func taken(_ article: String, through client: DaemonClient) async throws -> LockAnswer {
        var answer = try await take(article, from: nil, through: client)
        while answer.refusal == .needsConfirmation, let lock = answer.lock,
            isatty(STDIN_FILENO) == 1
        {
            try Self.confirm(lock)
            answer = try await take(article, from: lock.holder.member, through: client)
        }
        return answer
    }

    private func take(
        _ article: String, from holder: String?, through client: DaemonClient
    ) async throws -> LockAnswer {
        try await Progress.during("waiting up to 5 s for the holder to save") {
            try await client.perform(.take, article, request(from: holder))
        }
    }

    private func request(from holder: String?) -> LockRequest {
        LockRequest {
            $0.note = note
            $0.offline = offline
            $0.reason = reason
            $0.confirmed = yes || holder != nil
            $0.from = holder
            $0.force = force
            $0.now = now ? true : nil
            $0.agent = agent.name
            $0.revision = revision.revision
        }
    }

    /// Prompts on standard error, so that standard output contains only the result.
    private static func confirm(_ lock: Lock) throws(Failure) {
        let now = Clock.now()
        let active = lock.lastActive.map { ", and was at work \(Clock.ago($0, now: now))" } ?? ""
        let question = "\(Wording.heldBy(lock, now: now))\(active). Take it over? [y/N] "
        Output.prompt(question.withoutControls)
        let reply = readLine(strippingNewline: true)?.lowercased()
        guard reply == "y" || reply == "yes" else {
            throw Failure(.other, "not taken over; nothing changed")
        }
    }
}
