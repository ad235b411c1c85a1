internal import ArgumentParser
internal import BylineClient
internal import Glibc
internal import UnixSignals

struct ViewCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "view",
        abstract: "Show colleagues that you are reading an article.",
        discussion: """
            Does not claim the article. `byline who` lists you as viewing it while COMMAND runs, \
            or until you press Ctrl-C.

            EXAMPLES
              byline view budget-2025
              byline view budget-2025 -- less budget.md

            EXIT STATUS
              n    COMMAND's exit status, or 128 + the number of the signal that ended it
              0    interrupted, if there is no COMMAND
              5    the daemon is not responding
              64   usage error
              126  COMMAND cannot be run
              127  COMMAND was not found
            """)

    @OptionGroup var target: CommandArguments

    @OptionGroup var home: HomeOption

    func run() async throws {
        let inherited = InheritedDescriptors()
        let article = try await hints.checkedID()
        // Make `byline` calls inside the command use the same daemon.
        if let home = home.home { setenv("BYLINE_HOME", home, 1) }
        let code = try await home.ask { client in
            if try await client.lock(of: article)?.holder.isSelf != true { await hints.print() }
            // Trap signals before the view is published, so that an interrupt always ends it
            // cleanly.
            let signals =
                await target.command.isEmpty
                ? UnixSignalsSequence(trapping: .sigint, .sigterm) : nil
            let attendance = ActivityReporter(client: client, viewing: [article])
            return try await SessionKeeper(client: client).run { session, news, _ in
                await attendance.report(in: session)
                async let _: Void = attendance.run(in: session)
                async let _: Void = Self.show(attendance, in: session, hearing: news)
                guard let signals else {
                    return await ChildProcess.run(target.command, with: inherited)
                }
                Output.error(
                    "byline: colleagues see you viewing \(article) until you press Ctrl-C")
                for await _ in signals { break }
                return 0
            }
        }
        throw ExitCode(code)
    }

    /// Reports daemon outages, and publishes the view again because a restart forgets it.
    private static func show(
        _ attendance: ActivityReporter, in session: String, hearing news: AsyncStream<SessionUpdate>
    ) async {
        var absence = OutageReporter()
        for await item in news {
            switch item {
            case .disconnected: absence.begin()
            case .event(let event) where event.name == .session:
                absence.end()
                await attendance.report(in: session)
            default: continue
            }
        }
    }
}
