import BylineClient
import Foundation
import TestSupport
import Testing

extension TestDaemon {
    /// Runs the real `byline`, while no time passes, and returns its standard output.
    ///
    /// - Parameters:
    ///   - arguments: as typed in a shell.
    ///   - texts: expected in the standard output, or after a failure in the standard error.
    @discardableResult
    func byline(
        _ arguments: String, exits status: Int32 = 0, saying texts: String...,
        sourceLocation: SourceLocation = #_sourceLocation
    ) async throws -> String {
        let program = Programs.directory.appendingPathComponent("byline").path
        // The timeout only ends a command that waits for simulated time, and so would hang.
        let command = Command(
            ["timeout", "120", "bash", "--norc", "-c", "exec \"$0\" " + arguments, program],
            environment: [
                "BYLINE_HOME": home.state, "HOME": world.directory, "PATH": "/usr/bin:/bin",
            ])
        let outcome = try await request { _ in try await command.result() }
        let said = status == 0 ? outcome.output : outcome.errors
        let isExpected = outcome.status == status && texts.allSatisfy { said.contains($0) }
        #expect(isExpected, "\(outcome)", sourceLocation: sourceLocation)
        return outcome.output
    }

    /// Runs `byline` with `--json`, and decodes its output.
    func json<Answer: Decodable>(
        _ arguments: String, exits status: Int32 = 0, as type: Answer.Type = LockAnswer.self,
        sourceLocation: SourceLocation = #_sourceLocation
    ) async throws -> Answer {
        let output = try await byline(
            arguments + " --json", exits: status, sourceLocation: sourceLocation)
        return try APICoding.decode(type, from: Data(output.utf8))
    }
}
