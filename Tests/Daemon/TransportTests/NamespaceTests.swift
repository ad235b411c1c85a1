import NIOCore
import NIOPosix
import Newsroom
import TestSupport
import Testing

@testable import Transport

/// Tests two machines on a private virtual cable, with interfaces that appear, disappear and change
/// address.
@Suite(.timed, .needsNetworkNamespaces)
struct NamespaceTests {
    @Test func `multicast uses IPv4, and IPv6 if there is no IPv4 address`()
        async throws
    {
        try await pair { left, right, ada, ben in
            try await hears(ben, ada, [1]) { Set($0) == ["10.77.0.1"] }
            try left.ip("address delete 10.77.0.1/24 dev lan0")
            try await hears(ben, ada, [2]) { sources in
                sources.contains { $0.hasPrefix("fe80::") && $0.hasSuffix("%lan0") }
            }
        }
    }

    @Test func `the source address of an IPv6 datagram can be dialled`() async throws {
        try await pair { left, right, ada, ben in
            try left.ip("address delete 10.77.0.1/24 dev lan0")
            try right.ip("address delete 10.77.0.2/24 dev lan0")
            try await hears(ada, ben, [2]) { $0.contains { $0.hasPrefix("fe80::") } }
            try await hears(ben, ada, [1]) { $0.contains { $0.hasPrefix("fe80::") } }
            let host = try #require(ben.sources(of: [1]).first { $0.hasPrefix("fe80::") })
            _ = try await ben.link(to: Endpoint(host: host, port: ada.endpoint.port))
            try await eventually("the far side") { ada.linksUp.count == 1 }
            guard case .linkUp(_, _, let source, false) = ada.events.last(where: isLinkUp) else {
                throw NotAsExpected(description: "an inbound linkUp")
            }
            #expect(source.host.hasSuffix("%lan0"))
        }
    }

    @Test func `multicast resumes after an interface goes down and comes back`() async throws {
        try await pair { left, right, ada, ben in
            try await hears(ben, ada, [1]) { $0.contains("10.77.0.1") }
            try left.ip("link set lan0 down")
            try await eventually("the loss") {
                ada.events.last(where: isChange) == .interfacesChanged([])
            }
            try left.ip("link set lan0 up")
            try await eventually("the return") {
                ada.events.last(where: isChange) == .interfacesChanged(["lan0"])
            }
            try await hears(ben, ada, [2]) { $0.contains("10.77.0.1") }
            try await hears(ada, ben, [3]) { $0.contains("10.77.0.2") }
        }
    }

    @Test func `multicast resumes after an interface is deleted and recreated`() async throws {
        try await pair { left, right, ada, ben in
            try await hears(ben, ada, [1]) { $0.contains("10.77.0.1") }
            try left.ip("link delete lan0")
            try left.ip("link add lan0 type veth peer name lan0 netns \(right.name)")
            try plug(left, "10.77.0.1")
            try plug(right, "10.77.0.2")
            try await hears(ben, ada, [2]) { $0.contains("10.77.0.1") }
            try await hears(ada, ben, [3]) { $0.contains("10.77.0.2") }
        }
    }

    @Test func `after a change of address, multicast is sent from the new one`() async throws {
        try await pair { left, right, ada, ben in
            try await hears(ben, ada, [1]) { $0.contains("10.77.0.1") }
            try left.ip("address delete 10.77.0.1/24 dev lan0")
            try left.ip("address add 10.77.0.9/24 dev lan0")
            try await hears(ben, ada, [2]) { $0.contains("10.77.0.9") }
        }
    }

    @Test func `a move to another network is reported`() async throws {
        try await pair { left, right, ada, ben in
            let changes: @Sendable () -> Int = {
                ada.events.count { if case .cardsChanged = $0 { true } else { false } } - 1
            }
            for (count, change) in [
                "route add default via 10.77.0.2", "address delete 10.77.0.1/24 dev lan0",
                "link set lan0 down",
            ].enumerated() {
                try left.ip(change)
                try await eventually(change) { changes() > count }
            }
        }
    }

    @Test func `an unplugged cable closes a link, and does not affect other interfaces`()
        async throws
    {
        try await pair { left, right, ada, ben in
            try left.ip("link add spare0 type veth peer name spare1")
            try left.ip("address add 10.88.0.1/24 dev spare0")
            try left.ip("link set spare0 up")
            let link = try await ada.link(to: Endpoint(host: "10.77.0.2", port: ben.endpoint.port))
            try right.ip("link set lan0 down")
            try await ada.call { $0.send([1], to: link) }
            try await eventually("the end", within: .seconds(12)) { ada.linksDown == [link] }
            try await hears(ada, ada, [2]) { $0.contains("10.88.0.1") }
        }
    }

    @Test func `a named interface is reported as missing until it is up`() async throws {
        try await NetworkNamespace.pair { left, _ in
            let ada = try node(in: left, on: ["lan0"])
            try await Node.running(ada) {
                try await eventually("it is missing") {
                    ada.events.contains(.interfacesMissing(["lan0"]))
                }
                try plug(left, "10.77.0.1")
                try await eventually("it is there") { ada.events.contains(.interfacesMissing([])) }
            }
        }
    }

