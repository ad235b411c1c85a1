import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct Actions {
        @Test("byline watch prints each action once, also across a restart of its daemon")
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
                    "Tests/System/LabTests/cms/story.mjs", "http://127.0.0.1:7948", String(code),
                ], lab: host.lab.name, output: file, errors: host.log)
            return (process, file)
        }
    }
}
