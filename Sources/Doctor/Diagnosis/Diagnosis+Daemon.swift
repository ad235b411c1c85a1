internal import BylineClient

/// The daemon, its home and its warnings.
extension Diagnosis {
    /// Parts of the daemon's warnings, and the findings that say the same more precisely.
    private static let covered: [(text: String, code: Code)] = [
        ("cannot write to its disk", .diskFull), ("history cannot be written", .diskFull),
        ("using the same key", .copiedKey), ("using the key of", .copiedKey),
        ("`timedatectl`", .clockSkew), ("too old for this one", .mixedVersions),
        ("configured to use it", .wrongInterface), ("configured to use it", .noNetwork),
        ("daemon listens on TCP port", .portOutsideProfile),
        ("daemon listens on TCP port", .firewallHere),
    ]
    /// Parts of the warnings that are symptoms of other findings, or have their own.
    private static let symptoms = [cutOffText, "cannot sync", watcherText]
    /// Parts of the warnings about things that do not keep locks from working.
    private static let harmless = [
        "your claim of", "one of your devices", "not a voter yet", "network interfaces; not used",
        "no admin's machine has been", "could not join",
    ]
    static let cutOffText = "locks are shown as last known"
    static let watcherText = "the folder watcher is not running"

    /// Whether this machine was removed from the newsroom, so that nobody answers it.
    var isExcluded: Bool { seen.warnings.contains { $0.contains("To rejoin, ") } }

    var daemon: [Finding] {
        let settings = seen.settings.problem.map { [Finding(.badSettings, quoting: $0)] } ?? []
        switch (seen.membership, seen.daemon) {
        case (.unusable(let message), _):
            return settings + [Finding(.homeUnusable, quoting: message)]
        case (.notJoined, _): return settings + [notJoined]
        case (_, .running): return settings
        case (_, .failed(let message)): return settings + [Finding(.noDaemon, quoting: message)]
        case (_, .hung(let pid)): return settings + [hung(pid)]
        case (_, .absent):
            let finding = Finding(
                .noDaemon,
                cause: "No daemon runs on this machine for \(seen.home.state), so you neither see "
                    + "your colleagues' locks nor hold any.",
                fix: settings.isEmpty && disk.isEmpty
                    ? "Start it:" : "Correct the other problem on this machine, then start it:",
                commands: [seen.isAlwaysOn ? "sudo byline daemon start" : seen.home.startCommand])
            return settings + [finding]
        }
    }

    var restart: [String] { restart(after: seen.view.map { "kill \($0.status.pid)" }) }

    /// Returns the commands that restart the daemon. Without systemd, `stop` ends it.
    private func restart(after stop: String?) -> [String] {
        if seen.isAlwaysOn { return ["sudo byline daemon restart"] }
        if seen.home.hasUnit { return ["byline daemon restart"] }
        return [stop, seen.home.startCommand].compactMap(\.self)
    }

    /// Returns the daemon's warnings that no other finding explains.
    func warnings(besides findings: [Finding]) -> [Finding] {
        let folderWarnings = seen.view?.folders.flatMap(\.warnings) ?? []
        return seen.warnings.filter { warning in
            !folderWarnings.contains(warning) && !Self.symptoms.contains { warning.contains($0) }
                && !Self.covered.contains { warning.contains($0.text) && findings.has($0.code) }
        }.map { warning in
            let isHarmless =
                warning == seen.view?.status.board.message
                || Self.harmless.contains { warning.contains($0) }
            return Finding(.daemonWarning, isHarmless ? .note : .problem, quoting: warning)
        }
    }

    private var notJoined: Finding {
        let found =
            seen.machines.isEmpty
            ? " No Byline daemon announces itself on this network. If a colleague's daemon is "
                + "running, the network blocks multicast and mDNS, or it is on another network: "
                + "add `--peer HOST:7947` with that colleague's address." : ""
        return Finding(
            .notJoined, .note, cause: "This machine is not in a newsroom yet." + found,
            fix: "Join one with a colleague's invite code, or create one with `byline init`:",
            commands: ["byline join --name YOUR-NAME\(seen.home.option)"])
    }

    private func hung(_ pid: Int32?) -> Finding {
        Finding(
            .daemonHung,
            cause: "The daemon on this machine\(pid.map { " (process \($0))" } ?? "") does not "
                + "answer. It is stuck, or was suspended with Ctrl-Z.",
            fix: "End it and start it again. It keeps your locks on disk:",
            commands: restart(after: pid.map { "kill -KILL \($0)" }))
    }
}
