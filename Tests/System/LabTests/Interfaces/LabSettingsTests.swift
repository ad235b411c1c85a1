import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// A daemon's settings and its home.
    @Suite struct Settings {
        private struct Setting: Decodable {
            let name: String
            let value: String
            let origin: String
        }

        /// Each setting as "value (origin)", by name.
        private func settings(_ outcome: Outcome) throws -> [String: String] {
            let all: [Setting] = try outcome.decoded()
            return Dictionary(
                uniqueKeysWithValues: all.map { ($0.name, "\($0.value) (\($0.origin))") })
        }

        private func write(_ text: String, to file: URL) throws {
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try text.write(to: file, atomically: true, encoding: .utf8)
        }

        @Test("config shows the home's file, and then what the running daemon uses")
        func config() async throws {
            try await Lab.with(hosts: 1) { lab in
                let host = lab[1]
                try host.succeed("init", "Gazette", "--name", "Ada")
                let file = host.home.appendingPathComponent("config.toml")
                try write("port = 7950\n", to: file)
                let config = ["byline", "config", "--json", "--home", host.home.path]
                let stopped = try settings(host.run(["env", "-u", "BYLINE_HOME"] + config))
                #expect(stopped["port"] == "7950 (\(file.path), line 1)")

                host.environment = ["BYLINE_HISTORY_DAYS=7"]
                try await host.start("--discovery", "off")
                let running = try settings(host.run(["env", "BYLINE_PORT=1"] + config))
                #expect(running["port"] == stopped["port"])
                #expect(running["history-days"] == "7 ($BYLINE_HISTORY_DAYS)")
                #expect(running["discovery"] == "off (command line)")

                try write("port = 7951\n", to: file)
                let changed = try host.run(config)
                #expect(try changed.status == 0 && settings(changed) == running)
                #expect(changed.errors.contains("port changed in the settings file after"))
                try write("prot = 7951\n", to: file)
                let wrong = try host.run(config)
                #expect(wrong.status == 1 && wrong.errors.contains("did you mean port?"))
            }
        }

        @Test("join dials the peer in the settings file of a named home, and of the default home")
        func join() async throws {
            try await Lab.with(hosts: 3) { lab in
                try await lab.found(["Ada"])
                try await lab[1].start()
                try lab.run("multicast", "off")
                let code = try lab[1].succeed("invite", "--uses", "2").lastWord
                let peer = "peer = [\n  \"\(lab[1].address):7947\",\n]\n"
                try write(peer, to: lab[2].home.appendingPathComponent("config.toml"))
                try lab[2].succeed("join", code, "--name", "Grace", "--timeout", "10s")
                try write(
                    peer, to: lab[3].directory.appendingPathComponent("xdg/byline/config.toml"))
                let joined = try lab[3].run(
                    "env", "-u", "BYLINE_HOME", "XDG_CONFIG_HOME=\(lab[3].directory.path)/xdg",
                    "byline", "join", code, "--name", "Linus", "--timeout", "10s")
                #expect(joined.status == 0, "\(joined)")
                #expect(try lab[1].status().members == 3)
            }
        }

        @Test("a daemon whose home was moved aside leaves the new home's files alone")
        func movedHome() async throws {
            try await Lab.with(hosts: 1) { lab in
                let old = lab[1]
                let new = try Host(1, of: lab)
                try old.succeed("init", "Old", "--name", "Ada")
                try await old.start()
                #expect(try old.claim("before").outcome == "held")
                try FileManager.default.moveItem(atPath: old.home.path, toPath: old.home.path + "2")
                try new.succeed("init", "New", "--name", "Ada")
                try await new.start()
                #expect(try new.claim("after").outcome == "held")
                let files = try new.run("ls", "--inode", new.home.path).output
                try await old.stop()
                #expect(try new.run("ls", "--inode", new.home.path).output == files)
                #expect(try new.status().name == "New")
                try await new.stop()
                #expect(try !new.run("ls", new.home.path).output.contains("byline.sock"))
            }
        }
    }
}
