internal import ArgumentParser
internal import BylineClient

struct StatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show your daemon's state and warnings.",
        discussion: """
            Two daemons with the same state digest have exactly the same replicated state.

            EXAMPLES
              byline status --json
            """)

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let status = try await daemon.home.ask { try await $0.status() }
        if daemon.json { return try Output.json(status) }
        let rows = [
            [Cell("newsroom"), Cell("\(status.name) (\(status.policy))", .strong)],
            [Cell("you"), Cell("\(status.identity.editor) on \(status.identity.device)")],
            [Cell("member"), Cell(status.identity.member, .faint)],
            [Cell("peers"), status.cutOff ? Cell(peers(status), .warning) : Cell(peers(status))],
            [Cell("protected"), protection(status)],
            [Cell("roster"), Cell("\(status.members) in total")],
            [Cell("discovery"), Cell(status.discovery)],
            [Cell("pending"), Cell(Phrases.articles(status.pending, orElse: "nothing"))],
            [Cell("state digest"), Cell(status.stateDigest, .faint)],
            [Cell("Lamport clock"), Cell("\(status.lamport)")],
            [Cell("daemon"), Cell("\(status.version), pid \(status.pid), port \(status.port)")],
            [Cell("board"), Cell(board(status))],
        ]
        let warnings = status.warnings.map {
            [Cell("warning", .warning), Cell($0, .warning)]
        }
        let all = rows + versions(status) + warnings
        try Output.table(nil, all.map { [$0[0].with(.whole), $0[1].with(.wrapped)] })
    }

    private func protection(_ status: Status) -> Cell {
        guard let protection = status.protection else { return Cell("unknown") }
        guard protection.state != .protected else { return Cell("yes", .good) }
        let reason = status.warnings.contains(protection.text) ? "see the warning" : protection.text
        return Cell("no: " + reason, .warning)
    }

    private func peers(_ status: Status) -> String {
        if status.caveat?.isRemoval == true { return "none: this machine is no longer a member" }
        if status.cutOffReason == .listening { return "listening for colleagues" }
        if status.cutOff && status.peers == 0 { return "cut off: no colleague is reachable" }
        if status.connectivity == .alone && status.peers == 0, let contact = status.lastContact {
            return "alone in the office; last contact \(Clock.ago(contact, now: Clock.now()))"
        }
        let others = status.peers == 1 ? "1 other member" : "\(status.peers) other members"
        return (status.cutOff ? "cut off: " : "") + "\(others) here"
    }

    /// Returns a row for each version that other members run.
    private func versions(_ status: Status) -> [[Cell]] {
        let groups = Dictionary(grouping: status.peerVersions ?? []) {
            Phrases.version($0.version, isTooOld: $0.tooOld)
        }
        return groups.sorted { $0.key < $1.key }.map { version, peers in
            let names = peers.map { "\($0.editor) on \($0.device)" }.sorted()
            return [Cell("peer version"), Cell("\(version): \(names.joined(separator: ", "))")]
        }
    }

    /// Returns the board's URL, or the reason that it is unavailable unless a warning gives it.
    private func board(_ status: Status) -> String {
        let why = status.board.message.flatMap { status.warnings.contains($0) ? nil : $0 }
        return status.board.url ?? why ?? "none"
    }
}
