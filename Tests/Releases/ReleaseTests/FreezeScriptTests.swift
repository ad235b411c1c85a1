import Foundation
import TestSupport
import Testing

/// `scripts/release/freeze` refuses bad input before it builds or writes anything.
@Suite struct FreezeScriptTests {
    @Test("a frozen release is never overwritten")
    func existingRelease() throws {
        let parent = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID())")
        let release = parent.appendingPathComponent("1.0.0")
        try FileManager.default.createDirectory(at: release, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: parent) }
        let outcome = try freeze(["1.0.0", parent.path])
        #expect(outcome.status == 1 && outcome.errors.contains("use a new name"), "\(outcome)")
        #expect(try FileManager.default.contentsOfDirectory(atPath: release.path) == [])
    }

    @Test(
        "a usage error is explained",
        arguments: [
            ([], "usage: scripts/release/freeze NAME"), (["1.0/beta"], "is not a release name"),
            (["1.0.0", "no-such-directory"], "is not a directory"),
        ])
    func wrongUsage(arguments: [String], message: String) throws {
        let outcome = try freeze(arguments)
        #expect(outcome.status == 64 && outcome.errors.contains(message), "\(outcome)")
    }

    private func freeze(_ arguments: [String]) throws -> Command.Outcome {
        try Command([Checkout.url("scripts/release/freeze").path] + arguments).outcome()
    }
}
