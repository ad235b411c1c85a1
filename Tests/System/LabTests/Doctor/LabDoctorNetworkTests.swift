import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct DoctorMulticast {
        @Test func `the doctor distinguishes blocked multicast from blocked mDNS`() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace", "Linus"]) { lab in
                try lab.run("multicast", "off", "5353")
                let mdns = try await lab[1].awaitFinding("mdns-blocked")
                #expect(mdns.machines == ["Grace on host-2", "Linus on host-3"])
                try lab.run("multicast", "on")

                try lab[2].filter("udp dport 5353 drop")
                let here = try await lab[2].awaitFinding("mdns-blocked")
                #expect(here.cause.hasPrefix("The firewall on this machine"))
                #expect(try await lab[1].awaitFinding("(mdns-blocked)").machines.count == 1)
                try lab[2].sh(here.commands)

                try lab.run("multicast", "off", "7947")
                let lost = try await lab[1].awaitFinding("multicast-lost")
                #expect(lost.lossPercent == 100 && !lost.cause.contains("mDNS"), "\(lost)")
                try lab.run("multicast", "off")
                #expect(try await lab[1].awaitFinding("multicast-lost").cause.contains("mDNS"))
                try await lab[2].stop()
                try await lab[2].awaitFindings("no-daemon", "multicast-lost")
            }
        }

        @Test func `partial multicast loss is reported with its rate`() async throws {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"])
                // Every second datagram, so that the rate is known after a few of them.
                try lab[1].filter(
                    "ip saddr 10.77.0.2 ip daddr 239.255.66.76 numgen inc mod 2 == 0 drop")
                for host in lab.hosts { try await host.start() }
                for (host, direction) in [(lab[1], "to this machine"), (lab[2], "to Ada")] {
                    try await eventually("\(host) measures it", within: .seconds(60)) {
                        let finding = try await host.awaitFinding("multicast-lost")
                        return (25...75).contains(finding.lossPercent ?? 0)
                            && finding.cause.contains(direction)
                    }
                }
            }
        }
    }

    @Suite struct DoctorPaths {
        @Test func `the doctor reports client isolation, both before and after joining a newsroom`()
            async throws
        {
            try await Lab.with(hosts: 3) { lab in
                try await lab.found(["Ada", "Grace"])
                try lab.isolateClients()
                for host in lab.hosts { try host.forgetNeighbours() }
                for host in lab.hosts.prefix(2) { try await host.start() }
                let finding = try await lab[1].awaitFinding("client-isolation")
                #expect(finding.machines == ["Grace on host-2"] && finding.cause.contains("ARP"))
                try await lab[3].awaitFindings("client-isolation", "(not-joined)")
            }
        }

        @Test
        func `if packets pass in one direction only, the doctor reports that on both machines`()
            async throws
        {
            try await Lab.withNewsroom(of: ["Ada", "Grace", "Linus"]) { lab in
                try lab.run("block", "1", "2")
                let unheard = try await lab[1].awaitFinding("one-way")
                #expect(unheard.cause.hasPrefix("This machine hears Grace on host-2"))
                let deaf = try await lab[2].awaitFinding("one-way")
                #expect(deaf.cause.hasPrefix("This machine's packets reach Ada on host-1"))
                try await lab[3].awaitFindings()
                try await lab[3].stop()
                try await lab[1].awaitFinding("one-way")
            }
        }

        @Test func `a path that drops large packets is reported as not synced`() async throws {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"])
                try lab[1].filter("iif eth0 meta l4proto tcp meta length > 128 drop")
                for host in lab.hosts { try await host.start() }
                try await lab[1].awaitFindings("not-synced", within: .seconds(70))
            }
        }
    }

    @Suite struct DoctorRoutes {
        @Test func `the doctor reports a VPN that diverts LAN traffic, and its fix restores it`()
            async throws
        {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                try lab[1].sh(
                    "ip tuntap add tun0 mode tun", "ip address add 10.8.0.2/24 dev tun0",
                    "ip link set tun0 up", "ip route add default dev tun0 table 51820",
                    "ip rule add not fwmark 51820 lookup 51820")
                let finding = try await lab[1].awaitFinding("vpn-captures-route")
                #expect(finding.cause.contains("10.77.0.0/24 into tun0"), "\(finding)")
                #expect(finding.machines == ["Grace on host-2"])
                try lab[1].sh(finding.commands)
                try await lab[1].awaitFindings()

                // With strict reverse-path filtering, IPv4 multicast is dropped too.
                try lab[1].sh(
                    "ip rule delete priority 1", "sysctl -w net.ipv4.conf.all.rp_filter=1")
                try await lab[1].awaitFinding("vpn-captures-route")
            }
        }

        @Test func `the doctor reports a wrong --interface, a pulled cable and an unknown network`()
            async throws
        {
            try await Lab.withOffice(of: ["Ada", "Grace"]) { lab in
                try await lab[1].stop()
                try await lab[1].start("--interface", "wlan9")
                #expect(try await lab[1].awaitFinding("wrong-interface").fix.contains("eth0"))
                try await lab[1].stop()
                try await lab[1].start()
                try await lab.meet()

                try lab.unplug(1)
                try await lab[1].awaitFinding("no-network")
                try lab.carryAway(1)
                try await lab[1].awaitFinding("cut-off")
                // A café with the office's subnet is no place to open the firewall.
                try lab[1].closeFirewall()
                #expect(try await lab[1].awaitFinding("cut-off").cause.contains("is unknown"))
            }
        }

        @Test
        func `the doctor reports an unplugged dock's dead route, and its fix restores the LAN`()
            async throws
        {
            try await Lab.withOffice(of: ["Ada", "Grace"]) { lab in
                try lab[1].sh(
                    "sysctl -w net.ipv4.conf.all.rp_filter=1",
                    "ip link add dock0 up type veth peer name dock1",
                    "ip address add 10.77.0.101/24 dev dock0 metric 100",
                    "ip route add 10.77.0.0/24 dev eth0 metric 600",
                    "ip route delete 10.77.0.0/24 dev eth0 proto kernel")
                let finding = try await lab[1].awaitFinding("dead-route")
                #expect(finding.cause.contains("to dock0, which is unplugged"), "\(finding)")
                try lab[1].sh(finding.commands)
                try await lab.meet()
                try await lab[1].awaitFindings(within: .seconds(90))
            }
        }

        @Test func `the doctor says that a machine that answers only ARP is asleep or firewalled`()
            async throws
        {
            try await Lab.withOffice(of: ["Ada", "Grace"]) { lab in
                try await lab[2].stop()
                try lab[2].closeFirewall()
                // An ARP answer counts only if it came some seconds after the daemon stopped.
                let note = try await eventually("Ada has a note", within: .seconds(40)) {
                    () -> Diagnosis.Finding? in
                    try lab[1].forgetNeighbours()
                    let diagnosis = try lab[1].doctor()
                    return diagnosis.codes == ["(colleague-silent)"] ? diagnosis.findings[0] : nil
                }
                #expect(note.cause.contains("asleep") && note.cause.contains("firewall"))
            }
        }
    }
}
