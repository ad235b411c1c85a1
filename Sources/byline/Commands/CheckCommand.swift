internal import ArgumentParser
internal import BylineClient

struct CheckCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check",
        abstract: "Ask whether an article may be saved under a token.",
        discussion: """
            For programs that save articles: a CMS, a git hook, a reverse proxy. Take token and \
            claim from the answer to your claim (--json), or from $BYLINE_TOKEN and $BYLINE_CLAIM \
            under `byline edit`. A token alone is accepted unless your daemon knows two claims \
            with that token, which a network partition can cause. Without a token or a claim, the \
            command checks whether you hold the article. The last word of the output is the token.

            Only exit status 0 permits a save. Let your store also keep the highest token that it \
            saw, with its claim. If it refuses a lower token, and an equal token of another claim, \
            no editor who lost the lock can overwrite an article.

            When you are alone in the office, the answer says so. Your daemon may then have missed \
            a save, so it permits a --revision that it has never seen, with a warning.

            EXAMPLES
              byline check budget-2025 --claim "$BYLINE_CLAIM" && cp budget.md /srv/cms/
              token=$(byline check budget-2025 --json | jq .lock.token)

            EXIT STATUS
              0   the token is the holder's, and your daemon can vouch for it
              3   it is not: someone else holds the article, or nobody, or the holder is gone; or \
            another revision was saved last
              4   its claim waits for the acks of a majority (policy quorum)
              5   no daemon answers
              6   unverified: your daemon is cut off, just woken or just started, or has not heard \
            of the claim; or you are alone and must claim the article again
              64  wrong usage, or the token belongs to two claims and --claim is missing
            """)

    @OptionGroup var argument: ArticleArgument

    @Option(name: .long, help: "The token to check. With --claim, it must be that claim's token.")
    var token: UInt64?

    @Option(
        name: .long,
        help: "The claim to check, TOKEN-MEMBER. Default: the one you hold the article with.")
    var claim: String?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "What the text to be saved was made from; it is refused if another was saved last.",
            valueName: "revision"))
    var revision: String?

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let article = try argument.normalized
        let request = LockRequest {
            $0.token = token
            $0.claim = claim
            $0.revision = revision
        }
        let answer = try await daemon.home.ask {
            try await $0.check(article, request)
        }
        if daemon.json { try Output.json(answer) }
        guard answer.outcome == .current else {
            throw Failure(Self.status(answer.outcome), answer.text)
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
