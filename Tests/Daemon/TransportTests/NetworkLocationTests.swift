import Testing

@testable import Transport

@Suite struct NetworkLocationTests {
    private func interface(
        _ name: String, _ ipv4: String?, _ reach: Reach = .uplink, gateway: String? = nil
    ) -> NetworkInterface {
        NetworkInterface(
            name: name, index: 2, isLoopback: name == "lo", canMulticast: true, ipv4: ipv4,
            reach: reach, gateway: gateway)
    }

    @Test func `a carrier, an address and a default gateway identify the network location`() {
        let wifi = interface("wlan0", "192.168.1.7", gateway: "0101A8C0")
        let here = NetworkLocation(of: [wifi])
        #expect(here == NetworkLocation(of: [interface("lo", "127.0.0.1", .routable), wifi]))
        for other in [
            interface("wlan0", "192.168.1.7", .noCarrier, gateway: "0101A8C0"),
            interface("wlan0", "192.168.1.8", gateway: "0101A8C0"),
            interface("wlan0", "192.168.1.7", gateway: "FE01A8C0"),
            interface("wlan0", "192.168.1.7"),
        ] {
            #expect(here != NetworkLocation(of: [other]))
        }
        #expect(here != NetworkLocation(of: []))
    }

    @Test func `container interfaces do not change the network location`() {
        let lan = interface("eth0", "192.168.1.7")
        let bridge = interface("docker0", "172.17.0.1", .routable)
        #expect(NetworkLocation(of: [lan]) == NetworkLocation(of: [lan, bridge]))
        #expect(
            NetworkLocation(of: [bridge]) != NetworkLocation(of: []),
            "the only interface still identifies the location")
    }
}
