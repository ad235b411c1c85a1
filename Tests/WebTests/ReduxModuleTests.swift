import Foundation
import TestSupport
import Testing
import Web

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

    @Test(.enabled(if: node != nil, "needs Debian's nodejs"))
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
        let run = try await Command([try #require(Self.node), folder.path + "/app.js"]).result()
        #expect(run.output == "Manager Socket connect default io true\n", "\(run.errors)")
    }
}
