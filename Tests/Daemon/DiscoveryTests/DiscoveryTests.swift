import TestSupport
import Testing

@testable import Discovery

/// Tests real responders on a LAN of network namespaces, one test at a time.
@Suite(
    .serialized, .timed, .needsNetworkNamespaces,
    .enabled(if: LAN.obstacle == nil, "needs avahi-daemon, avahi-utils and dbus"),
    .timeLimit(.minutes(3)))
struct LANDiscoveryTests {
    @Test func `three embedded responders find each other's IPv4 and IPv6 addresses`() async throws
    {
        try await LAN.with(hosts: 3) { hosts in
            let nodes = try hosts.map { try $0.node(.embedded, member: "m\($0.number)") }
            try await nodes[0].awaitMembers("m2", "m3")
            try await nodes[1].awaitMembers("m1", "m3")
            try await nodes[2].awaitMembers("m1", "m2")
            try await nodes[0].awaitServices("both addresses of both") { services in
                services.allSatisfy { service in
                    service.addresses.count == 2 && service.addresses[0].hasPrefix("10.88.0.")
                        && service.addresses[1].hasPrefix("fe80::")
                        && service.addresses[1].hasSuffix("%eth0")
                }
            }
            #expect(
                nodes[0].seen.values.allSatisfy { $0.port == 7_947 && $0.newsroomTag == "room" })
        }
    }

    @Test func `a stopped responder disappears promptly, and reports no more events`() async throws
    {
        try await LAN.with(hosts: 2) { hosts in
            let first = try hosts[0].node(.embedded, member: "m1")
            let second = try hosts[1].node(.embedded, member: "m2")
            try await first.awaitMembers("m2")
            try await second.awaitMembers("m1")
            second.discovery.stop()
            let events = second.eventCount
            second.discovery.stop()
            try await first.awaitMembers(within: .seconds(4))
            #expect(second.eventCount == events)
        }
    }

    @Test func `hosts with avahi-daemon and with the embedded responder find each other`()
        async throws
    {
        try await LAN.with(hosts: 3) { hosts in
            for host in hosts.prefix(2) {
                try await host.startBus()
                try await host.startAvahi()
            }
            let nodes = [
                try hosts[0].node(.avahi, member: "m1"),
                try hosts[1].node(.auto, member: "m2"),
                try hosts[2].node(.embedded, member: "m3"),
            ]
            try await nodes[0].awaitMembers("m2", "m3")
            try await nodes[1].awaitMembers("m1", "m3")
            try await nodes[2].awaitMembers("m1", "m2")
            try await nodes[1].awaitBackend(.avahi)
            try await eventually("avahi-browse shows our records") {
                let lines = hosts[0].browse()
                return (1...3).allSatisfy { number in
                    lines.contains {
                        $0.hasSuffix(";7947;\"v=1\" \"n=room\" \"m=m\(number)\"")
                    }
                }
            }
            nodes[0].discovery.stop()
            try await nodes[2].awaitMembers("m2", within: .seconds(4))
        }
    }

    @Test func `auto mode switches backends as avahi-daemon and D-Bus stop and start`() async throws
    {
        try await LAN.with(hosts: 2) { hosts in
            let watcher = try hosts[0].node(.embedded, member: "m1")
            let node = try hosts[1].node(.auto, member: "m2")
            try await node.awaitBackend(.embedded, within: .promptly)
            try await watcher.awaitMembers("m2")

            try await hosts[1].startBus()
            try await hosts[1].startAvahi()
            try await node.awaitBackend(.avahi)
            try await watcher.awaitMembers("m2")

            hosts[1].kill("avahi-daemon")
            try await node.awaitBackend(.embedded)
            try await hosts[1].startAvahi()
            try await node.awaitBackend(.avahi)

            hosts[1].kill("dbus-daemon")
            try await node.awaitBackend(.embedded)
            hosts[1].kill("avahi-daemon")
            try await hosts[1].startBus()
            try await hosts[1].startAvahi()
            try await node.awaitBackend(.avahi)
            try await watcher.awaitServices("the newest service") { services in
                services.contains { $0.memberTag == "m2" }
            }
            // The node never lost the other host, despite the changes on its own host.
            #expect(node.lost == [])
            #expect(node.members == ["m1"])
        }
    }

    @Test func `after avahi-daemon restarts, the service is announced again and no peer is lost`()
        async throws
    {
        try await LAN.with(hosts: 2) { hosts in
            let watcher = try hosts[0].node(.embedded, member: "m1")
            try await hosts[1].startBus()
            try await hosts[1].startAvahi()
            let node = try hosts[1].node(.avahi, member: "m2")
            try await node.awaitMembers("m1")
            let events = node.eventCount
            hosts[1].kill("avahi-daemon")
            try await eventually("the killed service is reported lost") { node.eventCount > events }
            try await hosts[1].startAvahi()
            try await node.awaitBackend(.avahi)
            try await watcher.awaitServices("a second announcement") { services in
                services.contains { $0.memberTag == "m2" && $0.name.contains("-2-") }
            }
            #expect(node.lost == [])
        }
    }

    @Test func `responders whose names collide end up with distinct names`() async throws {
        try await LAN.with(hosts: 5) { hosts in
            let watcher = try hosts[4].node(.embedded, member: "m5")
            // With the same member and run number, the first two nodes conflict on the host name
            // and the others on the service name.
            for host in hosts[0..<2] { _ = try host.node(.embedded, member: "twin", run: 7) }
            for host in hosts[2..<4] {
                try await host.startBus()
                try await host.startAvahi()
                _ = try host.node(.avahi, member: "twin", run: 7)
            }
            try await watcher.awaitServices("four names, four addresses", within: .seconds(30)) {
                services in
                services.count == 4
                    && Set(services.compactMap(\.addresses.first))
                        == Set(
                            hosts.prefix(4).map(\.address))
            }
        }
    }

    @Test func `a peer's new address is reported, and the peer is not reported lost`() async throws
    {
        try await LAN.with(hosts: 2) { hosts in
            let first = try hosts[0].node(.embedded, member: "m1")
            _ = try hosts[1].node(.embedded, member: "m2")
            try await first.awaitMembers("m2")
            try hosts[1].run("ip", "address", "add", "10.88.0.77/16", "dev", "eth0")
            try hosts[1].run("ip", "address", "del", "\(hosts[1].address)/24", "dev", "eth0")
            try await first.awaitServices("the new address") { services in
                services.contains {
                    $0.addresses.contains("10.88.0.77") && !$0.addresses.contains("10.88.0.2")
                }
            }
            #expect(first.lost == [])
        }
    }

    @Test(arguments: [DiscoveryMode.embedded, .avahi])
    func `a member on the skip list is discovered only after it is taken off the list`(
        mode: DiscoveryMode
    )
        async throws
    {
        try await LAN.with(hosts: 3) { hosts in
            try await hosts[0].startBus()
            if mode == .avahi { try await hosts[0].startAvahi() }
            let first = try hosts[0].node(mode, member: "m1")
            first.discovery.skipResolving(memberTags: ["m2"])
            _ = try hosts[1].node(.embedded, member: "m2")
            let third = try hosts[2].node(.embedded, member: "m3")
            try await third.awaitMembers("m1", "m2")
            try await first.awaitMembers("m3")
            first.discovery.skipResolving(memberTags: ["m3"])
            try await first.awaitMembers("m2", "m3")
            #expect(first.lost == [])
        }
    }

    @Test func `services with an invalid TXT record are ignored`() async throws {
        try await LAN.with(hosts: 2) { hosts in
            try await hosts[1].startBus()
            try await hosts[1].startAvahi()
            let long = String(repeating: "a", count: 65)
            let bad = [["v=1", "n=a"], ["v=1", "n=\(long)", "m=b"], [], ["v=9", "n=a", "m=b"]]
            for (number, txt) in bad.enumerated() {
                let words = ["avahi-publish-service", "bad\(number)", serviceType, "1"] + txt
                try hosts[1].start("bad\(number)", words)
            }
            try hosts[1].start(
                "good", ["avahi-publish-service", "good", serviceType, "1", "v=1", "n=a", "m=b"])
            try await eventually("all are on the network") {
                Set(hosts[1].browse().map { $0.split(separator: ";")[3] }).count == 5
            }
            let node = try hosts[0].node(.embedded, member: "m1")
            try await node.awaitMembers("b")
            #expect(Array(node.seen.keys) == ["good"])
        }
    }

    @Test func `two responders find each other on the loopback interface alone`() async throws {
        try await LAN.with(hosts: 1) { hosts in
            let first = try hosts[0].node(.embedded, member: "m1", interfaces: ["lo"])
            let second = try hosts[0].node(.embedded, member: "m2", interfaces: ["lo"])
            try await first.awaitMembers("m2")
            try await second.awaitMembers("m1")
            // IPv4 only: Linux has no route for IPv6 multicast on this interface.
            #expect(first.seen.values.first?.addresses == ["127.0.0.1"])
        }
    }

    @Test func `discovery uses only the configured interfaces`() async throws {
        try await LAN.with(hosts: 2) { hosts in
            try await hosts[0].startBus()
            try await hosts[0].startAvahi()
            let other = try hosts[1].node(.embedded, member: "m3")
            let dummy = try hosts[0].node(.avahi, member: "m1", interfaces: ["dummy9"])
            let named = try hosts[0].node(.avahi, member: "m2", interfaces: ["eth0"])
            try await named.awaitMembers("m3")
            try await other.awaitMembers("m2")
            #expect(dummy.members == [])
        }
    }

    @Test func `the embedded responder and avahi-daemon both work on the same host`() async throws {
        try await LAN.with(hosts: 2) { hosts in
            let node = try hosts[0].node(.embedded, member: "m1")
            let other = try hosts[1].node(.embedded, member: "m2")
            try await node.awaitMembers("m2")
            try await hosts[0].startBus()
            try await hosts[0].startAvahi()
            try hosts[0].start(
                "service", ["avahi-publish-service", "neighbour", "_ipp._tcp", "631"])
            try await eventually("avahi-daemon publishes") {
                let text = try? hosts[0].run(
                    "avahi-browse", "--resolve", "--parsable", "--terminate", "_ipp._tcp")
                return text?.contains(";host1.local;") ?? false
            }
            try await other.awaitMembers("m1")
            #expect(other.lost == [])
        }
    }
}
