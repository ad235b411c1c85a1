internal import ArgumentParser
internal import BylineClient
internal import Glibc

struct EditCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "edit",
        abstract: "Hold an article while a command runs.",
        discussion: """
            Claims the article, waiting for it if need be, runs COMMAND, and releases the article \
            when COMMAND ends. The exit status is COMMAND's. Should byline itself be killed, or \
            lose its daemon, the article is released 10 s later. An article that you hold already \
            stays yours afterwards: it is released by `byline release`, or with the last COMMAND \
            that has it open.

            COMMAND must run until you finish editing. Some editors return at once unless you pass \
            a flag, such as `code --wait` or `gvim --nofork`; byline warns when that happens.

            COMMAND finds BYLINE_ARTICLE, BYLINE_TOKEN, BYLINE_CLAIM (the claim that the token is \
            of) and BYLINE_HOLDER (you) in its environment. While you type on its terminal, you \
            are shown as active. SIGINT, SIGQUIT, SIGTERM and SIGHUP are passed on to it. When \
            the lock is lost, a line on standard error says who has it; COMMAND goes on, unless \
            --on-loss says otherwise. While your daemon hears too few others, or is away, the \
            lock is unverified: somebody else may get it. You are told when that begins and when \
            it ends; --on-unverified stop lets COMMAND do nothing meanwhile, until the lock is \
            verified or lost, or you press Ctrl-C.

            With --on-yield, colleagues see the article as possibly unsaved. Before it moves to \
            one of them, the shell runs CMD, which has 5 s to save and must exit with 0 only if \
            it did. CMD may name the revision with `byline saved "$BYLINE_ARTICLE" --revision R`.

            EXAMPLES
              byline edit budget-2025 -- vim budget.md
              byline edit budget-2025 -n -E 0 -- make publish
              byline edit budget-2025 -w 2m --on-loss term -- ./layout
              byline edit budget-2025 --on-unverified stop --on-loss term -- ./publish
              byline edit budget-2025 --on-yield ./save-now -- ./editor

            EXIT STATUS
              n    what COMMAND ended with, or 128 + the number of the signal that ended it
              3    someone else holds the article (-E CODE gives another number)
              4    too few members acknowledged the claim in time (-E CODE gives another number)
              5    no daemon answers
              64   wrong usage
              126  COMMAND cannot be run
              127  COMMAND was not found
            """)

    /// What happens to the command when its lock is lost.
    enum OnLoss: String, ExpressibleByArgument, CaseIterable {
        case warn, term
    }

    /// What happens to the command while its lock is unverified.
    enum OnUnverified: String, ExpressibleByArgument, CaseIterable {
        case warn, stop
    }

    @OptionGroup var target: CommandArguments

    @OptionGroup var claim: ClaimOptions

    @Flag(
        name: [.customShort("n"), .customLong("no-wait")],
        help: "Don't wait for an article that someone else holds.")
    var noWait = false

    @Option(
        name: [.customShort("w"), .customLong("wait")],
        help: ArgumentHelp(
            "Wait at most this long, such as 30s or 5m. Default: as long as it takes.",
            valueName: "duration"))
    var wait: Length?

    @Option(
        name: [.customShort("E"), .customLong("conflict-exit-code")],
        help: ArgumentHelp(
            "The exit status when the article was not obtained, 0 to 255. Default: 3 or 4.",
            valueName: "code"))
    var conflictCode: UInt8?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "When the lock is lost: warn, or term (SIGTERM, and SIGKILL 5 s later).",
            valueName: "warn|term"))
    var onLoss = OnLoss.warn

    @Option(
        name: .long,
        help: ArgumentHelp(
            "While the lock is unverified: warn, or stop (SIGSTOP, and SIGCONT when that ends).",
            valueName: "warn|stop"))
    var onUnverified = OnUnverified.warn

    @Option(
        name: .long,
        help: ArgumentHelp("A shell command that saves before the lock moves.", valueName: "cmd"))
    var onYield: String?

    @OptionGroup var home: HomeOption

    func validate() throws {
        guard !target.command.isEmpty else {
            throw ValidationError(
                "there is no command to run; give one after `--`, as in "
                    + "`byline edit ARTICLE -- vim story.md`")
        }
        guard !noWait || wait == nil else {
            throw ValidationError("-n does not wait and -w does; give one of them")
        }
    }

    func run() async throws {
        let inherited = InheritedDescriptors()
        let article = try ArticleName.resolved(target.article)
        // Make `byline` calls inside the command use the same daemon.
        if let home = home.home { setenv("BYLINE_HOME", home, 1) }
        let code = try await home.ask { client in
            try await edit(article, with: inherited, through: client)
        }
        throw ExitCode(code)
    }
}
