import Newsroom
import TestSupport
import Testing

@testable import Transport

/// Multicast on the loopback.
struct MulticastTests {
    @Test func `a datagram on the loopback reaches every node, including its sender`() async throws
    {
        let port = Ports.fresh()
        let ada = try Node(multicastPort: port)
        let ben = try Node(multicastPort: port)
        let deaf = try Node(multicastPort: port, multicastEnabled: false)
        try await Node.running(ada, ben, deaf) {
            let longest = [UInt8](repeating: 3, count: NewsroomLimits.datagramBytes)
            try await ada.call { transport in
                transport.multicast([1, 2])
                transport.multicast(longest)
            }
            try await eventually("the datagrams", within: .generous) {
                [ada, ben].allSatisfy { node in
                    node.sources(of: [1, 2]) == ["127.0.0.1"]
                        && node.sources(of: longest) == ["127.0.0.1"]
                }
            }
            let counters = try await ada.call { $0.counters }
            #expect(counters.multicastSent.packets == 2)
            #expect(counters.multicastSent.bytes == 1_202)
            #expect(counters.multicastReceived == counters.multicastSent)
            #expect(deaf.sources(of: [1, 2]).isEmpty)
            #expect(ada.events.contains(.interfacesChanged(["lo"])))
        }
    }

    @Test func `an oversized datagram is neither sent nor accepted`() async throws {
        let port = Ports.fresh()
        let ada = try Node(multicastPort: port)
        let ben = try Node(multicastPort: port)
        try await Node.running(ada, ben) {
            let tooLong = [UInt8](repeating: 3, count: NewsroomLimits.datagramBytes + 1)
            try await ada.call { $0.multicast(tooLong) }
            try await eventually("the drop at the sender", within: .generous) {
                ada.drops == [.unsendableDatagram]
            }
            let path = MulticastPath(
                interface: "lo", index: 1, family: .ipv4(source: "127.0.0.1"))
            #expect(try MulticastSocket(path: path, port: port).send(tooLong))
            try await eventually("the drop at the receiver", within: .generous) {
                ben.drops == [.oversizedDatagram]
            }
        }
    }

    @Test func `daemons on another port or group receive nothing`() async throws {
        let port = Ports.fresh()
        let ada = try Node(multicastPort: port)
        let ben = try Node(multicastPort: port)
        let other = try Node(multicastPort: Ports.fresh())
        try await Node.running(ada, ben, other) {
            let straight = Endpoint(host: "127.0.0.1", port: port)
            try UnicastDatagram.send([66], to: straight)
            try await ada.call { $0.multicast([1]) }
            try await eventually("the datagram", within: .generous) {
                !ben.sources(of: [1]).isEmpty
            }
            #expect(ben.sources(of: [66]).isEmpty)
            #expect(other.sources(of: [1]).isEmpty)
        }
    }

    @Test func `an alias selects its interface, and its own address while it has one`() {
        var lan = NetworkInterface(
            name: "eth0", index: 2, isLoopback: false, canMulticast: true, ipv4: "192.0.2.1")
        lan.aliases = ["eth0:1": "192.0.2.7"]
        let addresses = ["eth0", "eth0:1", "eth0:2"].flatMap {
            NetworkInterface.usable(of: [lan], wanted: [$0]).map(\.ipv4)
        }
        #expect(addresses == ["192.0.2.1", "192.0.2.7", "192.0.2.1"])
    }

    @Test func `by default all real interfaces are used, and the loopback only if there is none`() {
        let lo = NetworkInterface(
            name: "lo", index: 1, isLoopback: true, canMulticast: false, ipv4: "127.0.0.1",
            hasIPv6: true)
        let lan = NetworkInterface(
            name: "eth0", index: 2, isLoopback: false, canMulticast: true, ipv4: "192.0.2.1",
            hasIPv6: true)
        let tunnel = NetworkInterface(
            name: "tun0", index: 3, isLoopback: false, canMulticast: false, ipv4: "192.0.2.9")
        func names(_ wanted: [String], _ all: NetworkInterface...) -> [String] {
            NetworkInterface.usable(of: all, wanted: wanted).map(\.name)
        }
        #expect(names([], lo, lan, tunnel) == ["eth0"])
        #expect(names([], lo, tunnel) == ["lo"])
        #expect(names(["lo"], lo, lan) == ["lo"])
        #expect(names(["gone0"], lo, lan) == [])
        #expect(
            MulticastPath.paths(on: [lo, lan]) == [
                MulticastPath(interface: "lo", index: 1, family: .ipv4(source: "127.0.0.1")),
                MulticastPath(interface: "eth0", index: 2, family: .ipv4(source: "192.0.2.1")),
                MulticastPath(interface: "eth0", index: 2, family: .ipv6, isSending: false),
            ])
    }

    @Test func `interfaces are ordered by how likely they reach colleagues, not by index`() {
        let reaches: [Reach] = [
            .bridged, .noCarrier, .pointToPoint, .linkLocal, .routable, .uplink, .routable,
        ]
        let all = zip(reaches, 1...).map { reach, number in
            NetworkInterface(
                name: "\(reach)\(number)", index: number, isLoopback: false, canMulticast: true,
                reach: reach)
        }
        let order = [
            "uplink6", "routable5", "routable7", "linkLocal4", "pointToPoint3", "noCarrier2",
        ]
        #expect(NetworkInterface.usable(of: all, wanted: []).map(\.name) == order)
        #expect(NetworkInterface.usable(of: all, wanted: ["bridged1"]).map(\.name) == ["bridged1"])
    }
}
