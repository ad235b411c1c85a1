internal import ArgumentParser
internal import BylineClient
internal import SystemAccess

struct DoctorCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "doctor",
        abstract: "Find out why colleagues are not seen, and how to fix it.",
        discussion: """
            Examines the daemon, the firewall, the network, the clocks, the disk and your folders. \
            For each fault it prints a code, the cause, and the command or setting that fixes it.

            One fault can hide others, so run it again after each fix. It tests only this \
            machine's firewall and routes, so also run it on any machine that a finding names, or \
            that this one does not see.

            It takes less than 10 seconds, changes nothing and needs no root. It works before you \
            join and without a daemon, and contacts only the router and the newsroom's members.

            The exit status is 7 if it finds a problem, and 0 if it finds none or only notes.

            EXAMPLES
              byline doctor
              byline doctor --json
            """)

    /// The width to which paragraphs are wrapped if the terminal is wider, or there is none.
    private static let columns = 100

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        if Terminal.isError, !daemon.json {
            Output.error("Examining this machine and its network, for up to 10 s.")
        }
        let report = try await examine()
        if daemon.json { try Output.json(report) } else { try print(report) }
        if !report.healthy { throw Failure(.unhealthy, nil) }
    }

    private func examine() async throws -> DoctorReport {
        let option = daemon.home
        let located = await within(CommandLimits.diskAnswer) {
            await onThread { Result { try option.location() } }
        }
        guard let home = try located?.get() else {
            return DoctorReport(stalledDiskHolding: option.home ?? "the data directory")
        }
        return try await DaemonProgram.readOutput(
            ["doctor"] + (home.named.map { ["--home=\($0)"] } ?? [])
                + (home.isAlwaysOn ? ["--always-on"] : []))
    }

    private func print(_ report: DoctorReport) throws {
        try Output.table(
            nil,
            report.checks.map { [cell($0.result), Cell($0.name), .paragraph($0.detail)] })
        for finding in report.findings {
            try Output.lines([""])
            try Output.table(nil, [[cell(finding.severity), Cell(finding.code, .strong)]])
            // A command stays on one line, so that it can be copied.
            try Output.lines(
                wrapped(finding.cause) + wrapped("Fix: " + finding.fix)
                    + finding.commands.map { "      " + $0 })
        }
        let count = report.findings.count { $0.severity == .problem }
        let summary = count == 0 ? "No problems" : count == 1 ? "1 problem" : "\(count) problems"
        try Output.lines(["", "\(summary) found."])
    }

    private func cell(_ level: DoctorReport.Level) -> Cell {
        switch level {
        case .ok: Cell(level.rawValue, .good)
        case .skipped: Cell(level.rawValue, .faint)
        case .note: Cell(level.rawValue)
        case .problem: Cell(level.rawValue, .warning)
        }
    }

    private func wrapped(_ paragraph: String) -> [String] {
        let indent = "  "
        let width = min(Terminal.size?.columns ?? Self.columns, Self.columns)
        return paragraph.wrapped(toCells: width - indent.count).map { indent + $0 }
    }
}
