import Replication
import Testing
import Wire

@testable import Newsroom
@testable import NewsroomMembership
@testable import NewsroomPeers
@testable import NewsroomValues

/// Which addresses a node remembers, and which it dials first.
@Suite struct AddressBookTests {
    private let bo = MemberID(.zero)
    private let now = Moment.distantPast + .seconds(1)

    private func address(_ number: Int, port: UInt16 = 7_947) -> Endpoint {
        Endpoint(host: "10.0.0.\(number)", port: port)
    }

    private func next(in book: inout AddressBook, source: Endpoint? = nil) -> [Endpoint] {
        var random = SplitMix64(seed: 1)
        return book.due(at: now + .seconds(60), using: &random, beaconSource: { _ in source }) {
            _ in true
        }
    }

    @Test func `a fourth link evicts the oldest of its IP family, but no configured address`() {
        var book = AddressBook()
        _ = book.configure([address(9)], at: now)
        let ipv6 = Endpoint(host: "fe80::1%eth0", port: 7_947)
        for endpoint in [address(9), ipv6, address(1), address(2), address(3), address(1)] {
            #expect(book.met(bo, at: endpoint, isDialled: false, now: now) == [.peer(bo, endpoint)])
        }
        _ = book.take(DiscoveredAddress(address(8), of: bo), at: now)
        let records = book.met(bo, at: address(4), isDialled: true, now: now)
        #expect(records == [.forgetPeer(address(2)), .peer(bo, address(4))])
        #expect(book.addresses[address(2)] == nil && book.addresses.count == 6)
    }

    @Test(arguments: [true, false])
    func `only a dialled link replaces another port of its host`(isDialled: Bool) {
        var book = AddressBook()
        let old = address(1, port: 8_000)
        _ = book.met(bo, at: old, isDialled: true, now: now)
        let records = book.met(bo, at: address(1), isDialled: isDialled, now: now)
        #expect(records.contains(.forgetPeer(old)) == isDialled)
        #expect((book.addresses[old] == nil) == isDialled)
    }

    @Test func `the source of her beacons does not wait for another dial, unless it has failed`() {
        var book = AddressBook()
        _ = book.met(bo, at: address(1), isDialled: true, now: now)
        book.dialling(address(1))
        book.learn(address(2), member: bo, at: now)
        #expect(next(in: &book).isEmpty)
        #expect(next(in: &book, source: address(2)) == [address(2)])
        book.dialling(address(2))
        book.failed(address(2), at: now)
        #expect(next(in: &book, source: address(2)).isEmpty)
    }

    @Test func `after a link over IPv6, one IPv4 source of her beacons is kept, unconfirmed`() {
        var book = AddressBook()
        let ipv6 = Endpoint(host: "fe80::1%wlan0", port: 7_947)
        _ = book.met(bo, at: address(1, port: 40_000), isDialled: true, now: now)
        for number in 1...2 { book.learn(address(number), member: bo, at: now) }
        #expect(book.keep(beaconSource: address(1), of: bo).isEmpty)
        _ = book.met(bo, at: ipv6, isDialled: true, now: now)
        #expect(book.keep(beaconSource: ipv6, of: bo).isEmpty)
        #expect(book.keep(beaconSource: address(1), of: bo) == [.peer(bo, address(1))])
        #expect(book.keep(beaconSource: address(2), of: bo).isEmpty)
        #expect(book.addresses[address(1)]?.isKept == true)
        #expect(book.latestLinks[bo] == ipv6)
        #expect(!book.confirmedEndpoints(of: bo).contains(address(1)))
    }

    @Test func `after a start, her newest address of each IP family is retried for good`() {
        let founding = Founding.shared
        let facts = Dictionary(uniqueKeysWithValues: founding.facts(2).map { ($0.id, $0) })
        let stored =
            [address(1), address(2)] + [1, 2].map { Endpoint(host: "fd00::\($0)", port: 1) }
        var boot = Boot(
            member: founding.identities[0].member, newsroom: founding.newsroom, facts: [])
        for endpoint in stored { boot.peers[endpoint] = founding.identities[1].member }
        boot.peersOldestFirst = stored
        var book = AddressBook()
        _ = book.restore(boot, Roster(newsroom: founding.newsroom, facts: facts), at: now)
        #expect(stored.map { book.addresses[$0]?.isKept } == [false, true, false, true])
    }

    @Test func `a source that is stored for another member stays hers`() {
        var book = AddressBook()
        let cy = Founding.shared.identities[1].member
        _ = book.met(cy, at: address(1), isDialled: true, now: now)
        _ = book.met(
            bo, at: Endpoint(host: "fe80::1%wlan0", port: 7_947), isDialled: true, now: now)
        book.learn(address(1), member: bo, at: now)
        #expect(book.keep(beaconSource: address(1), of: bo).isEmpty)
    }

    @Test func `the fewest failures go first, then the beacon's source, then the newest link`() {
        var book = AddressBook()
        for number in 1...3 { _ = book.met(bo, at: address(number), isDialled: true, now: now) }
        _ = book.take(DiscoveredAddress(address(8), of: bo), at: now)
        var order: [Endpoint] = []
        for _ in 1...4 {
            order += next(in: &book, source: address(1))
            book.dialling(order[order.count - 1])
            #expect(next(in: &book).isEmpty, "one dial at a time")
            book.failed(order[order.count - 1], at: now)
        }
        #expect(order == [1, 3, 2, 8].map { address($0) })
    }
}
