import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// `byline peers` on a network without multicast or discovery.
    @Suite struct PeerAddresses {
        private struct Peer: Decodable {
            let address: String
            let state: String
            let holder: Holder?
        }

        private struct Setting: Decodable {
            let name: String
            let value: String
            let origin: String
        }

        /// Returns each address with its state and member, sorted.
        private func peers(of host: Host) throws -> [String] {
            let peers: [Peer] = try host.succeed("peers", "--json").decoded()
            return peers.map { "\($0.address) \($0.state) \($0.holder?.editor ?? "-")" }.sorted()
        }

        /// Returns the setting `peer`, and expects that `byline config` has no warning.
        private func setting(of host: Host) throws -> Setting {
            let config = try host.succeed("config", "--json")
            #expect(config.errors.isEmpty)
            return try #require(config.decoded(as: [Setting].self).first { $0.name == "peer" })
        }

        private func sees(_ editor: String, from host: Host) throws -> Bool {
            try host.who().contains { $0.editor == editor && $0.state == "here" }
        }

        /// Runs `body` with two members who cannot find each other: the addresses that they
        /// learned while joining are out of date. Grace listens on port 7951, and Ada is stopped.
        private func withStrangers(_ body: (Lab) async throws -> Void) async throws {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"])
                try lab.run("multicast", "off")
                lab[1].environment = ["BYLINE_DISCOVERY=off", "BYLINE_PORT=7952"]
                try await lab[2].start("--discovery", "off", "--port", "7951")
                try await body(lab)
            }
        }

        @Test("an added address connects at once and after a restart, until it is removed")
        func lifecycle() async throws {
            try await withStrangers { lab in
                let ada = lab[1]
                try await ada.start()
                try lab[2].succeed("claim", "budget")
                #expect(try !sees("Grace", from: ada))
                // On a busy machine, the answer may take longer than the command waits.
                try await eventually("add says who answers", within: .seconds(20)) {
                    try ada.succeed("peers", "add", "10.77.0.2:7951").output
                        .contains("Grace on host-2 answers at 10.77.0.2:7951.")
                }
                _ = try await lab.agreeOnLock(of: "budget", within: .seconds(15))
                #expect(try setting(of: ada).origin.hasSuffix("config.toml, line 1"))

                try await ada.stop()
                try await ada.start()
                try await eventually("the stored address connects", within: .seconds(15)) {
                    try peers(of: ada) == ["10.77.0.2:7951 connected Grace"]
                }
                let removed = try ada.succeed("peers", "remove", "10.77.0.2:7951")
                #expect(removed.output.contains("Grace on host-2 is still a member"))
                #expect(try peers(of: ada).isEmpty && setting(of: ada).value == "none")
                try lab[2].succeed("peers", "add", "10.77.0.1:7952")
                try await lab.meet(within: .seconds(15))
            }
        }

        @Test("a silent address is reported and retried, and names and IPv6 work")
        func retrying() async throws {
            try await withStrangers { lab in
                let ada = lab[1]
                for host in lab.hosts {
                    _ = try host.run(
                        "ip", "address", "add", "fd77::\(host.number)/64", "dev", "eth0")
                }
                try await ada.start()
                try lab.cut(1, 2)
                let added = try ada.succeed("peers", "add", "[fd77::2]:7951")
                #expect(added.output.contains("No member answers at [fd77::2]:7951."), "\(added)")
                try await eventually("add recognises the own address", within: .seconds(20)) {
                    try ada.succeed("peers", "add", "localhost:7952").output
                        .contains("localhost:7952 is your own daemon's address")
                }
                try lab.heal()
                try await eventually("the daemon tries again", within: .seconds(45)) {
                    try peers(of: ada).contains("[fd77::2]:7951 connected Grace")
                }
            }
        }

        @Test("peers add applies at once, but warns that a daemon started with --peer ignores it")
        func overridden() async throws {
            try await withStrangers { lab in
                let ada = lab[1]
                try await ada.start("--peer", "10.77.0.2:7953")
                let added = try ada.succeed("peers", "add", "10.77.0.2:7951")
                #expect(added.errors.contains("a daemon started with --peer ignores"), "\(added)")
                try await lab.meet(within: .seconds(15))
                #expect(try setting(of: ada).origin == "command line, changed while running")
                let removed = try ada.succeed("peers", "remove", "10.77.0.2:7953")
                #expect(removed.output.contains("from the running daemon"))
                #expect(try setting(of: ada).value == "10.77.0.2:7951")
            }
        }

        @Test("neither a failed write, too many addresses nor a browser changes the addresses")
        func refusals() async throws {
            try await Lab.withNewsroom(of: ["Ada"]) { lab in
                let ada = lab[1]
                try ada.succeed("peers", "add", ada.address)
                let many = try ada.run(
                    ["byline", "peers", "add"] + (1...64).map { "localhost:\($0)" })
                #expect(many.status == 64 && many.errors.contains("at most 64"), "\(many)")
                _ = try ada.run("chmod", "a-w", ada.home.path + "/config.toml")
                #expect(try ada.byline("peers", "add", "localhost:1").status == 1)
                let curl = [
                    "curl", "-s", "-o", "/dev/null", "-w", "%{http_code}", "-H",
                    "Authorization: Bearer \(try BoardLinks.token(on: ada))",
                    "http://127.0.0.1:7948/v1/peers",
                ]
                #expect(try ada.run(curl).output == "200")
                #expect(try ada.run(curl + ["--json", #"{"peers": []}"#]).output == "405")
                let left: [Peer] = try ada.succeed("peers", "--json").decoded()
                #expect(left.map(\.address) == ["10.77.0.1:7947"])
            }
        }

        @Test("root stores another user's addresses as that user")
        func owner() async throws {
            try await Lab.with(hosts: 1) { lab in
                _ = try lab[1].run("install", "-d", "-m", "700", "-o", "nobody", "/run/other")
                try lab[1].succeed("peers", "add", "localhost", "--home", "/run/other")
                let owner = try lab[1].run("stat", "-c", "%U", "/run/other/config.toml")
                #expect(owner.lastWord == "nobody")
            }
        }
    }
}
