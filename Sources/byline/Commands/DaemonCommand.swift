internal import ArgumentParser
internal import BylineClient

struct DaemonCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "daemon",
        abstract: "Start, stop or restart your daemon, or show its log.",
        discussion: """
            Once you have created or joined a newsroom, systemd starts the daemon at every login. \
            You can also start it with this command, and any command that needs the daemon starts \
            it automatically. Use `restart` to apply a changed setting; see `byline config`. You \
            keep your locks across a restart.

            EXAMPLES
              byline daemon start
              byline daemon logs --follow
            """)

    enum Action: String, CaseIterable, ExpressibleByArgument {
        case start, stop, restart, logs
    }

    @Argument(help: "start, stop, restart or logs.")
    var action: Action

    @Flag(name: .long, help: "Keep printing new log lines.")
    var follow = false

    @OptionGroup var home: HomeOption

    func validate() throws {
        guard follow, action != .logs else { return }
        throw ValidationError("--follow applies only to `byline daemon logs`")
    }

    func run() async throws {
        let home = try home.location()
        guard home.hasUnit else { throw Self.unavailable(home) }
        switch action {
        case .start, .restart:
            guard home.hasNewsroom else {
                throw Failure(.noDaemon, home.noNewsroomMessage)
            }
            try await control(action == .start ? "starting" : "restarting")
            try Output.lines(["Your daemon is running. Run `byline` to see who is here."])
        case .stop:
            try await control("stopping")
            try Output.lines([
                "Your daemon is stopped until your next login, or until a command needs it."
            ])
        case .logs:
            // `--pager-end` loads the last thousand lines and scrolls to the newest.
            let end = follow ? ["--follow"] : ["--pager-end"]
            let command = ["journalctl", "--user", "--unit", UserUnit.name] + end
            throw ExitCode(await ChildProcess.run(command, with: InheritedDescriptors()))
        }
    }

    private func control(_ doing: String) async throws(Failure) {
        let isDone = await Progress.during("\(doing) the daemon") {
            await UserUnit.control(action.rawValue)
        }
        guard !isDone else { return }
        throw Failure(.other, "\(doing) the daemon failed; run `byline daemon logs` for the cause")
    }

    /// Returns the error for a machine without systemd, or a home that the unit does not manage.
    private static func unavailable(_ home: HomeLocation) -> Failure {
        let reason =
            home.named.map { "systemd manages only the daemon of your default home, not of \($0)" }
            ?? "no systemd user instance with \(UserUnit.name) is running"
        return Failure(
            .other,
            """
            \(reason); run `\(home.startCommand)`, and to start it at every login, copy \
            bylined.desktop from Byline's examples to ~/.config/autostart
            """)
    }
}
