internal import ArgumentParser
internal import BylineClient
internal import Glibc

struct EditCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "edit",
        abstract: "Hold an article while a command runs.",
        discussion: """
            Claims the article, waiting for it if necessary, runs COMMAND, and releases the \
            article when COMMAND exits. The exit status is COMMAND's. If byline is killed or loses \
            its connection to the daemon, the article is released 10 s later. You keep the lock \
            afterwards if you have claimed or reserved the article with `byline claim`, or while \
            another of your programs has it open.

            COMMAND must run until you finish editing. Some editors return at once unless you pass \
            a flag, such as `code --wait` or `gvim --nofork`; byline warns when that happens.

            COMMAND's environment contains BYLINE_ARTICLE, BYLINE_TOKEN, BYLINE_CLAIM (the claim \
            that the token belongs to) and BYLINE_HOLDER (your name). Colleagues see you as active \
            while you type in its terminal. SIGINT, SIGQUIT, SIGTERM and SIGHUP are forwarded to \
            COMMAND.

            If you lose the lock, byline names the new holder on standard error. COMMAND keeps \
            running, unless you pass --on-loss term. While your daemon is unavailable or reaches \
            too few members, the lock is not confirmed, and someone else may get it. byline \
            reports when that begins and ends. --on-unverified stop suspends COMMAND until the \
            lock is confirmed or lost, or you press Ctrl-C.

            With --on-yield, colleagues see the article as possibly unsaved. Before the lock moves \
            to a colleague, byline runs CMD in a shell. CMD has 5 s to save, and must exit with 0 \
            only if it saved. It can report the revision with `byline saved --revision R -- \
            "$BYLINE_ARTICLE"`.

            EXAMPLES
              byline edit budget-2025 -- vim budget.md
              byline edit budget-2025 -n -E 0 -- make publish
              byline edit budget-2025 -w 2m --on-loss term -- ./layout
              byline edit budget-2025 --on-unverified stop --on-loss term -- ./publish
              byline edit budget-2025 --on-yield ./save-now -- ./editor

            EXIT STATUS
              n    COMMAND's exit status, or 128 + the number of the signal that ended it
              3    someone else holds the article (-E CODE changes this)
              4    too few members acknowledged the claim in time (-E CODE changes this)
              5    the daemon is not responding
              64   usage error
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
            "Wait at most this long, such as 30s or 5m. Default: no limit.",
            valueName: "duration"))
    var wait: DurationArgument?

    @Option(
        name: [.customShort("E"), .customLong("conflict-exit-code")],
        help: ArgumentHelp(
            "The exit status if you don't get the article, 0 to 255. Default: 3 or 4.",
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
            "While the lock is not confirmed: warn, or stop (SIGSTOP, and SIGCONT afterwards).",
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
                "no command to run; specify one after `--`, as in "
                    + "`byline edit ARTICLE -- vim story.md`")
        }
        guard !noWait || wait == nil else {
            throw ValidationError("-n (--no-wait) and -w (--wait) cannot be combined; use one")
        }
    }

    func run() async throws {
        let inherited = InheritedDescriptors()
        let article = try await hints.checkedID(acquires: true)
        // Make `byline` calls inside the command use the same daemon.
        if let home = home.home { setenv("BYLINE_HOME", home, 1) }
        let code = try await home.ask { client in
            try await edit(article, with: inherited, through: client)
        }
        throw ExitCode(code)
    }
}
