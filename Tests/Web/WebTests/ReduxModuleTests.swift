import Foundation
import TestSupport
import Testing
import Web

/// Runs the JavaScript tests of `byline-redux.js`.
@Suite struct ReduxModuleTests {
    @Test(
        "the tests of byline-redux pass, with the real Redux",
        .enabled(if: NodeJS.runsTests(needing: ["redux"]), "needs Node 18 or later and node-redux"))
    func module() async throws {
        let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("redux").path
        let tests = try FileManager.default.contentsOfDirectory(atPath: folder)
            .filter { $0.hasSuffix(".test.mjs") }.map { "\(folder)/\($0)" }
        try #require(!tests.isEmpty)
        // The runner limits each test. A limit for all of them would fail on a busy machine.
        let runner = "\(folder)/../../../../scripts/test.d/node-tests"
        let run = try await Command([runner] + tests).result()
        #expect(run.status == 0, "\(run.output)\(run.errors)")
    }

    @Test(.timeLimit(.minutes(5)), .enabled(if: NodeJS.runsTests(), "needs Node 18 or later"))
    func `the two served files are all that a socket needs`() async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: false)
        defer { try? FileManager.default.removeItem(at: folder) }
        var files = WebFiles.all.filter { $0.key.hasPrefix("byline-") }
        files["package.json"] = #"{"type": "module"}"#
        files["app.js"] = """
            import * as socket from "./byline-socket.js";
            console.log(Object.keys(socket).join(" "), socket.io().emit("typed").active);
            """
        for (name, text) in files { try Data(text.utf8).write(to: folder.appending(path: name)) }
        let run = try await Command(["node", folder.path + "/app.js"]).result()
        #expect(run.output == "Manager Socket connect default io true\n", "\(run.errors)")
    }
}
