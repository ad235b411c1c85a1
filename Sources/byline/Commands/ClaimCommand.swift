internal import ArgumentParser
internal import BylineClient

struct ClaimCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "claim",
        abstract: "Hold an article, so that the others see that you edit it.",
        discussion: """
            You can claim a free article, and one whose holder is gone. If someone else holds it, \
            you are told who, and the exit status is 3; see `byline take`. The same holds if \
            the holder is gone with unsaved changes. Claiming your own article again keeps its \
            token, and verifies it when you are alone in the office.

            If you name several articles, you get all or none, and each one in the way is named.

            With --wait you get in line instead, and are told your place: whoever has waited \
            longest gets the article when it is released, or when its holder is gone. You leave \
            the line with Ctrl-C, when the time is over (exit status 3), or with `byline unwait`. \
            The time also runs while this machine is asleep.

            Under the policy `quorum` an article is yours once a majority has acknowledged your \
            claim. If that takes longer than --wait, or 2 s, you are told whose acks are missing, \
            the exit status is 4, and the claim stays: see `byline locks`, and `byline release` to \
            give it up.

            You are told the last saved revision, if a holder recorded one, and the last holder's \
            note. With --revision you are warned if your copy is another. You are also \
            warned if a colleague holds a similar id, such as Front-Page for front-page.

            EXAMPLES
              byline claim budget-2025
              byline claim budget-2025 budget-chart budget-photo
              byline claim budget-2025 --wait
              byline claim budget-2025 --wait 30m
              byline claim budget-2025 --revision 41
              byline claim budget-2025 --desk politics --title "The budget" --note "until noon"
            """)

    @OptionGroup var argument: ArticleArgument

    @Argument(
        help: ArgumentHelp("More articles; 16 in all.", valueName: "more"), completion: .articles)
    var more: [String] = []

    @OptionGroup var claim: ClaimOptions

    @Option(
        name: .long, defaultAsFlag: Length.endless,
        help: ArgumentHelp(
            "Wait in line, for this long or as long as it takes; also for acks (policy quorum).",
            valueName: "duration"))
    var wait: Length?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "Get a token above this one, if your CMS has seen it and your daemon has not.",
            valueName: "token"))
    var above: UInt64?

    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        let single: KeyValuePairs = [
            "--wait": wait != nil, "--title": claim.title != nil, "--above": above != nil,
            "--revision": claim.revision.revision != nil,
        ]
        guard !more.isEmpty, let option = single.first(where: \.value)?.key else { return }
        throw ValidationError(
            "\(option) is for one article, and several are named; claim them one by one"
                + (wait == nil ? "" : ", and write a duration such as 90s, 30m or 1.5h"))
    }

    private func claimAll() async throws {
        let articles = try ([argument.article] + more).map(ArticleName.resolved)
        let request = BatchRequest(articles) {
            ($0.desk, $0.note, $0.offline) = (claim.desk, claim.note, claim.offline)
            $0.agent = claim.agent.name
        }
        try await daemon.home.ask { client in
            try await client.claimAll(request).settled(
                within: Length.acks.duration, through: client)
        }.print(json: daemon.json)
    }

    func run() async throws {
        guard more.isEmpty else { return try await claimAll() }
        let article = try argument.normalized
        var request = claim.request
        request.above = above
        let answer = try await daemon.home.ask { client in
            if let wait {
                return try await Waiting(
                    article: article, request: request, client: client, hasAnswered: false
                ).alone(within: wait.duration)
            }
            return try await Waiting.settled(
                client.perform(.claim, article, request), having: request.revision,
                within: Length.acks.duration, through: client)
        }
        try answer.print(json: daemon.json)
    }
}
