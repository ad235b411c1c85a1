import Foundation
import TestSupport
import Testing

/// The output of `byline doctor --json`.
struct Diagnosis: Decodable {
    struct Check: Decodable {
        let name: String
        let result: String
        let detail: String
    }

    struct Finding: Decodable {
        let code: String
        let severity: String
        let machines: [String]
        let cause: String
        let fix: String
        let commands: [String]
        let lossPercent: Int?
    }

    let healthy: Bool
    let checks: [Check]
    let findings: [Finding]

    /// The codes of all findings, with those of notes in parentheses. It leaves out the note
    /// about a single admin, which the founder of every lab newsroom gets.
    var codes: [String] {
        findings.filter { $0.code != "one-admin" }.map {
            $0.severity == "note" ? "(\($0.code))" : $0.code
        }
    }

    subscript(check name: String) -> String {
        checks.first { $0.name == name }.map { "\($0.result): \($0.detail)" } ?? ""
    }
}

extension Host {
    /// Runs the doctor once, as the user of the host's daemon, and checks its exit status.
    func doctor() throws -> Diagnosis {
        let outcome = try run(["env"] + environment + ["byline", "doctor", "--json"])
        let diagnosis: Diagnosis = try outcome.decoded()
        #expect(diagnosis.healthy == !diagnosis.findings.contains { $0.severity == "problem" })
        #expect(outcome.status == (diagnosis.healthy ? 0 : 7), "\(outcome)")
        return diagnosis
    }

    /// Runs the doctor once, and expects exactly these findings.
    @discardableResult
    func expectFindings(_ codes: String..., at location: SourceLocation = #_sourceLocation) throws
        -> Diagnosis
    {
        let diagnosis = try doctor()
        #expect(
            diagnosis.codes == codes, "\(self): \(diagnosis.findings)", sourceLocation: location)
        return diagnosis
    }

    /// Waits until the doctor reports exactly these findings, and so none of the wrong ones. The
    /// daemons need some seconds to notice a fault.
    @discardableResult
    func awaitFindings(
        _ codes: String..., within limit: Duration = .seconds(40), line: Int = #line,
        file: String = #fileID
    ) async throws -> Diagnosis {
        try await eventually("\(self) finds \(codes)", within: limit, line: line, file: file) {
            () -> Diagnosis? in
            let diagnosis = try doctor()
            guard diagnosis.codes == codes else {
                print("\(file):\(line): not yet \(codes), but \(diagnosis.codes)")
                throw NotAsExpected(description: "\(diagnosis.findings)")
            }
            return diagnosis
        }
    }

    /// Waits until the doctor reports only this finding, and returns it.
    @discardableResult
    func awaitFinding(
        _ code: String, line: Int = #line, file: String = #fileID
    ) async throws -> Diagnosis.Finding {
        try await awaitFindings(code, line: line, file: file).findings[0]
    }

    /// Runs shell commands as root, and requires success.
    func sh(_ commands: String...) throws { try sh(commands) }

    /// Runs shell commands that may begin with `sudo`, and requires success.
    func sh(_ commands: [String]) throws {
        let script = (["sudo() { \"$@\"; }"] + commands).joined(separator: "\n")
        let outcome = try run("sh", "-ec", script)
        guard outcome.status == 0 else {
            throw NotAsExpected(description: "\(commands) on \(self): \(outcome)")
        }
    }

    /// Replaces the host's firewall with one chain.
    func filter(_ rules: String, hook: String = "input", table: String = "filter") throws {
        let chain = "chain \(hook) { type filter hook \(hook) priority 0; \(rules); }"
        try sh("nft 'flush ruleset; table inet \(table) { \(chain); }'")
    }

    /// Installs a typical desktop firewall, which admits only replies.
    func closeFirewall(table: String = "filter") throws {
        try filter("policy drop; iif lo accept; ct state established,related accept", table: table)
    }

    /// Makes the kernel forget which neighbours answered before a fault, as it soon would.
    func forgetNeighbours() throws { try sh("ip neighbour flush all") }
}
