internal import ArgumentParser
internal import BylineClient

struct ReleaseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "release",
        abstract: "Release articles that you hold.",
        discussion: """
            If you don't hold the article, nothing changes, and the exit status is 3. If you name \
            several articles, all or none are released. --revision records your last save: the \
            next holder sees it, and is warned if their copy is a different revision. --note \
            leaves a note for the next holder.

            --all releases every article that you hold on this machine, and withdraws every \
            pending claim. Any `byline edit` or browser tab of yours that has one of them open is \
            notified.

            An agent (--agent) can release only an agent's lock. If the user has opened the \
            article meanwhile, the lock passes to the user.

            EXAMPLES
              byline release budget-2025
              byline release budget-2025 budget-chart
              byline release --all --note "numbers are checked"
              byline release budget-2025 --revision 42
            """)

    @Argument(help: ArticleArgument.help, completion: .articles)
    var article: String?

    @Argument(
        help: ArgumentHelp("More articles, up to 16 in total.", valueName: "more"),
        completion: .articles)
    var more: [String] = []

    @Flag(name: .long, help: AllHeldArticles.help)
    var all = false

    @Option(
        name: .long,
        help: ArgumentHelp(
            """
            The revision that you saved last, such as your CMS's number or hash; at most 128 \
            bytes.
            """,
            valueName: "revision"))
    var revision: String?

    @Option(name: .long, help: "A note for the next holder; at most 256 bytes.")
    var note: String?

    @OptionGroup var agent: AgentOption
    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard (article == nil) == all else {
            throw ValidationError(
                all
                    ? "--all cannot be combined with an article; omit one of them"
                    : "no article was given; name one, or use --all")
        }
        guard !all || revision == nil else {
            throw ValidationError(
                "--revision applies to a single article; name it instead of --all")
        }
        guard more.isEmpty || revision == nil else {
            throw ValidationError(
                "--revision applies to a single article; release the articles one at a time")
        }
    }

    func run() async throws {
        guard article != nil else {
            return try await AllHeldArticles.perform(
                .release, ReleaseRequest(note: note, agent: agent.name), by: agent, through: daemon)
        }
        guard more.isEmpty else {
            let request = BatchReleaseRequest(
                try await hints.checkedIDs(), note: note, agent: agent.name)
            return try await daemon.home.ask { try await $0.releaseAll(request) }.print(
                json: daemon.json)
        }
        let request = ReleaseRequest(revision: revision, note: note, agent: agent.name)
        try await daemon.perform(.release, hints.checkedID(), request)
    }
}
