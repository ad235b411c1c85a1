/// The result of `byline doctor`, which `bylined doctor` passes to it as JSON.
package struct DoctorReport: Codable, Equatable, Sendable {
    /// The outcome of a check, or the weight of a finding.
    package enum Level: String, Codable, Sendable {
        case ok, skipped, note, problem
    }

    /// One area that was examined.
    package struct Check: Codable, Equatable, Sendable {
        package let name: String
        package let result: Level
        package let detail: String

        package init(name: String, result: Level, detail: String) {
            self.name = name
            self.result = result
            self.detail = detail
        }
    }

    /// A cause and its remedy.
    package struct Finding: Codable, Equatable, Sendable {
        /// The stable code. openapi.yaml lists all codes.
        package let code: String
        package let severity: Level
        /// The other machines concerned, such as "Grace on host-2"; empty for this machine.
        package let machines: [String]
        package let cause: String
        package let fix: String
        /// The shell commands that `fix` refers to.
        package let commands: [String]
        /// The share of multicast that is lost, for the code `multicast-lost`.
        package var lossPercent: Int?
        /// What the finding means for an editor, without a command.
        package var editorText: String?

        package init(
            code: String, severity: Level, machines: [String], cause: String, fix: String,
            commands: [String]
        ) {
            self.code = code
            self.severity = severity
            self.machines = machines
            self.cause = cause
            self.fix = fix
            self.commands = commands
        }
    }

    /// Whether no finding is a problem.
    package let healthy: Bool
    package let checks: [Check]
    /// The problems first, then the notes.
    package let findings: [Finding]

    package init(checks: [Check], findings: [Finding]) {
        healthy = !findings.contains { $0.severity == .problem }
        self.checks = checks
        self.findings = findings
    }
}

extension DoctorReport.Finding {
    /// The finding for a home whose disk does not answer.
    package static func stalledDisk(holding home: String) -> Self {
        var finding = Self(
            code: "disk-stalled", severity: .problem, machines: [],
            cause: "The disk that holds \(home) does not answer. Claims and saves may wait for it.",
            fix:
                "Check the disk, or the file server if the data directory is on one. Do not stop "
                + "the daemon: it recovers when the disk does. To see the kernel's messages:",
            commands: ["sudo dmesg --level=err,warn"])
        finding.editorText = Wording.editor.text(of: .diskStalled, about: nil)
        return finding
    }
}

extension DoctorReport {
    /// The report of a doctor that cannot even read its settings.
    package init(stalledDiskHolding home: String) {
        let finding = Finding.stalledDisk(holding: home)
        self.init(
            checks: [Check(name: "disk", result: .problem, detail: "see \(finding.code)")],
            findings: [finding])
    }
}
