import TestSupport
import Testing

@testable import Discovery

@Suite struct DNSMessageTests {
    /// A response that repeats the question, with one PTR record whose names are compressed.
    private static func response(lifetime: UInt8 = 10) -> [UInt8] {
        let header: [UInt8] = [0, 0, 0x84, 0, 0, 1, 0, 1, 0, 0, 0, 0]
        let record: [UInt8] = [
            0xc0, 12, 0, 12, 0, 1, 0, 0, 0, lifetime, 0, 6, 3, 65, 98, 99, 0xc0, 12,
        ]
        let question = [UInt8](DNSMessage.query.dropFirst(header.count))
        return header + question + record
    }

    @Test func `a response yields its instances, and a goodbye or a query yields none`() {
        #expect(DNSMessage.response(Self.response()).instances == ["abc"])
        #expect(DNSMessage.response(Self.response(lifetime: 0)).instances.isEmpty)
        var knownAnswer = Self.response()
        knownAnswer[2] = 0
        #expect(DNSMessage.response(knownAnswer).instances.isEmpty)
    }

    @Test func `a response yields the port and the address in its additional records`() {
        var message = Self.response()
        message[11] = 2
        let instance = UInt8(message.count - 6)
        message += [0xc0, instance, 0, 33, 0, 1, 0, 0, 0, 10, 0, 7, 0, 0, 0, 0, 0x1f, 0x0e, 0]
        message += [0, 0, 1, 0, 1, 0, 0, 0, 10, 0, 4, 10, 0, 0, 2]
        #expect(DNSMessage.response(message).ports == ["abc": 7_950])
        #expect(DNSMessage.response(message).addresses == [[10, 0, 0, 2]])
        for length in message.indices {
            #expect(DNSMessage.response(Array(message.prefix(length))).addresses.isEmpty)
        }
    }

    @Test func `a truncated response, or one with a name compression loop, yields no instances`() {
        var response = Self.response()
        for length in response.indices {
            #expect(DNSMessage.response(Array(response.prefix(length))).instances.isEmpty)
        }
        response[response.count - 1] = UInt8(response.count - 6)
        #expect(DNSMessage.response(response).instances.isEmpty)
    }

    @Test func `a response with any byte changed yields at most one instance`() {
        for index in Self.response().indices {
            let counts = (0...255).map { (byte: UInt8) in
                var response = Self.response()
                response[index] = byte
                return DNSMessage.response(response).instances.count
            }
            #expect(counts.max() == 1)
        }
    }
}

/// Real responders on a LAN of namespaces.
@Suite(
    .serialized, .timed, .needsNetworkNamespaces,
    .enabled(if: LAN.obstacle == nil, "needs avahi-daemon, avahi-utils and dbus"),
    .timeLimit(.minutes(3)))
struct FreshQueryTests {
    private func responders(_ host: LANHost, among tags: [String] = ["m2", "m3", "m"]) throws
        -> [String]
    {
        try host.thread.run { FreshQuery.responders(among: tags, on: ["eth0"]) }
    }

    /// Host 1 asks; host 2 has the embedded responder, and host 3 avahi-daemon.
    private func withBothBackends(_ body: ([LANHost], LANNode) async throws -> Void) async throws {
        try await LAN.with(hosts: 3) { hosts in
            try await hosts[2].startBus()
            try await hosts[2].startAvahi()
            let asker = try hosts[0].node(.embedded, member: "m1")
            _ = try hosts[1].node(.embedded, member: "m2")
            _ = try hosts[2].node(.avahi, member: "m3")
            try await asker.awaitMembers("m2", "m3")
            try await body(hosts, asker)
        }
    }

    private func drop(_ match: String, on host: LANHost) throws {
        try host.run("nft", "flush ruleset")
        try host.run(
            "nft", "table inet t { chain c { type filter hook input priority 0; \(match) drop; }; }"
        )
    }

    @Test func `both backends answer, and a machine that is only in the cache does not`()
        async throws
    {
        try await withBothBackends { hosts, asker in
            #expect(try responders(hosts[0]) == ["m2", "m3"])
            #expect(try responders(hosts[2]) == ["m2", "m3"], "beside an avahi-daemon")
            try hosts[2].run("ip", "link", "set", "eth0", "down")
            #expect(try responders(hosts[0]) == ["m2"])
            #expect(asker.members == ["m2", "m3"])
        }
    }

