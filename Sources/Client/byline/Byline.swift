internal import ArgumentParser
internal import BylineClient
internal import Dispatch
internal import Glibc
internal import SystemAccess

/// The command line: a client of this machine's daemon that also creates and joins newsrooms.
struct Byline: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "byline",
        abstract: "See who is editing which article, and lock the articles that you edit.",
        discussion: """
            `byline` is the client of `bylined`, the daemon that runs on every editor's machine. \
            Without a command, it shows who is online, who holds which article, and what needs \
            your attention. On a new machine, it shows how to get started.

            EXAMPLES
              byline init Gazette --name Ada      create a newsroom
              byline invite                       create an invite code for a colleague
              byline join --name Grace            join with that code
              byline folder add ~/Articles        lock documents when you open them
              byline claim budget-2025            lock an article
              byline locks                        see who holds what
              byline claim budget-2025 --wait     wait in line for it
              byline release budget-2025          release it
              byline history budget-2025          see who held it
              byline board                        open the board in the browser
              byline remove Grace                 remove a lost machine (admins only)
              byline doctor                       find out why colleagues are not seen

            EXIT STATUS
              0   success
              1   any error not listed here
              3   someone else holds the article, or you don't hold the one to release
                  or give
              4   the claim is pending until a majority acknowledges it (policy quorum)
              5   the daemon is not responding
              6   a save cannot be confirmed as safe by `byline check`, or
                  this machine is still offline at the end of `byline status --wait`
              7   a problem was found by `byline doctor`
              64  usage error, such as an article id that contains a newline
              74  writing to standard output failed (a full disk, a closed pipe)

            With --json, a command that fails without an answer prints an object with `error`, a \
            code such as noDaemon or usage, `message` and `exitStatus`.
            """,
        version: Version.current,
        groupedSubcommands: [
            CommandGroup(
                name: "Everyday",
                subcommands: [
                    WhoCommand.self, LocksCommand.self, ClaimCommand.self, ReleaseCommand.self,
                    WhyCommand.self, FolderCommand.self, VersionsCommand.self, RestoreCommand.self,
                    ConflictsCommand.self, MergeCommand.self, DiffCommand.self, CompareCommand.self,
                    BoardCommand.self, WatchCommand.self, NoticesCommand.self, HistoryCommand.self,
                ]),
            CommandGroup(
                name: "Hand-over",
                subcommands: [
                    AskCommand.self, AnswerCommand.self, GiveCommand.self, TakeCommand.self,
                    UndoCommand.self, UnwaitCommand.self, AwayCommand.self, DevicesCommand.self,
                ]),
            CommandGroup(
                name: "Integration",
                subcommands: [
                    EditCommand.self, ViewCommand.self, CheckCommand.self, UnsavedCommand.self,
                    SavedCommand.self, EmitCommand.self, PromptCommand.self, LSPCommand.self,
                    MCPCommand.self, GuardCommand.self,
                ]),
            CommandGroup(
                name: "Administration",
                subcommands: [
                    InitCommand.self, InviteCommand.self, InvitesCommand.self, UninviteCommand.self,
                    JoinCommand.self, MembersCommand.self, PromoteCommand.self, RemoveCommand.self,
                    RekeyCommand.self, RecoverCommand.self, RenameCommand.self, LeaveCommand.self,
                    StatusCommand.self, DoctorCommand.self, DaemonCommand.self, ConfigCommand.self,
                    PeersCommand.self, NetworksCommand.self, SeatsCommand.self, PageCommand.self,
                ]),
        ])

    /// Shows the overview when no subcommand is given.
    func run() async throws {
        try await Overview.show(for: HomeOption.parse(TypedArguments.current.words))
    }

    private static func parse(_ arguments: TypedArguments) async throws -> any ParsableCommand {
        try RawArguments.check()
        try CommandName.check(arguments.words)
        if arguments.words.first?.hasPrefix("--home") == true { return try parse([]) }
        var firstError: (any Error)?
        for reading in try arguments.readings() {
            do {
                let command = try await parse(reading: reading)
                for duration in arguments.joinedDurations(in: reading) {
                    Output.error(
                        "byline: read \"\(duration)\" as one duration; to name an article, put it "
                            + "before the option")
                }
                return command
            } catch {
                firstError = firstError ?? error
            }
        }
        throw firstError ?? CleanExit.helpRequest()
    }

    /// Tries the named command by itself first, which spares the parser the whole tree. Errors and
    /// help need the tree, because they name the command's path.
    private static func parse(reading words: [String]) async throws -> any ParsableCommand {
        let named = configuration.subcommands.first { $0.configuration.commandName == words.first }
        if let named, named.configuration.subcommands.isEmpty,
            let command = try? named.parseAsRoot(Array(words.dropFirst())),
            type(of: command) == named
        {
            return command
        }
        return try await asyncParseAsRoot(words)
    }

    /// Parses the arguments and runs the selected command.
    static func parseAndRun() async {
        do {
            if let help = TopLevelHelp.text(for: .current) { return try Output.write(help + "\n") }
            var command = try await parse(TypedArguments.current)
            do {
                if var asynchronous = command as? any AsyncParsableCommand {
                    try await asynchronous.run()
                } else {
                    try command.run()
                }
            } catch let error where ArticleHints.mayExplain(error) {
                await (command as? any ArticleCommand)?.hints.print()
                throw error
            }
        } catch let failure as Failure {
            end(failure)
        } catch let problem as Problem {
            end(Failure(problem))
        } catch let obstacle as Obstacle {
            end(Failure(.usage, obstacle.description))
        } catch {
            end(error)
        }
    }

    private static func end(_ failure: Failure) -> Never {
        if let message = failure.message, !failure.isPrinted { Output.error("byline: \(message)") }
        Output.prompt(failure.commands.map { $0 + "\n" }.joined())
        reportAsJSON(failure)
        Glibc.exit(GuardCommand.isHook ? GuardCommand.blocked.rawValue : failure.status.rawValue)
    }

    /// With `--json`, prints an error object, unless the command has already printed its answer.
    private static func reportAsJSON(_ failure: Failure) {
        guard TypedArguments.current.wantsJSON, !Output.hasWritten, !GuardCommand.isHook,
            failure.message != nil
        else { return }
        try? Output.json(failure)
    }

    /// Prints the parser's message and exits. The parser also reports a help request as an error.
    private static func end(_ error: any Error) -> Never {
        StandardStream.widenForHelp()
        let text = fullMessage(for: error)
        let code = exitCode(for: error)
        guard !text.isEmpty else { exit(withError: code) }
        if code == .failure { end(Failure(.other, "\(error)")) }
        guard code.isSuccess else {
            Output.prompt(text + "\n")
            if text.contains("nexpected argument"), let advice = NameOptions.quotingAdvice {
                Output.error("byline: \(advice)")
            }
            if let hint = UsageHints.hint(for: .current) { Output.error("byline: \(hint)") }
            reportAsJSON(Failure(.usage, message(for: error)))
            exit(withError: GuardCommand.isHook ? GuardCommand.blocked : code)
        }
        do {
            try Output.write(BashCompletions.quotingReplies(in: text) + "\n")
        } catch {
            end(error)
        }
        exit(withError: code)
    }
}

@main
enum Program {
    static func main() {
        StandardStream.prepare()
        // Run `prompt` synchronously: a shell is waiting for it, and starting threads is slow.
        if CommandLine.arguments.dropFirst().first == PromptCommand.configuration.commandName,
            let prompt = try? Byline.parseAsRoot() as? PromptCommand, (try? prompt.run()) != nil
        {
            return
        }
        // After a failure, the usual path repeats it and reports it.
        if (try? FolderIDCommand(plain: CommandLine.arguments.dropFirst())?.run()) != nil { return }
        if (try? Shortcut(CommandLine.arguments.dropFirst())?.run()) != nil { return }
        Task {
            await Byline.parseAndRun()
            Glibc.exit(EXIT_SUCCESS)
        }
        dispatchMain()
    }
}
