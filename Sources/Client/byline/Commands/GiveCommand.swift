internal import ArgumentParser
internal import BylineClient

struct GiveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "give",
        abstract: "Hand an article over to a colleague.",
        usage: """
            byline give <article> <member> [<options>]
            byline give --all <member> [<options>]
            """,
        discussion: """
            The article goes directly to MEMBER: nobody can claim it in between, not even the \
            first colleague in the queue. For MEMBER, give the name of the colleague or of a \
            machine, as `byline members` lists them. The colleague's first or last name is enough. \
            If the colleague has linked several machines, the article goes to the connected one \
            that was used last. The exit status is 3 if the member is not connected or you don't \
            hold the article, and 1 if there is no such member.

            If the article has unsaved changes, your programs first get 5 s to save them.

            A reserved story stays reserved, unless the recipient has asked or waited for it. An \
            agent (--agent) can hand over only an agent's lock.

            EXAMPLES
              byline give budget-2025 Grace
              byline give --all Grace --note "back on Monday"
            """)

    @Argument(help: ArticleArgument.help, completion: .articles)
    var article: String

    @Argument(help: "The recipient. With --all, omit the article.", completion: .colleagues)
    var member: String?

    @Flag(name: .long, help: AllHeldArticles.help)
    var all = false

    @Option(name: .long, help: "A note for the recipient; at most 256 bytes.")
    var note: String?

    @OptionGroup var agent: AgentOption
    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard (member == nil) == all else {
            throw ValidationError(
                all
                    ? "with --all, name only the recipient"
                    : "name an article and a recipient, as in `byline give budget Grace`")
        }
    }

    func run() async throws {
        if all {
            let request = GiveRequest(to: article, note: note, agent: agent.name)
            return try await AllHeldArticles.perform(.give, request, by: agent, through: daemon)
        }
        let request = GiveRequest(to: member ?? "", note: note, agent: agent.name)
        try await daemon.perform(.give, hints.checkedID(), request)
    }
}
