import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct DoctorHealthy {
        @Test func `a new newsroom is healthy, and the doctor changes nothing`() async throws {
            try await Lab.with(hosts: 2) { lab in
                func contents(_ host: Host) throws -> String {
                    try host.run("sh", "-c", #"find "$BYLINE_HOME" -printf '%p %s %T@\n'"#).output
                }
                let empty = try contents(lab[1])
                try lab[1].expectFindings("(not-joined)")
                #expect(try contents(lab[1]) == empty)

                try lab[1].succeed("init", "The Daily Example", "--name", "Ada")
                let founded = try contents(lab[1])
                let stopped = try lab[1].expectFindings("no-daemon")
                #expect(stopped.findings.first?.commands == ["bylined --home \(lab[1].home.path)"])
                #expect(try contents(lab[1]) == founded)

                try await lab[1].start()
                let text = try lab[1].succeed("doctor").output
                #expect(text.contains("you are the only member"), "\(text)")
                #expect(text.hasSuffix("No problems found.\n") && !text.contains("Fix:"), "\(text)")
                let newcomer = try await lab[2].awaitFindings("(not-joined)")
                #expect(newcomer[check: "colleagues"] == "ok: reachable: the daemon at 10.77.0.1")
            }
        }

        @Test func `a harmless VPN, containers and absent colleagues are no findings`() async throws
        {
            try await Lab.withOffice(of: ["Ada", "Grace", "Linus"], avahi: "2") { lab in
                try lab[1].sh(
                    "ip tuntap add tun0 mode tun", "ip address add 10.8.0.2/24 dev tun0",
                    "ip link set tun0 up", "ip route add 0.0.0.0/1 dev tun0",
                    "ip route add 128.0.0.0/1 dev tun0", "ip route replace 224.0.0.0/4 dev tun0",
                    "ip link add docker0 up type bridge", "ip link add veth0 type veth peer veth1",
                    "ip link set veth0 master docker0 up", "ip link set veth1 up",
                    "ip address add 172.17.0.1/16 dev docker0")
                let together = try await lab[1].awaitFindings()
                #expect(
                    together[check: "colleagues"]
                        == "ok: reachable: Grace on host-2 and Linus on host-3")
                #expect(together[check: "mDNS"] == "ok: answered by 2 machines")
                #expect(together[check: "network"] == "ok: 10.77.0.1 on eth0; the router answers")

                try await lab[2].stop()
                try lab[1].expectFindings()
                try await lab[3].shutDown()
                try await eventually("Ada is alone", within: .seconds(15)) {
                    try lab[1].status().cutOffReason == nil
                }
                let alone = try lab[1].expectFindings()
                #expect(alone[check: "colleagues"].hasPrefix("ok: not running or not here"))
            }
        }

        @Test func `the doctor contacts only members, and accepts two daemons on one machine`()
            async throws
        {
            try await Lab.withNewsroom(of: ["Ada", "Grace", "Rival"]) { lab in
                try await lab[3].stop()
                try lab[3].sh(
                    #"rm -r "$BYLINE_HOME""#, "ip address flush dev eth0",
                    "ip address add 10.77.0.33/24 dev eth0")
                try lab[3].succeed("init", "The Other Paper", "--name", "Rival")
                try await lab[3].start()
                let second = lab[2].directory.appendingPathComponent("second").path
                let code = try lab[1].succeed("invite").lastWord
                try lab[2].succeed(
                    "join", code, "--name", "Linus", "--home", second, "--peer", "10.77.0.1:7947")
                let daemon = try Command.start(
                    ["scripts/lab", "exec", "2", "bylined", "--home", second], lab: lab.name,
                    output: lab[2].log, errors: lab[2].log)
                defer { daemon.send(SIGKILL) }
                try await eventually("Linus is here") { try lab[1].sees("Linus") == "here" }
                try lab[3].filter("ip daddr 10.77.0.33 th dport 7947 counter")
                let office = try await lab[1].awaitFindings()
                #expect(office[check: "colleagues"].contains("Grace on host-2 and Linus on host-2"))
                lab[2].environment = ["BYLINE_HOME=\(second)"]
                try await lab[2].awaitFindings()
                #expect(try lab[3].run("nft", "list", "ruleset").output.contains("packets 0 "))
                try await lab[3].awaitFinding("(other-newsroom)")
            }
        }
    }

    @Suite struct DoctorSites {
        @Test func `a home office behind a hub is healthy until its tunnel drops`() async throws {
            try await Lab.with(hosts: 3) { lab in
                try lab.run("router", "answering")
                try await lab.found(["Ada", "Grace", "Linus"])
                try lab.run("home", "3", "1")
                try lab[3].closeFirewall()
                for host in lab.hosts.prefix(2) { try host.launch() }
                try lab[3].launch("--peer", "10.77.0.1:7947")
                try await lab.meet(within: .seconds(30))
                for host in lab.hosts { try host.expectFindings() }

                try lab.run("tunnel", "down")
                let finding = try await lab[3].awaitFinding("peer-unreachable")
                #expect(finding.machines == ["10.77.0.1:7947"])
                try await lab[1].awaitFindings()
            }
        }

        @Test func `a second site is healthy without multicast between the sites`() async throws {
            try await Lab.with(hosts: 2) { lab in
                try lab.run("router", "answering")
                try await lab.found(["Ada", "Grace"])
                try lab.run("site", "2")
                try lab[1].launch()
                try lab[2].launch("--peer", "10.77.0.1:7947")
                try await lab.meet(within: .seconds(30))
                for host in lab.hosts { try host.expectFindings() }
            }
        }
    }
}
