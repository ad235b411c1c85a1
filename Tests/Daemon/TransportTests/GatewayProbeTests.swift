import Newsroom
import TestSupport
import Testing

@testable import Transport

/// Tests a machine and its router on a private virtual cable.
@Suite(.timed, .needsNetworkNamespaces)
struct GatewayProbeTests {
    private let probe = GatewayProbe(interfaces: [])
    private let office = LocalNetwork(subnet: "10.77.0.0/24", gateway: "02:00:00:00:0a:01")

    private func routed(
        _ body: (_ machine: NetworkNamespace, _ router: NetworkNamespace) async throws -> Void
    ) async throws {
        try await NetworkNamespace.pair { machine, router in
            try router.ip("link set lan0 address \(office.gateway)")
            try router.sysctl("net.ipv4.icmp_ratelimit=0")
            for (side, number) in [(machine, 1), (router, 254)] {
                try side.ip("link set lo up")
                try side.ip("address add 10.77.0.\(number)/24 dev lan0")
                try side.ip("address add fe80::\(number)/64 dev lan0 nodad")
                try side.ip("link set lan0 up")
            }
            try machine.ip("route add default via 10.77.0.254")
            try await eventually("the carrier is up") {
                try machine.run { probe.interfaceNames } == ["lan0"]
            }
            try await body(machine, router)
        }
    }

    private func survey(_ machine: NetworkNamespace) throws -> [GatewayProbe.Answer] {
        try machine.run { probe.survey().answers }
    }

    /// Adds an nftables rule.
    private func filter(_ side: NetworkNamespace, hook: String, _ rule: String) throws {
        let chain = "chain c { type filter hook \(hook) priority 0; \(rule); }"
        _ = try side.run { try Command.run("nft", "table inet t { \(chain); }") }
    }

    @Test func `a router that answers by ICMP is reported as just confirmed`() async throws {
        try await routed { machine, _ in
            // As dhcpcd and systemd-networkd add it.
            try machine.ip("route add 10.77.0.254/32 dev lan0")
            // A static entry is never confirmed, so only ICMP can be the proof.
            try machine.ip("neighbour replace 10.77.0.254 lladdr \(office.gateway) dev lan0")
            let start = ContinuousClock.now
            let answers = try survey(machine)
            #expect(answers.map(\.network) == [office])
            #expect(answers.allSatisfy { $0.age <= .now - start })
            #expect(try machine.run { GatewayProbe(interfaces: ["lo"]).survey().answers }.isEmpty)
        }
    }

    @Test func `a router that sends no ICMP is reported with the age of its neighbour entry`()
        async throws
    {
        try await routed { machine, router in
            try filter(router, hook: "input", "udp dport 33434 drop")
            let start = ContinuousClock.now
            #expect(try survey(machine).map(\.network) == [office])
            let age = try #require(try survey(machine).first).age
            #expect(age > .milliseconds(1_800) && age < .now - start + .milliseconds(100))
        }
    }

    @Test(arguments: [
        ("reject", true, false), ("drop", true, false),
        ("ip daddr 10.77.0.254 reject", true, false), ("ip daddr 10.77.0.2 reject", false, false),
        ("udp dport != 7947 reject", false, true), ("ip daddr != 10.77.0.254 reject", true, false),
    ])
    func `a local firewall defeats the probes, although ARP confirms the router`(
        rule: String, isBlocked: Bool, canSend: Bool
    ) async throws {
        try await routed { machine, _ in
            let peer = Endpoint(host: "10.77.0.2", port: 7_947)
            #expect(try survey(machine).count == 1 && machine.run { probe.canSend(to: peer) })
            try filter(machine, hook: "output", rule)
            let result = try machine.run { probe.survey() }
            #expect(result.isBlocked == isBlocked && result.answers.isEmpty == isBlocked)
            #expect(try machine.run { probe.canSend(to: peer) } == canSend)
            #expect(try machine.run { probe.networks } == [office])
        }
    }

