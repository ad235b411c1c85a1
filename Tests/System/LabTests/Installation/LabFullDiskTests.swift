import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// An admin's daemon whose writes fail. The failure is injected into its system calls, because
    /// few kernels for tests have disk quotas, and root is exempt from them.
    @Suite struct FullDisk {
        private struct Member: Decodable {
            let editor: String
            let role: String
        }

        private func members(_ host: Host) throws -> [String] {
            let all: [Member] = try host.succeed("members", "--json").decoded()
            return all.map { "\($0.editor) \($0.role)" }.sorted()
        }

        @Test(
            "an admin's commands fail and change nothing when the disk is full",
            arguments: ["ENOSPC", "EDQUOT"])
        func adminCommands(error: String) async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace", "Linus"]) { lab in
                let before = try members(lab[1])
                let log = lab[1].directory.appendingPathComponent("strace.log")
                let tracer = try Command.start(
                    [
                        "strace", "-f", "-p", "\(try #require(lab[1].pid))", "-e", "trace=pwrite64",
                        "-e", "inject=pwrite64:error=\(error)",
                    ], lab: lab.name, output: log, errors: log)
                defer { tracer.send(SIGKILL) }
                try await eventually("strace is attached", within: .seconds(10)) {
                    try Command.text(of: log).contains("attached")
                }
                for command in [
                    ["remove", "Linus", "--yes"], ["promote", "Grace", "--yes"], ["invite"],
                ] {
                    let outcome = try lab[1].run(["byline"] + command)
                    #expect(
                        outcome.status == 1 && outcome.errors.contains("nothing was changed"),
                        "\(outcome)")
                }
                #expect(try Command.text(of: lab[1].log).contains("no room to write to"))
                tracer.send(SIGTERM)
                tracer.wait()
                try await eventually("the disk takes writes again", within: .seconds(15)) {
                    try !lab[1].succeed("status").output.contains("cannot write to its disk")
                }
                lab[1].crash()
                try await lab[1].start()
                try await lab.meet()
                for host in lab.hosts { #expect(try members(host) == before) }

                try lab.unplug(1)
                try lab[1].succeed("remove", "Linus", "--yes")
                lab[1].crash()
                try await lab[1].start()
                #expect(try members(lab[1]) == ["Ada admin", "Grace editor"])
            }
        }
    }
}
