internal import ArgumentParser
internal import BylineClient

struct DaemonCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "daemon",
        abstract: "Control your daemon, or install an always-on member.",
        discussion: """
            Once you have created or joined a newsroom, systemd starts the daemon at every login. \
            You can also start it with this command, and any command that needs the daemon starts \
            it automatically. Use `restart` to apply a changed setting; see `byline config`. You \
            keep your locks across a restart. `status` shows the state of the daemon and of its \
            systemd unit without starting either, and exits with 5 unless the daemon answers.

            `install`, run as root on a spare machine, sets up an always-on member: a daemon \
            without an editor that keeps revisions and history while all other machines are off. \
            It prompts for an invite code or reads it from standard input, joins as the system \
            user _byline, and starts a system service. From then on, root's `byline` commands on \
            that machine apply to this member, whose data directory is /var/lib/byline. \
            `uninstall` stops the service permanently.

            EXAMPLES
              byline daemon status
              byline daemon start
              byline daemon logs --follow
              sudo byline daemon install
              sudo byline daemon install --peer 10.0.0.5:7947 < code.txt
              sudo byline daemon uninstall --purge
            """)

    enum Action: String, CaseIterable, ExpressibleByArgument {
        case status, start, stop, restart, logs, install, uninstall
    }

    @Argument(help: "status, start, stop, restart, logs, install or uninstall.")
    var action: Action

    @Flag(name: .long, help: "With logs: keep printing new log lines.")
    var follow = false

    @Flag(name: .long, help: "With status: print JSON for programs.")
    var json = false

    @OptionGroup var alwaysOn: AlwaysOnOptions

    @Flag(name: .long, help: "With uninstall: also delete the member's key, history and user.")
    var purge = false

    @OptionGroup var consent: ConsentOption
    @OptionGroup var home: HomeOption

    func validate() throws {
        let options: [(given: [String], action: Action)] = [
            (follow ? ["--follow"] : [], .logs), (json ? ["--json"] : [], .status),
            (alwaysOn.given, .install),
            ((purge ? ["--purge"] : []) + (consent.yes ? ["--yes"] : []), .uninstall),
        ]
        for (given, meant) in options where meant != action {
            guard let option = given.first else { continue }
            throw ValidationError("\(option) applies only to `byline daemon \(meant.rawValue)`")
        }
    }

    func run() async throws {
        switch action {
        case .status: try await DaemonState(of: home.location()).print(json: json)
        case .install:
            try await AlwaysOnInstaller(home: alwaysOnHome(), options: alwaysOn).run()
        case .uninstall:
            try await AlwaysOnUninstaller(home: alwaysOnHome(), purge: purge ? consent : nil).run()
        case .logs: try await showLog(of: managedHome())
        case .start, .restart:
            let home = try managedHome()
            guard home.hasNewsroom else { throw Failure(.noDaemon, home.noNewsroomMessage) }
            try await control(action == .start ? "starting" : "restarting", home)
            // The always-on member's unit starts its own watcher.
            if action == .start, !home.isAlwaysOn { await Startup(home: home).startWatcher() }
            try Output.lines([
                home.isAlwaysOn
                    ? "The always-on member is running."
                    : "Your daemon is running. Run `byline` to see who is here."
            ])
        case .stop: try await stop()
        }
    }

    private func stop() async throws {
        let home = try home.selection()
        let client = DaemonClient(socketPath: home.socket)
        let isManaged = home.isAlwaysOn || home.hasUnit
        let pid = try? await client.status().pid
        if isManaged { try await control("stopping", managedHome()) }
        if let pid, (try? await client.status().pid) == pid {
            throw Failure(
                .other,
                "this daemon was started by hand, so systemd cannot stop it; press Ctrl-C in its "
                    + "terminal, or run `kill \(pid)`")
        }
        guard isManaged else {
            throw Failure(
                .other, "no daemon of \(home.state) answers, and systemd manages none to stop")
        }
        try Output.lines([
            home.isAlwaysOn
                ? "The always-on member is stopped until the next boot."
                : "Your daemon is stopped until your next login, or until a command needs it."
        ])
    }

    /// Returns the always-on member's home, which cannot be chosen.
    private func alwaysOnHome() throws -> HomeLocation {
        let fixed = try HomeLocation(home: ServiceAccount.home)
        guard try home.home == nil || home.selection() == fixed else {
            throw Failure(
                .usage,
                "the always-on member's data directory is always \(fixed.state); leave out --home")
        }
        return fixed
    }

    /// Returns the selected home, if a unit that this process may control manages it.
    private func managedHome() throws -> HomeLocation {
        let home = try home.selection()
        guard home.isAlwaysOn else {
            guard home.hasUnit else { throw Self.unavailable(home) }
            return home
        }
        try SystemUnit.requireControl(for: action.rawValue)
        return home
    }

    private func showLog(of home: HomeLocation) async throws {
        let unit =
            home.isAlwaysOn ? ["--unit", SystemUnit.name] : ["--user", "--unit", UserUnit.name]
        // `--pager-end` loads the last thousand lines and scrolls to the newest.
        let command = ["journalctl"] + unit + [follow ? "--follow" : "--pager-end"]
        throw ExitCode(await ChildProcess.run(command, with: InheritedDescriptors()))
    }

    private func control(_ doing: String, _ home: HomeLocation) async throws(Failure) {
        let isDone = await Progress.during("\(doing) the daemon") {
            home.isAlwaysOn
                ? await SystemUnit.control(action.rawValue)
                : await UserUnit.control(action.rawValue)
        }
        guard !isDone else { return }
        throw Failure(
            .other,
            "\(doing) the daemon failed; run `byline daemon logs\(home.option)` for the cause")
    }

    /// Returns the error for a machine without systemd, or a home that the unit does not manage.
    private static func unavailable(_ home: HomeLocation) -> Failure {
        let reason =
            home.named.map {
                "systemd manages only the daemon of your default data directory, not of \($0)"
            }
            ?? "no systemd user instance with \(UserUnit.name) is running"
        return Failure(
            .other,
            """
            \(reason); run `\(home.startCommand)`, and to start it at every login, copy \
            bylined.desktop from Byline's examples to ~/.config/autostart
            """)
    }
}
