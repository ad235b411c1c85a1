internal import ArgumentParser
internal import BylineClient

struct CheckCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check",
        abstract: "Check whether a save of an article is permitted.",
        discussion: """
            For programs that save articles, such as a CMS, a git hook or a reverse proxy. Get the \
            token and the claim from `byline claim --json`, or from $BYLINE_TOKEN and \
            $BYLINE_CLAIM under `byline edit`. A token alone is enough unless your daemon knows \
            two claims with that token, which a network partition can cause. Without a token or a \
            claim, the command checks whether you hold the article. The last word of the output is \
            the token.

            Only exit status 0 permits a save. Your storage should also record the highest token \
            that it has seen, with its claim. If it rejects lower tokens, and an equal token of \
            another claim, an editor who has lost the lock cannot overwrite the article.

            If you are alone in the office, the output says so. Your daemon may then have missed a \
            save, so it accepts an unknown --revision with a warning.

            EXAMPLES
              byline check --claim "$BYLINE_CLAIM" -- "$BYLINE_ARTICLE" && publish
              token=$(byline check budget-2025 --json | jq .lock.token)

            EXIT STATUS
              0   your daemon confirms that the token is the holder's
              3   someone else holds the article, nobody holds it, the holder is offline,
                  or a different revision was saved last
              4   the claim is pending until a majority acknowledges it (policy quorum)
              5   the daemon is not responding
              6   no confirmation: this machine is offline, has just woken or started,
                  or does not know the claim; or you are alone and must claim again
              64  usage error, or the token belongs to two claims and --claim is missing
            """)

    @OptionGroup var argument: ArticleArgument

    @Option(name: .long, help: "The token to check. With --claim, it must be that claim's token.")
    var token: UInt64?

    @Option(
        name: .long,
        help: "The claim to check, as TOKEN-MEMBER. Default: your claim of the article.")
    var claim: String?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "The revision that your text is based on. It must be the last one saved, "
                + "and may be empty only if none was.",
            valueName: "revision"))
    var revision: String?

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let article = try await hints.checkedID()
        let request = CheckRequest(token: token, claim: claim, revision: revision)
        let answer = try await daemon.home.ask {
            try await $0.check(article, request)
        }
        if daemon.json { try Output.json(answer) }
        guard answer.outcome == .current else {
            throw Failure(Self.status(answer.outcome), answer.text, about: answer.lock)
        }
        if let warning = answer.warning { Output.error("byline: warning: \(warning)") }
        // No final period: scripts read the token from the last word.
        if !daemon.json { try Output.lines([String(answer.text.asSentence.dropLast())]) }
    }

    private static func status(_ outcome: CheckOutcome) -> ExitStatus {
        switch outcome {
        case .pending: .pending
        case .unverified: .unverified
        default: .notHeld
        }
    }
}
