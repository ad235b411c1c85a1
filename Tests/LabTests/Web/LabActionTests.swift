import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct Actions {
        private struct Action: Decodable {
            struct Meta: Decodable { let byline: Emission }
            struct Emission: Decodable {
                let by: Holder
                let window: Bool
            }
            let type: String
            let payload: Int?
            let meta: Meta
        }

        /// An action with any payload.
        private struct Typed: Decodable { let type: String }

        /// Returns the actions that the host's API lists, in order.
        private func known<Told: Decodable>(
            to host: Host, _ query: String = "", as _: Told.Type = Action.self
        ) throws -> [Told] {
            let socket = host.home.appendingPathComponent("byline.sock").path
            return try host.run(
                "curl", "-s", "--unix-socket", socket, "http://localhost/v1/actions\(query)"
            ).decoded()
        }

        @Test("each action is delivered once and in order, also to offline and late members")
        func delivery() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let watch = try await lab[2].watch()
                for number in 0..<3 { try lab[1].succeed("emit", "cms/count", "\(number)") }
                try await lab[2].stop()
                for number in 3..<6 { try lab[1].succeed("emit", "cms/count", "\(number)") }
                try await lab[2].start()
                try lab[2].succeed("emit", "chat/said", "6")
                try await eventually("the watcher is told all", within: .seconds(10)) {
                    try watch.events().filter { $0.event == "action" }.count >= 7
                }
                let told = try watch.events().filter { $0.event == "action" }.map(\.text)
                #expect(
                    told.filter { $0 == "Ada on host-1 emitted cms/count" }.count == 6
                        && told.count { $0 == "you emitted chat/said" } == 1 && told.count == 7)
                for host in lab.hosts {
                    try await eventually("\(host) knows all") {
                        try known(to: host).compactMap(\.payload).sorted() == Array(0..<7)
                    }
                    let counts = try known(to: host, "?type=cms/")
                    #expect(counts.compactMap(\.payload) == Array(0..<6))
                    #expect(counts.allSatisfy { $0.meta.byline.by.editor == "Ada" })
                    #expect(counts.allSatisfy { $0.meta.byline.window })
                }
                watch.end()
            }
        }

        @Test(
            "after a partition, all members have both sides' actions in the same order",
            .enabled(
                if: FileManager.default.isExecutableFile(atPath: "/usr/bin/node"),
                "needs Debian's nodejs"))
        func convergence() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let readers = try lab.hosts.map(read)
                defer { for reader in readers { reader.process.send(SIGTERM) } }
                func told() throws -> [String] {
                    try readers.map { reader in
                        try Command.text(of: reader.file).split(separator: "\n").last ?? ""
                    }.map(String.init)
                }
                try lab[1].succeed("emit", "story/told", "0")
                try await eventually("both follow", within: .seconds(10)) {
                    try told() == ["0", "0"]
                }
                try lab.cut(1, 2)
                for number in 1...4 {
                    try lab[1 + number % 2].succeed("emit", "story/told", "\(number)")
                }
                try await eventually("each side has its own") {
                    try told() == ["0 2 4", "0 1 3"]
                }
                try lab.heal()
                try await eventually("both have one story", within: .seconds(20)) {
                    let told = try told()
                    return told[0] == told[1] && told[0].split(separator: " ").count == 5
                }
            }
        }

        /// Starts a program with a converging store, which prints its state after each change.
        private func read(on host: Host) throws -> (process: Child, file: URL) {
            let code = try host.succeed("board", "--print").lastWord.split(separator: "=")[1]
            let file = host.directory.appendingPathComponent("story.txt")
            let process = try Command.start(
                [
                    "scripts/lab", "exec", "\(host.number)", "node",
                    "Tests/LabTests/cms/story.mjs", "http://127.0.0.1:7948", String(code),
                ], lab: host.lab.name, output: file, errors: host.log)
            return (process, file)
        }

        @Test("the largest payload is delivered, and an error names the limit that was exceeded")
        func caps() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                // The limit applies to the whole of `{"payload":"..."}`.
                let longest = "\"" + String(repeating: "x", count: 16_384 - 14) + "\""
                try lab[1].succeed("emit", "cms/text", longest)
                try await eventually("Grace has it") {
                    try known(to: lab[2], as: Typed.self).map(\.type) == ["cms/text"]
                }
                let refusals = [
                    (["cms/text", longest.dropLast() + "x\""], "16384"),
                    (["byline/locked", "1"], "reserved for Byline"),
                    ([String(repeating: "t", count: 129)], "at most 128"),
                    (
                        [
                            "deep",
                            String(repeating: "[", count: 33) + String(repeating: "]", count: 33),
                        ],
                        "32 levels"
                    ),
                ]
                for (arguments, cause) in refusals {
                    let refused = try lab[1].run(["byline", "emit"] + arguments)
                    #expect(refused.status != 0 && refused.errors.contains(cause), "\(refused)")
                }
                #expect(try known(to: lab[1], as: Typed.self).count == 1)
            }
        }
    }
}
