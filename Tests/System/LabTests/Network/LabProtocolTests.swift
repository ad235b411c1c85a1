import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// A node in Python that was written from Protocol.md and byline.proto alone.
    @Suite(.enabled(if: Lab.canRunPythonNode, "needs the packages that scripts/test installs"))
    struct IndependentNode {
        @Test(arguments: ["vectors", "day", "holders"])
        func `an independent Python implementation of the protocol works with a real daemon`(
            scenario: String
        ) async throws {
            try await Lab.with(hosts: 2) { lab in
                try lab[1].succeed("init", "The Daily Example", "--name", "Ada")
                try await lab[1].start()
                let node = ["/usr/bin/python3", "-B", "Tests/System/LabTests/node/scenarios.py"]
                let outcome = try await Command(
                    ["timeout", "300", "scripts/lab", "exec", "2"] + node + [
                        scenario, lab[1].home.path,
                    ],
                    in: Command.root, environment: Command.environment(lab: lab.name)
                ).result()
                guard outcome.status == 0 else { throw NotAsExpected(description: "\(outcome)") }
            }
        }
    }
}

extension Lab {
    fileprivate static let canRunPythonNode =
        (try? Command.run("/usr/bin/python3", "-c", "import cryptography, google.protobuf")) != nil
        && FileManager.default.isExecutableFile(atPath: "/usr/bin/protoc")
}
