import TestSupport
import Testing

extension LabSuite {
    /// The interfaces that VPNs, containers and routers add to a machine.
    @Suite struct DoctorInterfaces {
        @Test func `a VPN's kill switch raises no warning, and the daemon stays with Avahi`()
            async throws
        {
            try await Lab.withOffice(of: ["Ada", "Grace"], avahi: "all") { lab in
                try lab[1].sh(
                    "ip link add killswitch0 type veth peer name killswitch1",
                    "ip link set killswitch0 multicast off up", "ip link set killswitch1 up",
                    "ip address add 100.85.0.1/24 dev killswitch0")
            } _: { lab in
                try await steadily("it has no warning", for: .seconds(30)) {
                    try lab[1].warnings(containing: "").isEmpty
                        && lab[1].status().discovery == "avahi"
                }
                try lab[1].expectFindings()
            }
        }

        @Test
        func `beacons come once, from the lease, beside an alias and a self-assigned address`()
            async throws
        {
            try await Lab.withOffice(of: ["Ada", "Grace"]) { lab in
                try lab[1].sh(
                    "ip address add 169.254.7.7/16 dev eth0 scope link",
                    "ip address add 192.168.9.1/24 dev eth0 label eth0:1")
                try lab[2].filter(
                    "udp dport 7947 ip saddr { 169.254.7.7, 192.168.9.1 } counter; "
                        + "udp dport 7947 ip saddr 10.77.0.1 counter")
            } _: { lab in
                let counts = try lab[2].run("nft", "list", "ruleset").output
                    .matches(of: /packets (\d+)/).compactMap { Int($0.1) }
                #expect(counts.count == 2 && counts[0] == 0 && counts[1] > 0, "\(counts)")
                #expect(try lab[1].doctor()[check: "network"].contains("10.77.0.1 on eth0"))
                #expect(try !Command.text(of: lab[1].log).contains("mDNS stack"))
            }
        }

        @Test func `a setting that names an alias selects its address`() async throws {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"])
                try lab[1].sh("ip address add 10.77.0.101/24 dev eth0 label eth0:1")
                try lab[2].filter("udp dport 7947 ip saddr 10.77.0.101 counter")
                try await lab[1].start("--interface", "eth0:1")
                try await lab[2].start()
                try await eventually("a beacon comes from the alias") {
                    try lab[2].run("nft", "list", "ruleset").output.contains(/packets [1-9]/)
                }
                try lab[1].expectFindings()
            }
        }

        @Test
        func `the warning names the limit that leaves an interface out of mDNS, and its fix works`()
            async throws
        {
            try await Lab.with(hosts: 1) { lab in
                let ada = lab[1]
                try await lab.found(["Ada"])
                // Avahi joins the newest interfaces first, so one Docker network fills this limit.
                try ada.sh(
                    "sysctl -w net.ipv4.igmp_max_memberships=1",
                    "ip link add docker0 up type veth peer name container0",
                    "ip link set container0 up", "ip address add 172.17.0.1/16 dev docker0")
                try await ada.start()
                let finding = try await ada.awaitFinding("undiscoverable")
                #expect(finding.fix.contains("igmp_max_memberships"), "\(finding)")
                #expect(finding.fix.contains(#"`interface = ["eth0"]`"#))
                try await ada.stop()
                try await ada.start("--interface", "eth0")
                try await steadily("it is found", for: .seconds(25)) {
                    try ada.warnings(containing: "").isEmpty
                }
            }
        }

        @Test func `the doctor names both subnets of one switch`() async throws {
            try await Lab.with(hosts: 2) { lab in
                try lab.run("router", "answering")
                try await lab.found(["Ada", "Grace"])
                for host in lab.hosts {
                    try host.sh(
                        "sysctl -w net.ipv6.conf.all.disable_ipv6=1",
                        "sysctl -w net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.eth0.rp_filter=0")
                }
                try lab[2].sh(
                    "ip address flush dev eth0", "ip address add 192.168.1.20/24 dev eth0",
                    "ip route add default via 192.168.1.1")
                for host in lab.hosts { try await host.start() }
                for host in lab.hosts {
                    let cause = try await host.awaitFinding("not-synced").cause
                    #expect(cause.contains("10.77.0.0/24") && cause.contains("192.168.1.0/24"))
                    #expect(try host.warnings(containing: "firewall").isEmpty)
                }
            }
        }

        @Test func `the doctor names a container network that has the office's subnet`()
            async throws
        {
            try await Lab.withOffice(of: ["Ada", "Grace"]) { lab in
                try lab[1].sh(
                    "ip link add docker0 up type veth peer name container0",
                    "ip address add 10.77.0.101/24 dev docker0",
                    "ip route add 10.77.0.0/24 dev eth0 metric 600",
                    "ip route delete 10.77.0.0/24 dev eth0 proto kernel")
                let unused = try await lab[1].awaitFinding("dead-route")
                #expect(unused.cause.contains("clashes") && !unused.fix.contains("Plug"))
                try lab[1].sh("ip link set container0 up")
                let used = try await lab[1].awaitFinding("vpn-captures-route")
                #expect(used.cause.contains("docker0") && used.cause.contains("clashes"))
            }
        }
    }
}
