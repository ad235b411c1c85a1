import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// The TCP ports of a machine's further daemons.
    @Suite struct PortRange {
        private static let firewall = """
            table inet firewall {
                chain input {
                    type filter hook input priority 0; policy drop;
                    iif lo accept
                    ct state established,related accept
                    meta l4proto { icmp, igmp, ipv6-icmp } accept
                    udp dport { 5353, 7947 } accept
                    tcp dport { 7947, 7950-7957 } accept
                }
            }
            """

        /// Starts another user's daemon, which takes the usual port. It belongs to another
        /// newsroom, so it relays nothing.
        private func startFirstDaemon(on host: Host) async throws {
            let home = host.directory.appendingPathComponent("first").path
            try host.succeed("init", "Other", "--name", "First", "--home", home)
            _ = try Command.start(
                ["scripts/lab", "exec", "\(host.number)", "bylined", "--home", home],
                lab: host.lab.name, output: host.log, errors: host.log)
            try await eventually("the first daemon has the usual port") {
                try host.succeed("status", "--json", "--home", home).decoded(as: Status.self).port
                    == 7947
            }
        }

        @Test("daemons on fallback ports sync through firewalls, and learn of a missed claim")
        func secondDaemons() async throws {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"])
                for host in lab.hosts {
                    try #require(try host.run("nft", Self.firewall).status == 0)
                    try await startFirstDaemon(on: host)
                    try await host.start()
                    #expect(try host.status().port == 7950)
                }
                try await lab.meet(within: .seconds(20))
                try lab.run("multicast", "off")
                try lab[1].succeed("claim", "story")
                let lock = try await lab.agreeOnLock(of: "story", within: .seconds(20))
                #expect(lock.holder.editor == "Ada")
                for host in lab.hosts { #expect(try host.warnings(containing: "TCP port") == []) }
            }
        }

        @Test("a daemon uses a port outside 7950-7957 only if all are taken, and then warns")
        func fullRange() async throws {
            try await Lab.with(hosts: 1) { lab in
                let host = lab[1]
                try await lab.found(["Ada"])
                _ = try await host.occupy(ports: [7947] + Array(7950...7956))
                try await host.start()
                #expect(try host.status().port == 7957)
                #expect(try host.warnings(containing: "TCP port") == [])
                try await host.stop()

                _ = try await host.occupy(ports: [7957])
                try await host.start()
                let port = try host.status().port
                let warnings = try host.warnings(containing: "TCP port \(port)")
                #expect(warnings.first?.contains("7950 to 7957") == true, "\(warnings)")
                try await host.stop()

                try await host.start("--port", "0")
                #expect(try host.warnings(containing: "TCP port") == [], "it was chosen")
                try await host.stop()
                let refused = try await host.startInVain("--port", "7950")
                #expect(refused.status == 1 && refused.errors.contains("TCP port 7950"))
            }
        }
    }
}
