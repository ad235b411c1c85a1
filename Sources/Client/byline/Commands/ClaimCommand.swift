internal import ArgumentParser
internal import BylineClient
internal import FolderIdentity

struct ClaimCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "claim",
        abstract: "Lock an article so that you can edit it.",
        discussion: """
            You can claim an article that is free, or whose holder has \
            been offline for 15 s. If someone else holds it, or its offline holder has unsaved \
            changes, the command names the holder and exits with status 3; see `byline take`. \
            Claiming an article that you already hold keeps its token, changes its note, title or \
            desk if you give one, and confirms the lock if you are alone in the office.

            The lock stays until you release it, even if you open and close the article meanwhile.

            With --reserve, the lock also stays yours while this machine is off. It does not pass \
            to a colleague who waits or asks for it, but a colleague can still take it over. You \
            can also reserve an article that you already hold.

            If you name several articles, you get all or none. The command lists those that are \
            unavailable. Directories are skipped, and the command fails if you name only \
            directories.

            With --wait, you join the article's queue and see your position. When the article is \
            free again, it passes to the person who has waited longest. You leave the \
            queue when you press Ctrl-C, run `byline unwait`, or reach the time limit (exit status \
            3). The time limit also runs while this machine is asleep.

            Under the policy `quorum`, you hold the article once a majority has acknowledged your \
            claim. If that takes longer than --wait (2 s without it), the command lists the \
            missing acknowledgements and exits with status 4. The claim stays pending: `byline \
            locks` shows it, and `byline release` withdraws it.

            The command shows the last saved revision, if a holder recorded one, and the previous \
            holder's note. With --revision, it warns if your copy is a different revision. It also \
            warns if a colleague holds a similar id, such as Front-Page for front-page.

            EXAMPLES
              byline claim budget-2025
              byline claim budget-2025 budget-chart budget-photo
              byline claim budget-2025 --reserve
              byline claim budget-2025 --wait
              byline claim budget-2025 --wait 30m
              byline claim budget-2025 --revision 41
              byline claim budget-2025 --desk politics --title "The budget"
              byline claim budget-2025 --note "until noon"
            """)

    @OptionGroup var argument: ArticleArgument

    @Argument(
        help: ArgumentHelp("More articles, up to 16 in total.", valueName: "more"),
        completion: .articles)
    var more: [String] = []

    @OptionGroup var claim: ClaimOptions

    @Flag(name: .long, help: "Keep the lock while this machine is off.")
    var reserve = false

    @Option(
        name: .long, defaultAsFlag: DurationArgument.unlimited,
        help: ArgumentHelp(
            """
            Wait in line, with an optional time limit. Under the policy quorum, also wait for \
            acknowledgements.
            """,
            valueName: "duration"))
    var wait: DurationArgument?

    @Option(
        name: .long,
        help: ArgumentHelp(
            """
            Get a token above this one. Use it if your CMS knows a token that your daemon does \
            not.
            """,
            valueName: "token"))
    var above: UInt64?

    @OptionGroup var detail: VerboseOption
    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard !reserve || wait == nil else {
            throw ValidationError(
                "--reserve and --wait cannot be combined; wait first, and then reserve the article")
        }
        let single: KeyValuePairs = [
            "--wait": wait != nil, "--title": claim.title != nil, "--above": above != nil,
            "--revision": claim.revision.revision != nil, "--reserve": reserve,
        ]
        guard !more.isEmpty, let option = single.first(where: \.value)?.key else { return }
        throw ValidationError(
            "\(option) applies to a single article; claim the articles one at a time"
                + (wait == nil ? "" : ", and write a duration such as 90s, 30m or 1.5h"))
    }

    private func claimAll(_ articles: [String]) async throws {
        if !daemon.json, let remark = UsageHints.remark(aboutClaiming: [argument.article] + more) {
            Output.error("byline: \(remark)")
        }
        let request = BatchRequest(articles) {
            $0.desk = claim.desk
            $0.note = claim.note
            $0.offline = claim.offline
            $0.agent = claim.agent.name
        }
        try await daemon.home.ask { client in
            let first = try await client.claimAll(request)
            await hints.print(after: first.answers)
            return try await first.settled(within: DurationArgument.acks.duration, through: client)
        }.print(json: daemon.json)
    }

    /// Returns the arguments that are not directories, and prints a warning for each directory,
    /// because a directory cannot be claimed. Throws if every argument is a directory.
    private func withoutDirectories() async throws -> [String] {
        let home = try daemon.home.location()
        var words: [String] = []
        var warnings: [String] = []
        for word in [argument.article] + more {
            if let directory = FolderDirectory(word, in: home) {
                let locks = try await daemon.home.ask { try await $0.locks() }
                warnings.append(directory.claimWarning(among: locks))
            } else {
                words.append(word)
            }
        }
        let refusal = words.isEmpty ? warnings.popLast() : nil
        for warning in warnings { Output.error("byline: warning: \(warning)") }
        if let refusal { throw Failure(.usage, refusal) }
        return words
    }

    func run() async throws {
        let words = try await withoutDirectories()
        let articles = try await ArticleHints(typed: words, home: daemon.home, use: .claims)
            .checkedIDs(acquires: true)
        for file in TypedArticle.missingFiles(among: words) {
            Output.keepWhole([file])
            Output.error("byline: note: there is no file \(file) yet")
        }
        guard more.isEmpty else { return try await claimAll(articles) }
        let article = articles[0]
        var request = claim.request
        request.above = above
        request.reserve = reserve
        let answer = try await daemon.home.ask { client in
            if let wait {
                return try await ArticleWait(
                    article: article, request: WaitRequest(for: request), client: client,
                    hasAnswered: false,
                    hints: hints
                ).runInOwnSession(within: wait.duration)
            }
            let first = try await client.perform(.claim, article, request)
            await hints.print(after: [first])
            return try await ArticleWait.settled(
                first, having: request.revision, within: DurationArgument.acks.duration,
                through: client)
        }
        try answer.print(about: article, json: daemon.json)
    }
}
