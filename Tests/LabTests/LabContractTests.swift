import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Schemathesis tests a running daemon against openapi.yaml.
    @Suite struct Contract {
        private static let schemathesis = ".build/python/bin/schemathesis"

        /// For a token that the daemon has not seen, 503 is the documented response.
        private static let configuration = """
            [[operations]]
            include-path = "/v1/locks/{article}/check"
            checks.not_a_server_error.expected-statuses = ["2xx", "4xx", "503"]
            """

        @Test(
            "the daemon's validation and responses conform to openapi.yaml",
            .enabled(
                if: FileManager.default.fileExists(atPath: schemathesis),
                "needs PyPI's schemathesis, which scripts/test installs"))
        func described() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let token = try BoardLinks.token(on: lab[1])
                // Excluded: streams never end, a page cannot request links, and a recovery code
                // cannot be generated.
                let left = [
                    "/v1/events", "/v1/sessions", "/v1/board/links", "/v1/members/recover",
                ]
                let root = FileManager.default.currentDirectoryPath
                let log = lab[1].directory.appendingPathComponent("schemathesis.log")
                try Self.configuration.write(
                    to: lab[1].directory.appendingPathComponent("schemathesis.toml"),
                    atomically: true, encoding: .utf8)
                let search = try Command.start(
                    [
                        "scripts/lab", "exec", "1",
                        // Schemathesis writes its findings to the working directory.
                        "env", "--chdir", lab[1].directory.path, "\(root)/\(Self.schemathesis)",
                        "run", "\(root)/Sources/LocalAPI/openapi.yaml", "--url",
                        "http://127.0.0.1:7948", "--header", "Authorization: Bearer \(token)",
                        "--phases", "examples,coverage,fuzzing", "--max-examples", "40",
                        "--generation-codec", "ascii", "--seed", "1", "--continue-on-failure",
                    ] + left.flatMap { ["--exclude-path", $0] },
                    lab: lab.name, output: log, errors: log)
                try await eventually("Schemathesis is through", within: .seconds(300)) {
                    !search.isRunning
                }
                let said = try Command.text(of: log)
                #expect(search.wait() == .exit(0), "\(said)")
            }
        }
    }
}
