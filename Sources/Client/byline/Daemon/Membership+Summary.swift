internal import BylineClient
internal import FoundationEssentials

extension Membership {
    /// Prints the new membership and the next steps. `next` must end with a command, because the
    /// `--home` option is appended to it.
    func printSummary(
        _ beginning: String, _ notes: [String] = [], next: String, isRunning: Bool,
        as options: DaemonOptions,
        orElse remedy: String
    ) throws {
        if let former { Output.error("byline: the old newsroom is now in \(former)") }
        if let warning { Output.error("byline: warning: \(warning)") }
        if options.json { return try Output.json(self, orElse: remedy) }
        let location = try options.home.location()
        try Output.lines(
            [
                beginning, "You are \(editor) on \(device).",
                "Your key and the newsroom's state are in \(home).", "",
            ] + notes + [
                isRunning
                    ? "The daemon runs again;"
                    : "Next, start the daemon:    \(location.startCommand)", next + location.option,
            ], orElse: remedy)
    }
}

extension HomeLocation {
    /// Whether this home contains a newsroom, which a daemon needs to start.
    var hasNewsroom: Bool { FileManager.default.fileExists(atPath: state + "/byline.sqlite") }

    /// The error message for a home without a newsroom, with instructions to create or join one.
    var noNewsroomMessage: String {
        """
        \(state) has no newsroom yet; create one with `byline init` or join one with `byline \
        join`
        """
    }
}
