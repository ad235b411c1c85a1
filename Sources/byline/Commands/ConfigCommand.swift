internal import ArgumentParser
internal import BylineClient

struct ConfigCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "config",
        abstract: "See your daemon's settings, and where each comes from.",
        discussion: """
            Every option of `bylined` is a setting. Its command line overrides its environment \
            (BYLINE_PORT for --port), which overrides the file ~/.config/byline/config.toml. A \
            home named with --home has its own config.toml.

            This command shows the settings of the running daemon, or else those that it would \
            start with. A daemon that systemd starts does not get your shell's environment. \
            `byline daemon restart` applies a changed file.

            The file is TOML: `port = 7950`, `log-level = "debug"`, `no-notify = true` or \
            `interface = ["eth0", "wlan0"]`. A comment begins with #.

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
        try show(running.settings, "The running daemon uses these. Its file is \(running.file).")
        if let problem = running.problem {
            throw Failure(.other, "the daemon would not start again: \(problem)")
        }
        guard !running.changed.isEmpty else { return }
        let remedy = home.hasUnit ? "run `byline daemon restart`" : "restart bylined"
        Output.error(
            "byline: warning: the file has changed \(running.changed.joined(separator: ", ")) "
                + "since the daemon started; \(remedy) to apply it")
    }

    private func showNextStart(at home: HomeLocation, because error: ClientError) async throws {
        let settings: [Setting] = try await DaemonProgram.ask(
            ["settings"] + (home.named.map { ["--home", $0] } ?? []))
        let cause =
            if case .noDaemon = error { "No daemon is running" } else {
                "The daemon does not report its settings"
            }
        try show(settings, "\(cause). It would start with these. Its file is \(home.settings).")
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
