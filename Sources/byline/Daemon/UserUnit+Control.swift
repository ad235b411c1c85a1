internal import BylineClient

extension UserUnit {
    /// Has systemctl(1) do something with the unit, which tells on standard error what goes wrong.
    ///
    /// - Returns: whether it was done. A start is, once the daemon answers.
    static func control(_ verb: String, _ unit: String = name) async -> Bool {
        let command = ["systemctl", "--user", verb, unit]
        return await Helper.run(command, showsErrors: true) == 0
    }

    /// Starts the daemon of `home` for a command that is about to ask it, unless it runs.
    static func startIfNeeded(at home: HomeLocation) async {
        guard home.hasUnit, home.holdsNewsroom, !BriefQuestion.isAnswered(at: home)
        else { return }
        // If that fails, so does the command, and says what to do.
        _ = await Progress.during("starting the daemon") { await control("start") }
    }
}
