import Testing

@testable import Discovery

@Suite struct SightingTableTests {
    private let txt = TXTRecord(newsroomTag: "n", memberTag: "m")

    private func key(
        _ name: String, interface: Int32 = 2, family: Int32 = 0, session: Int = 1
    ) -> SightingKey {
        SightingKey(session: session, interface: interface, family: family, name: name)
    }

    private func resolved(_ address: String, port: UInt16 = 1) -> ResolvedService {
        ResolvedService(txt: txt, port: port, address: address)
    }

    private func found(
        _ name: String, _ addresses: [String], port: UInt16 = 1
    ) -> DiscoveryEvent {
        .found(
            DiscoveredService(
                name: name, newsroomTag: "n", memberTag: "m", addresses: addresses, port: port))
    }

    @Test func `sightings of the same service are combined into one list of addresses`() {
        var table = SightingTable()
        #expect(table.record(resolved("10.0.0.1"), at: key("a")) == found("a", ["10.0.0.1"]))
        #expect(
            table.record(resolved("fe80::1%eth0"), at: key("a", family: 1))
                == found("a", ["10.0.0.1", "fe80::1%eth0"]))
        #expect(table.record(resolved("10.0.0.1"), at: key("a", interface: 3)) == nil)
        #expect(table.record(resolved("10.0.0.2"), at: key("b")) == found("b", ["10.0.0.2"]))
    }

    @Test func `a service is reported lost only when its last sighting is removed`() {
        var table = SightingTable()
        _ = table.record(resolved("10.0.0.1"), at: key("a"))
        _ = table.record(resolved("::1"), at: key("a", family: 1))
        #expect(table.remove(key("a")) == found("a", ["::1"]))
        #expect(table.remove(key("a")) == nil)
        #expect(table.remove(key("a", family: 1)) == .lost(name: "a"))
        #expect(table.remove(key("a", family: 1)) == nil)
        #expect(table.count == 0)
    }

    @Test func `when a service changes its port, addresses seen with the old port are dropped`() {
        var table = SightingTable()
        _ = table.record(resolved("10.0.0.1"), at: key("a"))
        _ = table.record(resolved("::1"), at: key("a", family: 1))
        #expect(
            table.record(resolved("10.0.0.1", port: 2), at: key("a"))
                == found("a", ["10.0.0.1"], port: 2))
        #expect(
            table.record(resolved("::1", port: 2), at: key("a", family: 1))
                == found("a", ["10.0.0.1", "::1"], port: 2))
    }

    @Test func `when a browsing session ends, services that another session sees are kept`() {
        var table = SightingTable()
        for name in ["c", "b", "a"] { _ = table.record(resolved("10.0.0.1"), at: key(name)) }
        #expect(table.record(resolved("10.0.0.1"), at: key("b", session: 2)) == nil)
        #expect(table.removeAll(session: 1) == [.lost(name: "a"), .lost(name: "c")])
        #expect(table.removeAll(session: 2) == [.lost(name: "b")])
    }

    @Test func `a full table ignores new services, and still updates known ones`() {
        var table = SightingTable(capacity: 1)
        _ = table.record(resolved("10.0.0.1"), at: key("a"))
        #expect(table.record(resolved("10.0.0.2"), at: key("b")) == nil)
        #expect(table.record(resolved("10.0.0.3"), at: key("a")) == found("a", ["10.0.0.3"]))
        #expect(table.count == 1)
    }
}