    @Test func `either unicast or multicast answers are enough, also over IPv6`() async throws {
        try await withBothBackends { hosts, asker in
            // Its browser's queries would add a second reason to hold a record back.
            asker.discovery.stop()
            for isIPv6 in [false, true] {
                if isIPv6 { try hosts[0].run("ip", "-4", "address", "flush", "dev", "eth0") }
                for lost in ["udp dport 5353", "udp dport != 5353"] {
                    try drop(lost, on: hosts[0])
                    // Twice: a responder holds back a record that it has just multicast.
                    for _ in 1...2 {
                        #expect(try responders(hosts[0]) == ["m2", "m3"], "\(lost), \(isIPv6)")
                    }
                }
            }
        }
    }

    @Test func `a daemon that suppresses its first two multicast answers is found`() async throws {
        try await withBothBackends { hosts, asker in
            let service = asker.seen.values.first { $0.memberTag == "m3" }
            let name = try #require(service).name
            asker.discovery.stop()
            try drop("udp dport != 5353", on: hosts[0])
            let thread = hosts[0].thread
            let opened = try thread.run { () -> QuerySocket? in
                let source = LocalAddress.current(on: ["eth0"]).first { !$0.isIPv6 }
                return source.flatMap { QuerySocket(from: $0, joinsGroup: true) }
            }
            let browser = try #require(opened)
            // A query that lists the service as a known answer (RFC 6762, section 7.1).
            let length = UInt8(name.utf8.count)
            var query = DNSMessage.query
            query[7] = 1
            query += [0xc0, 12, 0, 12, 0, 1, 0, 0, 0x11, 0x94, 0, length + 3, length]
            query += Array(name.utf8)
            query += [0xc0, 12]
            browser.send(query)
            async let answered = thread.run { FreshQuery.responders(among: ["m3"], on: ["eth0"]) }
            try await steadily("the browser repeats its query", for: .milliseconds(400)) {
                browser.send(query)
                return true
            }
            let found = try await answered
            #expect(found == ["m3"])
        }
    }

    @Test func `a daemon behind a reflector answers through either firewall, until it has gone`()
        async throws
    {
        try await LAN.with(hosts: 3) { hosts in
            let cable = hosts[0]
            let router = hosts[1]
            let laptop = hosts[2]
            try laptop.run("ip", "link", "delete", "eth0")
            try router.run(
                "ip", "link", "add", "wlan0", "type", "veth", "peer", "name", "eth0", "netns",
                "\(laptop.thread.id)")
            for (host, name, address) in [(router, "wlan0", "1"), (laptop, "eth0", "2")] {
                try host.run("ip", "address", "add", "10.99.0.\(address)/24", "dev", name)
                try host.run("ip", "link", "set", name, "up")
            }
            try await router.startBus()
            try await router.startAvahi(configuration: "[reflector]\nenable-reflector=yes\n")
            _ = try laptop.node(.embedded, member: "m3")
            // The cable's own browser would ignore a service in another subnet.
            try await eventually("the reflector has cached the laptop") { !router.browse().isEmpty }
            #expect(try responders(cable) == ["m3"])
            // The laptop answers by unicast only: the reflector adds its cached record to a
            // multicast query as a known answer.
            try drop("udp dport 5353", on: cable)
            #expect(try responders(cable) == ["m3"])
            try cable.run("nft", "flush ruleset")
            // Without unicast, only the question for its SRV record finds it.
            try drop("udp dport != 5353", on: cable)
            #expect(try responders(cable) == ["m3"])
            let seen = try cable.thread.run { FreshQuery.sightings(on: ["eth0"]) }
            #expect(seen.answers.isEmpty && seen.senders.count == 1)
            // The lid closes, and the router's own interface stays up.
            try laptop.run(
                "nft",
                "table inet t { chain c { type filter hook output priority 0; policy drop; }; }")
            try await eventually("the reflector forgets the SRV record", within: .seconds(135)) {
                try responders(cable).isEmpty
            }
        }
    }

    @Test func `each of many daemons on one machine is found`() async throws {
        try await withBothBackends { hosts, asker in
            let tags = (1...8).map { "0123456789abcde\($0)" }
            for tag in tags { _ = try hosts[2].node(.avahi, member: tag) }
            try await asker.awaitServices("all") { $0.count == tags.count + 2 }
            // Avahi's unicast answer holds only four services, and the browser's queries could
            // suppress the multicast answer.
            asker.discovery.stop()
            #expect(try responders(hosts[0], among: tags) == tags)
        }
    }
}
