import Foundation
import TestSupport
import Testing

/// The command line of the `simulate` that is built beside the tests.
@Suite struct SimulateCommandTests {
    @Test func `an unknown planted bug is reported on standard error`() async throws {
        let tests = try FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")
        let simulate = URL(fileURLWithPath: tests).deletingLastPathComponent()
            .appendingPathComponent("simulate")
        let outcome = try await TestSupport.Command([simulate.path, "--planted", "nonsense"])
            .result()
        #expect(outcome.status == 1 && outcome.output.isEmpty)
        #expect(outcome.errors.hasPrefix("simulate: unknown planted bug nonsense;"))
    }
}
