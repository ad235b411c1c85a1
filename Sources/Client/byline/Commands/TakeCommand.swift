internal import ArgumentParser
internal import BylineClient
internal import Glibc

struct TakeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "take",
        abstract: "Take an article over from its holder.",
        discussion: """
            The holder is notified immediately, with your reason. The command asks you to confirm \
            if the holder was active in the last two minutes, or may have unsaved changes. Without \
            a terminal, it exits with status 3 instead. --yes skips the prompt.

            The lock ends when you have opened the article and closed it again. To keep it after \
            that, also run `byline claim`.

            If the holder has unsaved changes, the holder's programs first get up to 5 s to save \
            them, unless you pass --now. The command reports whether they did.

            An agent (--agent) needs --force to take an article from a person. Taking an article \
            from an agent needs no confirmation.

            Under the policy `quorum`, you hold the article once a majority has acknowledged your \
            claim; see `byline claim`.

            EXAMPLES
              byline take budget-2025 --reason "deadline, sorry"
              byline take budget-2025 --yes
              byline take budget-2025 --agent linter --force
            """)

    @OptionGroup var argument: ArticleArgument

    @Flag(name: .long, help: "Skip the confirmation prompt.")
    var yes = false

    @Flag(name: .long, help: "Don't wait for the holder to save.")
    var now = false

    @Flag(name: .long, help: "Let an agent take the article from a person.")
    var force = false

    @Option(name: .long, help: "The reason, shown to the holder.")
    var reason: String?

    @Option(name: .long, help: "A note for your colleagues.")
    var note: String?

    @OptionGroup var revision: RevisionOption

    @Option(
        name: .long,
        help: ArgumentHelp(
            "How long to wait for acknowledgements (policy quorum).",
            valueName: "duration"))
    var wait = DurationArgument.acks

    @OptionGroup var agent: AgentOption

    @Flag(name: .long, help: "Take the article over even if you are offline.")
    var offline = false

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let article = try await hints.checkedID(acquires: true)
        let answer = try await daemon.home.ask { client in
            let answer = try await taken(article, through: client)
            return try await ArticleWait.settled(
                answer, having: revision.revision, within: wait.duration, through: client)
        }
        try answer.print(json: daemon.json)
    }

    /// Requests the take-over, prompting each time the daemon needs confirmation. The holder may
    /// change while the prompt is open.
    private func taken(_ article: String, through client: DaemonClient) async throws -> LockAnswer {
        // The request itself may wait for the holder's save.
        if try await client.lock(of: article)?.changes?.state.isUnsaved == true {
            await hints.print()
        }
        var answer = try await take(article, from: nil, through: client)
        await hints.print(after: [answer])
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

    private func request(from holder: String?) -> TakeRequest {
        TakeRequest(
            reason: reason, confirmed: yes || holder != nil, from: holder, force: force, now: now,
            note: note, agent: agent.name, revision: revision.revision, offline: offline)
    }

    /// Prompts on standard error, so that standard output contains only the result.
    private static func confirm(_ lock: Lock) throws(Failure) {
        let now = Clock.now()
        let words = Wording(terminalAbout: lock.article, now: now)
        let facts = [
            Phrases.heldBy(lock, now: now),
            lock.lastActive.map { "\(lock.holder.editor) was active \(Clock.ago($0, now: now))" },
            lock.isUnsaved ? words.unsavedChanges(in: lock) : nil,
        ]
        let question = "\(facts.compactMap(\.self).joined(separator: ". ")). Take it over? [y/N]"
        let reply = Prompt.ask(question.withoutControls)?.lowercased()
        guard reply == "y" || reply == "yes" else {
            throw Failure(.other, "you did not take it over, so nothing has changed")
        }
    }
}
