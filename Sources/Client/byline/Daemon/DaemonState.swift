internal import BylineClient
internal import EditorActions

/// What `byline daemon status` reports.
struct DaemonState: Encodable {
    enum Process: String, Encodable { case running, stopped, unresponsive }

    struct Unit: Encodable {
        let name: String
        /// `active`, `failed` or `inactive`.
        let state: String
        let enabled: Bool
    }

    let home: String
    let daemon: Process
    /// Nil if systemd does not manage this home.
    let unit: Unit?
    let version: String?
    let pid: Int32?
    let connectivity: Connectivity?
    private let advice: String?

    init(of location: HomeLocation) async {
        let client = DaemonClient(socketPath: location.socket)
        let status = try? await client.status()
        home = location.state
        unit = await Self.unit(of: location)
        version = status?.version
        pid = status?.pid
        connectivity = status?.connectivity
        if status != nil {
            daemon = .running
            advice = nil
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
        func holds(_ question: String) async -> Bool {
            let manager = home.isAlwaysOn ? "--system" : "--user"
            return await HelperProgram.run(["systemctl", manager, "--quiet", question, name]) == 0
        }
        var state = await holds("is-active") ? "active" : "inactive"
        if await holds("is-failed") { state = "failed" }
        return Unit(name: name, state: state, enabled: await holds("is-enabled"))
    }

    /// - Throws: ``Failure`` with status 5 unless the daemon answers.
    func print(json: Bool) throws {
        if json { try Output.json(self) } else { try Output.table(nil, rows) }
        if daemon != .running { throw Failure(.noDaemon, advice) }
    }

    private var rows: [[Cell]] {
        let details = [version, pid.map { "pid \($0)" }].compactMap(\.self)
        let process = ([daemon.rawValue] + details).joined(separator: ", ")
        let managed = unit.map { "\($0.name): \($0.state), \($0.enabled ? "enabled" : "disabled")" }
        return [
            [Cell("daemon"), Cell(process, daemon == .running ? .good : .warning)],
            [Cell("unit"), Cell(managed ?? "none: systemd does not manage this home")],
            [Cell("home"), Cell(home, fit: .end)],
        ]
    }
}
