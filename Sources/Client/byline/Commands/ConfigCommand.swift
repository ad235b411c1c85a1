internal import ArgumentParser
internal import BylineClient

struct ConfigCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "config",
        abstract: "List your daemon's settings and their sources.",
        discussion: """
            Every option of `bylined` that this command lists can be set in three places. The \
            command line overrides the environment (BYLINE_PORT for --port), which overrides the \
            file ~/.config/byline/config.toml. A data directory selected with --home or \
            $BYLINE_HOME has its own config.toml. The options --home and --record are not settings \
            and cannot be set in the file.

            This command shows the settings of the running daemon. If no daemon is running, it \
            shows the settings for the next start. A daemon that systemd starts does not inherit \
            your shell's environment, so configure it in the file. Run `byline daemon restart` to \
            apply a change. `byline peers` changes the setting `peer` without a restart.

            The file is TOML, with lines such as `port = 7950`, `log-level = "debug"`, `no-notify \
            = true` and `interface = ["eth0", "wlan0"]`. Comments begin with #.

            EXAMPLES
              byline config
              byline config --json
            """)

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let home = try daemon.home.location()
        let running: DaemonSettings
        do {
            running = try await DaemonClient(socketPath: home.socket).settings()
        } catch {
            return try await showNextStart(at: home, because: error)
        }
        try show(
            running.settings,
            "The running daemon uses these settings. Its settings file is \(running.file).")
        if let problem = running.problem {
            throw Failure(.other, "the daemon would fail to restart: \(problem)")
        }
        if running.changed.contains(Setting.peer) { PeerText.warnOfDifferentFile(at: home) }
        let changed = running.changed.filter { $0 != Setting.peer }
        guard !changed.isEmpty else { return }
        Output.error(
            """
            byline: warning: \(changed.joined(separator: ", ")) changed in the settings file \
            after the daemon started; \(home.restartAdvice) to apply the change
            """)
    }

    private func showNextStart(at home: HomeLocation, because error: ClientError) async throws {
        let settings: [Setting] = try await DaemonProgram.settings(of: home)
        let cause =
            if case .noDaemon = error { "No daemon is running" } else {
                "The daemon does not report its settings"
            }
        try show(
            settings,
            """
            \(cause). The next start will use these settings. The settings file is \
            \(home.settings).
            """)
    }

    private func show(_ settings: [Setting], _ footer: String) throws {
        if daemon.json { return try Output.json(settings) }
        let rows = settings.map { setting in
            [
                Cell(setting.name, .strong), Cell(setting.value),
                Cell(setting.origin, setting.origin == "default" ? .faint : .good),
            ]
        }
        try Output.table(["SETTING", "VALUE", "FROM"], rows)
        try Output.lines(["", footer])
    }
}

extension DaemonProgram {
    /// Runs `bylined settings` for a home.
    static func settings<Answer: Decodable>(
        of home: HomeLocation, _ options: [String] = []
    ) async throws -> Answer {
        try await ask(["settings"] + (home.named.map { ["--home", $0] } ?? []) + options)
    }
}

extension HomeLocation {
    /// How to restart this home's daemon, as part of a sentence.
    var restartAdvice: String {
        if isAlwaysOn { return "run `sudo byline daemon restart\(option)`" }
        return hasUnit ? "run `byline daemon restart`" : "restart bylined"
    }
}