    @Test(arguments: [
        (["route add default nexthop via 10.77.0.253 nexthop via 10.77.0.254"], "10.77.0.0/24"),
        (
            ["nexthop add id 1 via 10.77.0.254 dev lan0", "route add default nhid 1"],
            "10.77.0.0/24"
        ),
        (["route add default via 10.77.0.254 table 100"], "10.77.0.0/24"),
        (["route add 192.0.2.1/32 via 10.77.0.254"], "10.77.0.0/24"),
        (["route add 0.0.0.0/0 via inet6 fe80::254 dev lan0"], "fe80::254/128"),
        (
            ["route add ::/0 nexthop via fe80::253 dev lan0 nexthop via fe80::254 dev lan0"],
            "fe80::/64"
        ),
        (
            [
                "address flush dev lan0", "address add 10.77.0.1/32 dev lan0",
                "route add default via 10.77.0.254 dev lan0 onlink",
            ], "10.77.0.254/32"
        ),
        (
            [
                "address flush dev lan0", "address add 10.77.0.1/24 dev lan0 label lan0:1",
                "address add 10.99.0.1/24 dev lan0", "route add default via 10.77.0.254",
            ], "10.77.0.0/24"
        ),
    ])
    func `the router is found with unusual routes and address configurations`(
        commands: [String], subnet: String
    ) async throws {
        try await routed { machine, _ in
            try machine.ip("route delete default")
            for command in commands { try machine.ip(command) }
            let network = LocalNetwork(subnet: subnet, gateway: office.gateway)
            try await eventually("it answers") { try survey(machine).map(\.network) == [network] }
            let peer = Endpoint(host: "10.77.0.2", port: 7_947)
            let isOnLink = subnet != "10.77.0.254/32"
            #expect(try machine.run { probe.network(of: peer) } == (isOnLink ? network : nil))
        }
    }

    @Test func `when the router is replaced, the old one stops being reported and the new one is`()
        async throws
    {
        try await routed { machine, router in
            #expect(try survey(machine).map(\.network) == [office])
            var watch = GatewayWatch()
            let changed = {
                try machine.run { watch.detectsChange(on: try NetworkInterface.scan()) }
            }
            #expect(try !changed())
            try router.ip("link set lan0 address 02:00:00:00:0b:01")
            #expect(try (1...3).map { _ in try survey(machine).count } == [1, 1, 0])
            // The kernel takes up to a minute to expire the old entry.
            try machine.ip("neighbour flush dev lan0")
            #expect(try !changed())
            #expect(try survey(machine).map(\.network.gateway) == ["02:00:00:00:0b:01"])
            #expect(try [changed(), changed()] == [true, false])
        }
    }

    @Test func `a router that does not exist, or whose cable is unplugged, is not reported`()
        async throws
    {
        try await routed { machine, router in
            try machine.ip("route add default via 10.77.0.253 metric 5")
            #expect(try survey(machine).map(\.network) == [office])
            try router.ip("link set lan0 down")
            try await eventually("the carrier is lost") {
                try machine.run { probe.interfaceNames }.isEmpty
            }
            #expect(try survey(machine).isEmpty)
        }
    }

    @Test func `an IPv6 gateway counts where there is no IPv4 gateway`() async throws {
        try await routed { machine, _ in
            try machine.ip("address add 2001:db8::1/64 dev lan0 nodad")
            try machine.ip("address add fd77::1/64 dev lan0 nodad")
            try machine.ip("route add ::/0 via fe80::254 dev lan0")
            #expect(try survey(machine).map(\.network) == [office])
            try machine.ip("route delete default")
            try machine.ip("neighbour replace fe80::254 lladdr \(office.gateway) dev lan0")
            let network = LocalNetwork(subnet: "fd77::/64", gateway: office.gateway)
            try await eventually("it answers") { try survey(machine).map(\.network) == [network] }
        }
    }

    @Test func `only another machine on the same link identifies the network`() async throws {
        try await routed { machine, _ in
            func network(of host: String) throws -> LocalNetwork? {
                try machine.run { probe.network(of: Endpoint(host: host, port: 7_947)) }
            }
            #expect(try network(of: "10.77.0.2") == nil, "the gateway is not in the table yet")
            _ = try survey(machine)
            try machine.ip("link add vpn0 up type veth peer name vpn1")
            try machine.ip("route add 10.77.0.3/32 dev vpn0")
            for host in ["10.77.0.2", "fe80::2%lan0"] {
                #expect(try network(of: host) == office, "\(host)")
            }
            for host in [
                "10.77.0.1", "fe80::1%lan0", "127.0.0.1", "10.78.0.2", "10.77.0.3", "a", "",
            ] {
                #expect(try network(of: host) == nil, "\(host)")
            }
        }
    }
}
