internal import ArgumentParser
internal import BylineClient
internal import FolderIdentity
internal import Glibc

/// The `--home` option, which selects the daemon.
struct HomeOption: ParsableArguments {
    @Option(
        name: .long,
        help: ArgumentHelp(
            "The data directory, which has the daemon's state and socket. "
                + "Default: $BYLINE_HOME, otherwise your own state directory.",
            valueName: "dir"))
    var home: String?

    /// Returns the selected home. For the always-on member's home, root becomes the home's owner.
    func location() throws(Obstacle) -> HomeLocation { try Self.location(of: home) }

    /// Like ``location()``, for a value of the option that the argument parser has not read.
    static func location(of home: String?) throws(Obstacle) -> HomeLocation {
        let location = try selection(of: home)
        if geteuid() == 0 { try ServiceAccount(owning: location)?.become() }
        OwnRead.announceAll(to: location)
        return location
    }

    /// Returns the selected home, and keeps this process's privileges.
    func selection() throws(Obstacle) -> HomeLocation { try Self.selection(of: home) }

    private static func selection(of home: String?) throws(Obstacle) -> HomeLocation {
        try HomeLocation(home: home).orAlwaysOn()
    }

    /// Returns the home for a new member. Under sudo, the default home is root's, and so the
    /// editor would spend her invitation on an account that she does not use.
    func locationOfNewMember() throws(Obstacle) -> HomeLocation {
        let caller = getenv("SUDO_UID").flatMap { uid_t(String(cString: $0)) } ?? 0
        if geteuid() == 0, caller != 0, try HomeLocation(home: home).named == nil {
            throw Obstacle(
                "with sudo, root would become the member instead of you; run this command without "
                    + "sudo, or for an always-on member, run `sudo byline daemon install`")
        }
        return try location()
    }

    /// Runs `question` against the daemon, starting it through systemd if necessary. Converts
    /// client errors to a message and an exit status.
    func ask<Answer: Sendable>(
        _ question: (DaemonClient) async throws -> Answer
    ) async throws -> Answer {
        let home = try location()
        await UserUnit.startIfNeeded(at: home)
        let client = DaemonClient(socketPath: home.socket)
        client.onOtherVersion { version in
            Output.error(
                """
                byline: warning: this is byline \(Version.current), but the daemon is \
                \(version); install the same version of both, and run `byline daemon restart`
                """)
        }
        do {
            return try await question(client)
        } catch let error as ClientError {
            throw Self.failure(error, home)
        }
    }

    private static func failure(_ error: ClientError, _ home: HomeLocation) -> Failure {
        switch error {
        case .noDaemon where home.isAlwaysOn, .disconnected where home.isAlwaysOn:
            return Failure(
                .noDaemon,
                """
                the always-on member does not answer; start it with `sudo byline daemon \
                restart\(home.option)`
                """)
        case .noDaemon:
            let first = home.hasNewsroom ? "" : "\(home.joinAdvice), and then "
            return Failure(
                .noDaemon,
                "\(first)start the daemon with `\(home.startCommand)`; no daemon answers at "
                    + home.socket)
        case .disconnected:
            // The daemon exited, or was suspended with Ctrl-Z, during the request.
            return Failure(
                .noDaemon,
                """
                the daemon stopped responding; if it has ended, start it with \
                `\(home.startCommand)`, and otherwise run `byline doctor\(home.option)`
                """)
        case .api(let status, let body):
            return Failure(status == 400 ? .usage : .other, body.message, code: body.error.rawValue)
        case .notPermitted, .foreign, .badAnswer, .tooSlow:
            return Failure(.other, error.description)
        }
    }
}

/// The options that select the daemon and the output format.
struct DaemonOptions: ParsableArguments {
    @OptionGroup var home: HomeOption

    @Flag(name: .long, help: "Print JSON for programs.")
    var json = false

    /// Sends a request about an article and prints the result.
    func perform<Request: ArticleRequest>(
        _ operation: APIOperation<Request, LockAnswer>, _ article: String, _ request: Request
    ) async throws {
        try await home.ask { try await $0.perform(operation, article, request) }.print(
            about: article, json: json)
    }
}
