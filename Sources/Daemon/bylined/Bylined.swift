public import ArgumentParser
internal import BylineClient
internal import CSpawn
internal import Foundation
internal import LocalAPI
public import Logging
internal import Storage
internal import SystemAccess

/// `bylined`: runs the daemon until SIGTERM or SIGINT.
@main
struct Bylined: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bylined",
        abstract: "Show the editors on a LAN who is working on which article.",
        discussion: """
            Every editor's machine runs one bylined. The daemons find each other by mDNS and need \
            no server. First create a data directory with `byline init` or `byline join`. Then \
            start bylined, and query it with `byline who`, `byline locks` and `byline watch`.

            EXIT STATUS
              0  stopped cleanly by SIGTERM or SIGINT
              1  could not start or continue; the last line of the log gives the cause
              64 invalid usage
              74 could not write to standard output, for example this help
              78 the database or the key is unusable, or another machine uses the
                 data directory
            """,
        version: "bylined \(Version.current)",
        subcommands: [
            InitCommand.self, JoinCommand.self, ReplayCommand.self, SettingsCommand.self,
            DoctorCommand.self, SetupCommand.self, MembershipCommand.self, SetAsideCommand.self,
            NeighboursCommand.self, GatewayCommand.self, SeatCommand.self, PairCommand.self,
        ])

    @Option(
        help: ArgumentHelp(
            "The data directory, for the daemon's state and socket. Default: $BYLINE_HOME, or "
                + "else the per-user state directory.",
            valueName: "dir"))
    var home: String?

    @OptionGroup var network: NetworkOptions

    @Option(help: "The log level: trace, debug, info, notice, warning, error or critical.")
    var logLevel = Logger.Level.info

    @Option(
        help: ArgumentHelp(
            """
            Record every action to a new file, for `bylined replay`. Keep the file private: it has \
            every member's titles, notes, messages and payloads.
            """, valueName: "file"))
    var record: String?

    @Option(
        help: ArgumentHelp(
            "How long to keep the history for `byline history`: 1 to 3650 days.", valueName: "days")
    )
    var historyDays = 90

    @Option(
        help: ArgumentHelp(
            "Whether you may save while no colleague is reachable but the office's router answers. "
                + "Set it to false if the network isolates its clients from each other.",
            valueName: "true|false"))
    var alone = true

    @Flag(help: "Disable desktop notifications.")
    var noNotify = false

    @Flag(help: "Don't count input in other programs on your desktop as activity.")
    var noDesktopActivity = false

    @Option(
        help: """
            The port of the page that `byline board` opens, on 127.0.0.1 and ::1 only; 0 lets the \
            system choose. Default: 7948, or any free port if that is in use.
            """)
    var boardPort: UInt16?

    @Flag(help: "Disable the board (the web page).")
    var noBoard = false

    @Option(
        name: .customLong("allow-origin"), parsing: .singleValue,
        help: ArgumentHelp(
            "Allow pages from this origin to use the API with a token. Can be repeated. "
                + "For example, https://cms.example. Its pages can claim and release "
                + "articles in your name.",
            valueName: "origin"),
        transform: { try WebOrigin($0) })
    var allowedOrigins: [WebOrigin] = []

    @Option(
        help: ArgumentHelp(
            "Serve read-only metrics for Prometheus on this TCP port. Default: off. "
                + "Without an address, only this machine's programs can connect.",
            valueName: "[address:]port"),
        transform: { try ListenAddress($0) })
    var metrics: ListenAddress?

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

    /// Prints an error or the parser's output, and exits. The parser treats help as an error too,
    /// but would not notice a failure to write it.
    private static func end(_ error: any Error) -> Never {
        StandardStream.widenForHelp()
        let code = exitCode(for: error)
        let text = fullMessage(for: error)
        var problem = error
        if code.isSuccess, !text.isEmpty {
            do {
                try StandardStream.output.write(text + "\n")
                exit(withError: code)
            } catch {
                problem = error
            }
        }
        let isLasting = problem is LastingFailure
        guard problem is StreamFailure || code == .failure && !text.isEmpty else {
            exit(withError: error)
        }
        // Standard error may be closed. The exit status still reports the failure.
        try? StandardStream.error.write("bylined: \(problem)\n")
        // `EX_CONFIG` and `EX_IOERR` (sysexits.h). The second is the same as in `byline`.
        if isLasting { exit(withError: ExitCode(78)) }
        exit(withError: problem is StreamFailure ? ExitCode(74) : .failure)
    }

    func validate() throws {
        guard !noBoard || boardPort == nil else {
            throw ValidationError(
                "--no-board cannot be combined with --board-port; remove one of them")
        }
        guard !(1...3_650).contains(historyDays) else { return }
        throw ValidationError(
            "--history-days must be 1 to 3650, not \(historyDays)")
    }

    func run() async throws {
        let location: HomeLocation
        let settings: Settings
        do {
            location = try HomeLocation(home: home)
            settings = try Settings.effective(at: location)
        } catch let obstacle as Obstacle {
            // Exit with a usage error, so that a service manager does not restart the daemon.
            throw ValidationError(obstacle.description)
        }
        try await Self.parse(settings.arguments + settings.typed).run(at: location, with: settings)
    }

    private func run(at location: HomeLocation, with settings: Settings) async throws {
        try await Self.withLog(level: logLevel) { logger in
            let daemon = Daemon(
                options: self, settings: settings, location: location, logger: logger)
            do {
                try await daemon.run()
            } catch let error as StorageError {
                switch error {
                case .damaged, .empty, .foreign, .newer, .keyMissing, .keySize, .otherMember,
                    .otherNewsroom, .lockedElsewhere:
                    throw LastingFailure(description: error.description)
                default: throw error
                }
            }
        }
    }

    /// Prepares a process that runs for a long time.
    static func withLog(level: Logger.Level, _ body: (Logger) async throws -> Void) async throws {
        LoggingSystem.bootstrap { StreamLogHandler(label: $0, stream: LogStream()) }
        var logger = Logger(label: "bylined")
        logger.logLevel = level
        // The keys are in memory, so disable core dumps and inspection by other processes.
        _ = set_dumpable(0)
        CrashReport.install()
        defer { LogStream.flush() }
        try await body(logger)
    }
}

/// A failure that needs a person, so that a service manager must not start the daemon again. A
/// restart could also take over a network home from a machine that has only crashed.
private struct LastingFailure: Error, CustomStringConvertible {
    let description: String
}

extension Logger.Level: @retroactive ExpressibleByArgument {}
