import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct Readme {
        @Test("the manual's tour runs as written")
        func tour() async throws {
            let path = "Sources/Documentation/contributor/Tour.md"
            let page = try Command.text(of: Command.root.appendingPathComponent(path))
            let steps = TourStep.all(in: page)
            var editors: [String] = []
            for step in steps where !editors.contains(step.editor) { editors.append(step.editor) }
            try #require(editors.count > 1)
            try await Lab.with(hosts: editors.count) { lab in
                var typed: [TypedCommand] = []
                var code = ""
                for step in steps {
                    let host = lab.hosts[editors.firstIndex(of: step.editor) ?? 0]
                    if step.command.hasPrefix("byline claim"),
                        typed.contains(where: { $0.quitEditor() })
                    {
                        try await eventually("the document is free") { try host.locks().isEmpty }
                    }
                    if step.command.hasPrefix("bylined ") {
                        try await host.start()
                    } else {
                        let command = try TypedCommand(step, code: code, on: host)
                        try await command.expectBeginning()
                        if step.command == "byline invite" { code = try command.invitationCode }
                        typed.append(command)
                        if step.command.hasPrefix("vim ") {
                            try await eventually("it is claimed") { try !host.locks().isEmpty }
                        }
                    }
                    try await settle(lab)
                }
                for command in typed { try await command.expectEnd() }
            }
        }

        /// Waits until the daemons are in sync, as they would be by the time a person types the
        /// next command.
        private func settle(_ lab: Lab) async throws {
            let running = lab.hosts.filter { $0.pid != nil }
            try await eventually("the daemons know the same", within: .seconds(10)) {
                let states = try running.map { try $0.status() }
                return try Set(states.map(\.stateDigest)).count <= 1
                    && states.allSatisfy { $0.peers == running.count - 1 }
                    && running.allSatisfy { host in
                        try host.locks().compactMap(\.seenBy)
                            .allSatisfy { $0.lowerBound == true || $0.count == $0.of }
                    }
            }
        }
    }
}