    @Test func `links are accepted only on named interfaces, including those that appear later`()
        async throws
    {
        try await NetworkNamespace.pair { left, right in
            try plug(right, "10.77.0.2")
            try left.ip("link add spare0 type veth peer name spare0 netns \(right.name)")
            for (side, number) in [(left, 1), (right, 2)] {
                try side.ip("address add 10.88.0.\(number)/24 dev spare0")
                try side.ip("link set spare0 up")
            }
            let ada = try node(in: left, on: ["lan0"])
            let ben = try node(in: right)
            try await Node.running(ada, ben) {
                let spare = Endpoint(host: "10.88.0.1", port: ada.endpoint.port)
                try await ben.call { $0.dial(spare) }
                try await eventually("the refusal") { ben.dialFailures == [.refused] }
                try plug(left, "10.77.0.1")
                let named = Endpoint(host: "10.77.0.1", port: ada.endpoint.port)
                try await eventually("a link over the named one") {
                    try await ben.call { $0.dial(named) }
                    return !ada.linksUp.isEmpty
                }
                try await ben.call { $0.dial(spare) }
                try await eventually("another refusal") {
                    ben.events.count { $0 == .dialFailed(spare, .refused) } == 2
                }
            }
        }
    }

    @Test
    func `with too many interfaces, the one with colleagues is used and omissions are reported`()
        async throws
    {
        try await NetworkNamespace.pair { left, right in
            // Like container interfaces, these share no network with a colleague.
            for number in stride(from: 10, to: 50, by: 2) {
                try left.ip("link add pod\(number + 1) type veth peer name pod\(number)")
                for end in [number, number + 1] { try left.ip("link set pod\(end) up") }
            }
            try left.ip("link delete lan0")
            try left.ip("link add lan0 index 900 type veth peer name lan0 netns \(right.name)")
            try plug(left, "10.77.0.1")
            try plug(right, "10.77.0.2")
            let ada = try node(in: left)
            let ben = try node(in: right)
            try await Node.running(ada, ben) {
                try await hears(ben, ada, [1]) { $0.contains("10.77.0.1") }
                let leftOut = (41..<50).map { "pod\($0)" }
                try await eventually("the omitted interfaces") {
                    ada.events.contains(.interfacesLeftOut(leftOut))
                }
                try left.ip("link delete pod10")
                try await eventually("one pair fewer") {
                    ada.events.contains(.interfacesLeftOut(Array(leftOut.dropFirst(2))))
                }
            }
        }
    }

    @Test func `no route and no response are distinguished from a refusal`() async throws {
        try await pair { left, right, ada, ben in
            let nobody = Endpoint(host: "10.77.0.2", port: 1)
            let noRoute = Endpoint(host: "10.99.0.1", port: 1)
            let noHost = Endpoint(host: "10.77.0.99", port: 1)
            try await ada.call { transport in
                for endpoint in [nobody, noRoute, noHost] { transport.dial(endpoint) }
            }
            try await eventually("the failures") { ada.dialFailures.count == 3 }
            #expect(ada.events.contains(.dialFailed(nobody, .refused)))
            #expect(ada.events.contains(.dialFailed(noRoute, .unreachable)))
            // ARP times out at about the same time as the dial.
            #expect(
                ada.events.contains(.dialFailed(noHost, .timedOut))
                    || ada.events.contains(.dialFailed(noHost, .unreachable)))
        }
    }

    @Test func `IPv4 is used without IPv6, and nothing fails without any interface`()
        async throws
    {
        try await NetworkNamespace.pair { left, right in
            for side in [left, right] { try side.sysctl("net.ipv6.conf.all.disable_ipv6=1") }
            let ada = try node(in: left)
            let ben = try node(in: right)
            try await Node.running(ada, ben) {
                try await ada.call { $0.multicast([1]) }
                try plug(left, "10.77.0.1")
                try plug(right, "10.77.0.2")
                try await hears(ben, ada, [2]) { $0.contains("10.77.0.1") }
                _ = try await ada.link(to: Endpoint(host: "10.77.0.2", port: ben.endpoint.port))
                #expect(ben.sources(of: [2]).allSatisfy { $0 == "10.77.0.1" })
            }
        }
    }

    /// Two nodes on a cable, the left one at 10.77.0.1, the right one at 10.77.0.2.
    private func pair(
        _ body: (NetworkNamespace, NetworkNamespace, Node, Node) async throws -> Void
    ) async throws {
        try await NetworkNamespace.pair { left, right in
            try plug(left, "10.77.0.1")
            try plug(right, "10.77.0.2")
            let ada = try node(in: left)
            let ben = try node(in: right)
            try await Node.running(ada, ben) { try await body(left, right, ada, ben) }
        }
    }

    private func node(in namespace: NetworkNamespace, on interfaces: [String] = []) throws -> Node {
        try Node(interfaces: interfaces, multicastPort: 7947, on: namespace.group)
    }

    private func plug(_ namespace: NetworkNamespace, _ address: String) throws {
        try namespace.ip("address add \(address)/24 dev lan0")
        try namespace.ip("link set lan0 up")
    }

    /// Multicasts repeatedly until the other node receives from the expected sources. An IPv6
    /// address is unusable until duplicate address detection has finished.
    private func hears(
        _ listener: Node, _ speaker: Node, _ bytes: [UInt8], from sources: ([String]) -> Bool
    ) async throws {
        try await eventually("\(bytes) heard") {
            try await speaker.call { $0.multicast(bytes) }
            return sources(listener.sources(of: bytes))
        }
    }

    private func isChange(_ event: TransportEvent) -> Bool {
        if case .interfacesChanged = event { true } else { false }
    }

    private func isLinkUp(_ event: TransportEvent) -> Bool {
        if case .linkUp = event { true } else { false }
    }
}
