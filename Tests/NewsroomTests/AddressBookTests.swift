import Replication
import Testing

@testable import Newsroom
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
