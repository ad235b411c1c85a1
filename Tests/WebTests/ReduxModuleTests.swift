import Foundation
import TestSupport
import Testing

/// Runs the JavaScript tests of `byline-redux.js`.
@Suite(.timeLimit(.minutes(5))) struct ReduxModuleTests {
    private static let node = ["/usr/bin/node", "/usr/bin/nodejs"].first {
        FileManager.default.isExecutableFile(atPath: $0)
    }

    @Test(
        "the tests of byline-redux pass, with the real Redux",
        .enabled(
            if: node != nil && FileManager.default.fileExists(atPath: "/usr/share/nodejs/redux"),
            "needs Debian's nodejs and node-redux"))
    func module() async throws {
        let tests = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("redux").path
        // `timeout` also terminates the process of each test file.
        let run = try await Command(["timeout", "240", try #require(Self.node), "--test", tests])
            .result()
        #expect(run.status == 0, "\(run.output)\(run.errors)")
    }
}
