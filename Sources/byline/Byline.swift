internal import ArgumentParser
internal import BylineClient
internal import Dispatch
internal import Glibc
internal import StandardStreams

/// The command line: asks this machine's daemon, and founds or joins newsrooms.
struct Byline: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "byline",
        abstract: "See who is working on which article, and hold an article while you edit it.",
        discussion: """
            A daemon, `bylined`, runs on every editor's machine; this program asks yours. Without \
            a command it says who is here, what you hold and what waits for you, or what to do \
            first.

            EXAMPLES
              byline init Gazette --name Ada      found a newsroom
              byline invite                       get a code for one more editor
              byline join --name Grace            join with that code
              byline folder add ~/Articles        lock documents when you open them
              byline claim budget-2025            hold an article
              byline locks                        see who holds what
              byline claim budget-2025 --wait     wait in line for it
              byline release budget-2025          let it go
              byline history budget-2025          see who had it
              byline board                        see all this in the browser
              byline remove Grace                 remove a lost machine, as an admin

            EXIT STATUS
              0  done
              1  something else went wrong
              3  someone else holds the article, or it is not yours to release or to give
              4  the claim waits for the acks of a majority (policy quorum)
              5  no daemon answers
              6  unverified: your daemon cannot tell (byline check)
              64 wrong usage, for example an article id with a newline
              74 standard output did not take the answer: a full disk, or a closed pipe
            """,
        version: Version.current,
        subcommands: [
            InitCommand.self, InviteCommand.self, InvitesCommand.self, UninviteCommand.self,
            JoinCommand.self, MembersCommand.self, PromoteCommand.self, RemoveCommand.self,
            RekeyCommand.self, RecoverCommand.self, LeaveCommand.self, RenameCommand.self,
            WhoCommand.self, LocksCommand.self, ClaimCommand.self, ReleaseCommand.self,
            TakeCommand.self, GiveCommand.self, UnwaitCommand.self, AskCommand.self,
            AnswerCommand.self, EditCommand.self, ViewCommand.self, CheckCommand.self,
            UnsavedCommand.self, SavedCommand.self, UndoCommand.self, AwayCommand.self,
            WhyCommand.self, FolderCommand.self, VersionsCommand.self, RestoreCommand.self,
            WatchCommand.self, EmitCommand.self, NoticesCommand.self, DevicesCommand.self,
            HistoryCommand.self, StatusCommand.self, BoardCommand.self, DaemonCommand.self,
            ConfigCommand.self, PromptCommand.self,
        ])

    /// Without a command.
    func run() async throws {
        // An option here would keep it from the command that follows.
        try await Overview(home: HomeOption.parse([])).show()
    }

    /// Runs the command that the arguments name.
    static func runAsAsked() async {
        do {
            try RawArguments.check()
            try CommandName.check(Array(CommandLine.arguments.dropFirst()))
            var command = try await asyncParseAsRoot()
            if var asynchronous = command as? any AsyncParsableCommand {
                try await asynchronous.run()
            } else {
                try command.run()
            }
        } catch let failure as Failure {
            end(failure)
        } catch let obstacle as Obstacle {
            end(Failure(.usage, obstacle.description))
        } catch {
            end(error)
        }
    }

    private static func end(_ failure: Failure) -> Never {
        if let message = failure.message { Output.error("byline: \(message)") }
        Glibc.exit(failure.status.rawValue)
    }

    /// Ends with what the parser has to say: help, too, is an error to it.
    private static func end(_ error: any Error) -> Never {
        let text = fullMessage(for: error)
        let code = exitCode(for: error)
        guard !text.isEmpty else { exit(withError: code) }
        if code == .failure { end(Failure(.other, "\(error)")) }
        guard code.isSuccess else {
            Output.prompt(text + "\n")
            exit(withError: code)
        }
        do {
            try Output.write(text + "\n")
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
        // A shell waits for its prompt, and threads take a while to start.
        if CommandLine.arguments.dropFirst().first == PromptCommand.configuration.commandName,
            let prompt = try? Byline.parseAsRoot() as? PromptCommand, (try? prompt.run()) != nil
        {
            return
        }
        Task {
            await Byline.runAsAsked()
            Glibc.exit(EXIT_SUCCESS)
        }
        dispatchMain()
    }
}
