public import ArgumentParser
internal import BylineClient
internal import CSpawn
internal import Foundation
internal import LocalAPI
public import Logging
internal import StandardStreams

/// `bylined`: runs the daemon until SIGTERM or SIGINT.
@main
struct Bylined: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bylined",
        abstract: "Tells the editors on one LAN who is working on which article.",
        discussion: """
            Every editor's machine runs one bylined; they find each other by mDNS and need no \
            server. Make a home first, with `byline init` or `byline join`; then start bylined, \
            and ask it with `byline who`, `byline locks` and `byline watch`.

            EXIT STATUS
              0  stopped by SIGTERM or SIGINT, in order
              1  it could not start or go on; the last line of its log says why
              64 wrong usage
              74 standard output did not take what was asked for, such as this help
            """,
        version: "bylined \(Version.current)",
        subcommands: [
            InitCommand.self, JoinCommand.self, ReplayCommand.self, SettingsCommand.self,
        ])

    @Option(
        help: ArgumentHelp(
            "The directory of its state and socket. Default: $BYLINE_HOME, else the user's own.",
            valueName: "dir"))
    var home: String?

    @OptionGroup var network: NetworkOptions

    @Option(help: "trace, debug, info, notice, warning, error or critical.")
    var logLevel = Logger.Level.info

    @Option(
        help: ArgumentHelp(
            "Record every action to a new file, for `bylined replay`.", valueName: "file"))
    var record: String?

    @Option(
        help: ArgumentHelp(
            "How long `byline history` looks back: 1 to 3650 days.", valueName: "days"))
    var historyDays = 90

    @Option(
        help: ArgumentHelp(
            "Whether you may save while no colleague is reachable but the office's router answers.",
            discussion: "Set it to false if the network isolates its clients from each other.",
            valueName: "true|false"))
    var alone = true

    @Flag(help: "Show nothing on the desktop.")
    var noNotify = false

    @Option(
        help: """
            The port of the page that `byline board` opens, on 127.0.0.1 and ::1 only; 0 lets the \
            system choose. Default: 7948, or any where that is taken.
            """)
    var boardPort: UInt16?

    @Flag(help: "Serve no page to browsers.")
    var noBoard = false

    @Option(
        name: .customLong("allow-origin"), parsing: .singleValue,
        help: ArgumentHelp(
            "Let pages of this origin use the API with a token; repeat it for more.",
            discussion: "Such as https://cms.example: they can claim and release in your name.",
            valueName: "origin"),
        transform: { try WebOrigin($0) })
    var allowedOrigins: [WebOrigin] = []

    static func main() async {
        StandardStream.prepare()
        do {
            var command = try await asyncParseAsRoot()
            if var asynchronous = command as? any AsyncParsableCommand {
                try await asynchronous.run()
            } else {
                try command.run()
            }
        } catch {
            end(error)
        }
    }

    /// Ends with what went wrong, or with what the parser has to say. Help, too, is an error to it,
    /// but it would not see that nobody got it.
    private static func end(_ error: any Error) -> Never {
        let (code, text) = (exitCode(for: error), fullMessage(for: error))
        var problem = error
        if code.isSuccess, !text.isEmpty {
            do {
                try StandardStream.output.write(text + "\n")
                exit(withError: code)
            } catch {
                problem = error
            }
        }
        guard problem is StreamFailure || code == .failure && !text.isEmpty else {
            exit(withError: error)
        }
        // There may be nobody to tell; the exit status does.
        try? StandardStream.error.write("bylined: \(problem)\n")
        // `EX_IOERR` (sysexits.h), as of `byline`.
        exit(withError: problem is StreamFailure ? ExitCode(74) : .failure)
    }

    func validate() throws {
        guard !noBoard || boardPort == nil && allowedOrigins.isEmpty else {
            throw ValidationError(
                "--board-port and --allow-origin say how to serve the board, and --no-board that "
                    + "there is none; leave one out")
        }
        guard !(1...3_650).contains(historyDays) else { return }
        throw ValidationError(
            "--history-days is 1 to 3650 days, unlike \(historyDays); give another number")
    }

    func run() async throws {
        let location: HomeLocation
        let settings: Settings
        do {
            location = try HomeLocation(home: home)
            settings = try Settings.effective(at: location)
        } catch let obstacle as Obstacle {
            // So that a service manager does not try again.
            throw ValidationError(obstacle.description)
        }
        try await Self.parse(settings.arguments + settings.typed).run(at: location, with: settings)
    }

    private func run(at location: HomeLocation, with settings: Settings) async throws {
        LoggingSystem.bootstrap { StreamLogHandler(label: $0, stream: LogStream()) }
        var logger = Logger(label: "bylined")
        logger.logLevel = logLevel
        // The keys are in its memory: no core dump takes them along, and no other program looks in.
        _ = set_dumpable(0)
        CrashReport.install()
        defer { LogStream.flush() }
        try await Daemon(options: self, settings: settings, location: location, logger: logger)
            .run()
    }
}

extension Logger.Level: @retroactive ExpressibleByArgument {}
