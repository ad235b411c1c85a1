internal import BylineClient
internal import FoundationEssentials

/// What `byline daemon status` reports.
struct DaemonState: Encodable {
    enum Process: String, Encodable { case running, stopped, unresponsive }

    struct Unit: Encodable {
        let name: String
        /// `active`, `failed` or `inactive`. A failed unit may be one that systemd is restarting.
        let state: String
        /// Whether systemd starts it without being asked.
        let enabled: Bool

        /// Reads the output of `systemctl show`.
        ///
        /// The installer links the unit into a target for all users. `systemctl is-enabled` calls
        /// that "disabled", although the unit starts at every login.
        init(name: String, properties: String) {
            func value(_ key: String) -> String {
                let line = properties.split(separator: "\n").first { $0.hasPrefix(key + "=") }
                return String(line?.dropFirst(key.count + 1) ?? "")
            }
            self.name = name
            let activity = value("ActiveState")
            let awaitsRestart = value("SubState").hasPrefix("auto-restart")
            let isRestarting = activity == "activating" && value("NRestarts") != "0"
            if awaitsRestart || isRestarting {
                state = "failed"
            } else {
                state = ["active", "failed"].contains(activity) ? activity : "inactive"
            }
            let isWanted = value("UnitFileState") == "enabled" || !value("WantedBy").isEmpty
            enabled = isWanted && value("LoadState") == "loaded"
        }

        var summary: String {
            let occasion = name == UserUnit.name ? "at login" : "with the machine"
            return "\(name): \(state), \(enabled ? "starts" : "does not start") \(occasion)"
        }
    }

    let home: String
    let daemon: Process
    /// Nil if systemd does not manage this data directory.
    let unit: Unit?
    let version: String?
    let pid: Int32?
    let connectivity: Connectivity?
    private let advice: String?

    init(of location: HomeLocation) async {
        let client = DaemonClient(socketPath: location.socket)
        var status: Status?
        var refusal: String?
        do {
            status = try await client.status()
        } catch {
            if case .api = error { refusal = error.description }
        }
        home = location.state
        unit = await Self.unit(of: location)
        version = status?.version
        pid = status?.pid
        connectivity = status?.connectivity
        if status != nil {
            daemon = .running
            advice = nil
        } else if let refusal {
            daemon = .unresponsive
            advice = refusal
        } else if await client.isListening() {
            daemon = .unresponsive
            advice = "the daemon does not answer; run `byline doctor\(location.option)`"
        } else {
            daemon = .stopped
            advice =
                location.hasNewsroom
                ? "start the daemon with `\(location.startCommand)`" : location.noNewsroomMessage
        }
    }

    private static func unit(of home: HomeLocation) async -> Unit? {
        guard home.isAlwaysOn || home.hasUnit else { return nil }
        let name = home.isAlwaysOn ? SystemUnit.name : UserUnit.name
        let command = [
            "systemctl", home.isAlwaysOn ? "--system" : "--user", "show",
            "--property=ActiveState,SubState,NRestarts,LoadState,UnitFileState,WantedBy", name,
        ]
        return Unit(name: name, properties: await DaemonProgram.output(of: command))
    }

    /// - Throws: ``Failure`` with status 5 unless the daemon answers.
    func print(json: Bool) throws {
        if json { try Output.json(self) } else { try Output.table(nil, rows) }
        if daemon != .running { throw Failure(.noDaemon, advice) }
    }

    private var rows: [[Cell]] {
        let details = [version, pid.map { "pid \($0)" }].compactMap(\.self)
        let process = ([daemon.rawValue] + details).joined(separator: ", ")

        return [
            [Cell("daemon"), Cell(process, daemon == .running ? .good : .warning)],
            [
                Cell("unit"),
                Cell(unit?.summary ?? "none: systemd does not manage this data directory"),
            ],
            [Cell("home"), Cell(home)],
        ]
    }
}
