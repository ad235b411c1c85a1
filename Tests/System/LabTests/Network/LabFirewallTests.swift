import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// The real ufw and firewalld, with the shipped profiles and the manual's commands.
    @Suite(.enabled(if: Lab.hasFirewalls, "needs `scripts/lab firewall --install`"))
    struct Firewalls {
        private static let groups = ["239.255.66.76", "ff02::42:4c"]

        @Test("the documented rules open Byline's ports, and a snooping switch keeps the groups")
        func documentedRules() async throws {
            try await Lab.with(hosts: 4) { lab in
                try lab.run("firewall", "1", "ufw")
                try lab[1].followManual("ufw allow Byline")
                try lab.run("firewall", "2", "firewalld")
                // The strictest zone, which admits no MLD by itself.
                try lab[2].administer("firewall-cmd --set-default-zone=drop")
                try lab[2].followManual("--add-service=byline")
                let rules = try Host.documentedBlock(with: "table inet filter")
                try lab[3].administer("nft -f - <<'RULES'\n\(rules)RULES")
                // The control: only the ports are open.
                try lab.run("firewall", "4", "ufw")
                try lab[4].administer("ufw allow Byline")
                for number in 1...3 {
                    let open = try openPorts(of: lab[number], from: lab[4])
                    #expect(open == [7947, 7950, 7957], "\(lab[number])")
                }

                try lab.run("snooping", "4")
                try await lab.found(["Ada", "Grace", "Linus", "Ken"])
                for host in lab.hosts { try host.launch() }
                try await lab.meet(within: .seconds(20))
                try await eventually("the switch prunes the control", within: .seconds(20)) {
                    try lab.hosts(inGroup: Self.groups[0]) == [1, 2, 3]
                }
                let before = try lab.hosts.map(datagramsFromOthers)
                try await steadily("the switch keeps the others", for: .seconds(10)) {
                    try Self.groups.allSatisfy { try lab.hosts(inGroup: $0).starts(with: 1...3) }
                }
                for (host, count) in zip(lab.hosts.dropLast(), before) {
                    #expect(try datagramsFromOthers(at: host) > count + 3, "\(host)")
                }
            }
        }

        @Test("daemons on blocked ports warn that they cannot sync, until one port is opened")
        func blockedPorts() async throws {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"])
                try protect(lab)
                try await lab[1].start("--port", "8100")
                #expect(try lab[1].claim("missed").lock?.holder.editor == "Ada")
                try await lab[2].start("--port", "8100")
                for (host, other) in [(lab[1], "Grace"), (lab[2], "Ada")] {
                    try await eventually("\(host) warns", within: .seconds(40)) {
                        try syncWarning(of: host)?.contains(other) == true
                    }
                }
                #expect(try lab[2].lock("missed") == nil)

                try lab[1].administer("ufw allow 8100/tcp")
                let lock = try await lab.agreeOnLock(of: "missed", within: .seconds(40))
                #expect(lock.holder.editor == "Ada")
                try await eventually("the warnings end", within: .seconds(20)) {
                    try lab.hosts.allSatisfy { try syncWarning(of: $0) == nil }
                }
            }
        }

        @Test("daemons whose usual port is taken sync through the shipped firewall profile")
        func secondUsers() async throws {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"])
                try protect(lab)
                for host in lab.hosts { try await startFirstUser(on: host) }
                try await lab[1].start()
                #expect(try lab[1].claim("missed").lock?.holder.editor == "Ada")
                try await lab[2].start()
                #expect(try lab.hosts.map { try $0.status().port } == [7950, 7950])
                let lock = try await lab.agreeOnLock(of: "missed", within: .seconds(20))
                #expect(lock.holder.editor == "Ada")
            }
        }

        private func protect(_ lab: Lab) throws {
            for host in lab.hosts {
                try lab.run("firewall", "\(host.number)", "ufw")
                try host.followManual("ufw allow Byline")
            }
        }

        /// Starts the daemon of another newsroom, which takes the usual port.
        private func startFirstUser(on host: Host) async throws {
            let home = host.directory.appendingPathComponent("first").path
            try host.succeed("init", "The Weekly Example", "--name", "Ken", "--home", home)
            try host.administer("setsid bylined --home \(home) </dev/null >\(home).log 2>&1 &")
            try await eventually("the first user's daemon has the usual port") {
                let status: Status = try host.succeed("status", "--json", "--home", home).decoded()
                return status.port == 7947
            }
        }

        private func syncWarning(of host: Host) throws -> Substring? {
            try host.succeed("status").output.split(separator: "\n")
                .first { $0.contains("cannot sync") }
        }

        /// Probes the ends of Byline's TCP ports, and their neighbours. Nothing listens yet, so the
        /// kernel refuses a connection that passes the firewall.
        private func openPorts(of host: Host, from other: Host) throws -> [Int] {
            let probes = """
                for port in 7946 7947 7948 7949 7950 7957 7958; do
                    (LC_ALL=C timeout 3 bash -c ": </dev/tcp/\(host.address)/$port" 2>&1 \
                        | grep -q refused && echo $port) &
                done
                wait
                """
            return try other.administer(probes).split(separator: "\n").compactMap { Int($0) }
                .sorted()
        }

        /// A daemon also receives its own datagrams.
        private func datagramsFromOthers(at host: Host) throws -> Int {
            let counters = try host.status().counters
            return Int(counters["received.multicast.packets", default: 0])
                - Int(counters["sent.multicast.packets", default: 0])
        }
    }

    @Suite struct Snooping {
        @Test("behind a firewall that drops the switch's queries, a daemon renews its groups")
        func unsolicitedReports() async throws {
            try await Lab.with(hosts: 2) { lab in
                try lab[2].administer(
                    """
                    nft 'table inet strict { chain input { type filter hook input priority 0;
                        ip protocol igmp drop; icmpv6 type mld-listener-query drop; }; }'
                    """)
                try await lab.found(["Ada", "Grace"])
                try lab.run("snooping", "4")
                for host in lab.hosts { try host.launch() }
                try await lab.meet()
                try await awaitGroups(lab, toReach: [1], within: .seconds(20))
                try lab.run("snooping", "260")
                try await awaitGroups(lab, toReach: [1, 2], within: .seconds(90))

                // Without links, only a socket that still receives can deliver the claim.
                try lab[2].administer("nft add rule inet strict input meta l4proto tcp drop")
                #expect(try lab[1].claim("by-multicast").lock?.holder.editor == "Ada")
                _ = try await lab.agreeOnLock(of: "by-multicast", within: .seconds(10))
            }
        }

        private func awaitGroups(_ lab: Lab, toReach hosts: [Int], within: Duration) async throws {
            try await eventually("the switch forwards both groups to \(hosts)", within: within) {
                try ["239.255.66.76", "ff02::42:4c"].allSatisfy {
                    try lab.hosts(inGroup: $0) == hosts
                }
            }
        }
    }
}
