internal import ArgumentParser
internal import BylineClient

struct ReleaseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "release",
        abstract: "Let an article go that you hold.",
        discussion: """
            If you don't hold the article, nothing changes, and the exit status is 3. --revision \
            names what you saved last. The next holder is told, and warned if its copy is another. \
            --note leaves a note for the next holder. Several articles are released all or none.

            --all releases every article that you hold on this machine, and every pending claim. A \
            `byline edit` or browser tab of yours that has one open is told.

            EXAMPLES
              byline release budget-2025
              byline release budget-2025 budget-chart
              byline release --all --note "numbers are checked"
              byline release budget-2025 --revision 42
            """)

    @Argument(help: ArticleArgument.help, completion: .articles)
    var article: String?

    @Argument(
        help: ArgumentHelp("More articles; 16 in all.", valueName: "more"), completion: .articles)
    var more: [String] = []

    @Flag(name: .long, help: EveryArticle.help)
    var all = false

    @Option(
        name: .long,
        help: ArgumentHelp(
            "What you saved last, as your CMS names it: a number, a hash; at most 128 bytes.",
            valueName: "revision"))
    var revision: String?

    @Option(name: .long, help: "A note for the next holder; at most 256 bytes.")
    var note: String?

    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard (article == nil) == all else {
            throw ValidationError(
                all
                    ? "--all means every article, and one is named; leave one of them out"
                    : "no article is named; name one, or give --all")
        }
        guard !all || revision == nil else {
            throw ValidationError("--revision is of one article; name that instead of --all")
        }
        guard more.isEmpty || revision == nil else {
            throw ValidationError("--revision is for one article; release them one by one")
        }
    }

    func run() async throws {
        guard let article else {
            return try await EveryArticle.perform(
                .release, LockRequest { $0.note = note }, through: daemon)
        }
        guard more.isEmpty else {
            let request = BatchRequest(try ([article] + more).map(ArticleName.resolved)) {
                $0.note = note
            }
            return try await daemon.home.ask { try await $0.releaseAll(request) }.print(
                json: daemon.json)
        }
        try await daemon.perform(.release, ArticleName.resolved(article)) {
            ($0.revision, $0.note) = (revision, note)
        }
    }
}
