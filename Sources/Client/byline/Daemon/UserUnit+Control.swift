internal import BylineClient
internal import HelperPrograms

extension UserUnit {
    /// Runs a systemctl(1) command on the unit. systemctl prints its own errors to standard error.
    ///
    /// - Returns: whether it succeeded. A start succeeds once the daemon responds.
    static func control(_ verb: String, _ unit: String = name) async -> Bool {
        let command = ["systemctl", "--user", verb, unit]
        return await HelperProgram.run(command, showsErrors: true) == 0
    }

    /// Starts the daemon of `home` before a command uses it, unless it is already running.
    static func startIfNeeded(at home: HomeLocation) async {
        guard home.hasUnit, home.hasNewsroom,
            await !DaemonClient(socketPath: home.socket).isListening()
        else { return }
        // If the start fails, the command's request fails too and prints the next step.
        _ = await Progress.during("starting the daemon") { await control("start") }
    }
}
