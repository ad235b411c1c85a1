import Redux
import Replication
import Testing
import Wire

@testable import Newsroom
@testable import NewsroomMembership
@testable import NewsroomPeers
@testable import NewsroomValues

@Suite("Which links are kept, and which addresses are dialled") struct LinkTableTests {
    private let founding = Founding.shared
    private let start = Moment(milliseconds: 0)

    private func member(_ index: Int) -> MemberID { founding.identities[index].member }

    private func endpoint(_ index: Int, port: UInt16 = 7_947) -> Endpoint {
        Endpoint(host: "10.0.0.\(index)", port: port)
    }

    /// Opens a link to a member, and receives a hello with its instance.
    private func open(
        _ id: UInt64, to other: MemberID, at endpoint: Endpoint, isDialled: Bool, run: UInt64 = 1,
        in table: inout LinkTable
    ) {
        let instance = Instance(start: LamportStamp(clamping: run), nonce: 0)
        table.open(
            LinkID(id), Link(member: other, endpoint: endpoint, isDialled: isDialled, since: start))
        table.hear(
            Hello(
                tag: .zero, instance: instance, lamport: .zero,
                factsDigest: .zero, port: endpoint.port, digestHint: 0), on: LinkID(id))
        _ = table.greet(LinkID(id), at: start)
    }

    @Test("If two members have two links, both sides close the same one")
    func bothSidesKeepTheSameLink() {
        let lower = min(member(0), member(1))
        let higher = max(member(0), member(1))
        for isFirstLowers in [false, true] {
            // The first link is dialled by one side, the second by the other.
            var low = LinkTable()
            var high = LinkTable()
            for (id, isLowersDial) in [(UInt64(1), isFirstLowers), (2, !isFirstLowers)] {
                open(id, to: higher, at: endpoint(2), isDialled: isLowersDial, in: &low)
                open(id, to: lower, at: endpoint(1), isDialled: !isLowersDial, in: &high)
            }
            let surplus = LinkID(isFirstLowers ? 2 : 1)
            #expect(
                low.prune(after: LinkID(2), of: lower, isBehind: false, isCovered: { _ in true })
                    == surplus)
            #expect(
                high.prune(after: LinkID(2), of: higher, isBehind: false, isCovered: { _ in true })
                    == surplus)
        }
    }

    @Test(arguments: [false, true])
    func `a failed dial backs off, unless its member has returned meanwhile`(hasReturned: Bool) {
        var book = AddressBook()
        book.learn(endpoint(1), member: member(1), at: start)
        book.dialling(endpoint(1))
        if hasReturned { book.hasten(member(1), at: start + .seconds(2)) }
        let timeout = start + .seconds(3)
        var random = SplitMix64(seed: 1)
        book.failed(endpoint(1), at: timeout)
        let due = book.due(at: timeout, using: &random) { _ in true }
        #expect(due == (hasReturned ? [endpoint(1)] : []))
        book.dialling(endpoint(1))
        book.failed(endpoint(1), at: timeout)
        let dueAgain = book.due(at: timeout, using: &random) { _ in true }
        #expect(dueAgain.isEmpty)
    }

    @Test("A restarted member's newer link replaces its last run's")
    func aNewRunReplacesTheLast() {
        var table = LinkTable()
        open(1, to: member(1), at: endpoint(1), isDialled: true, run: 1, in: &table)
        open(2, to: member(1), at: endpoint(1), isDialled: false, run: 2, in: &table)
        #expect(
            table.prune(after: LinkID(2), of: member(0), isBehind: false, isCovered: { _ in true })
                == LinkID(1))
        #expect(
            table.prune(after: LinkID(1), of: member(0), isBehind: false, isCovered: { _ in true })
                == nil)
    }

    @Test("Links to two machines with one key both stay, and the newer run's is used")
    func bothCopiesStayLinked() {
        var table = LinkTable()
        open(1, to: member(1), at: endpoint(1), isDialled: true, run: 1, in: &table)
        open(2, to: member(1), at: endpoint(2), isDialled: false, run: 2, in: &table)
        #expect(
            table.prune(after: LinkID(2), of: member(0), isBehind: false, isCovered: { _ in true })
                == nil)
        #expect(table.direct(to: member(1)) == LinkID(2))
    }

    @Test("With too many links, the newest is closed, or an older one if it was needed to sync")
    func fewDialledLinksStay() {
        var table = LinkTable()
        var random = SplitMix64(seed: 1)
        let last = NewsroomLimits.activeLinks + 1
        for index in 1...last {
            open(UInt64(index), to: member(index), at: endpoint(index), isDialled: true, in: &table)
        }
        let id = LinkID(UInt64(last))
        #expect(
            table.prune(after: id, of: member(0), isBehind: false, isCovered: { _ in true }) == id)
        #expect(
            table.prune(after: id, of: member(0), isBehind: true, isCovered: { _ in true }) == nil)
        let surplus = table.caughtUp(on: id, using: &random, isCovered: { _ in true })
        #expect(surplus != nil && surplus != id)
        #expect(
            table.caughtUp(on: id, using: &random, isCovered: { _ in true }) == nil,
            "that is asked once")
    }

    @Test("Each member is dialled at one address, and a linked member is not dialled")
    func membersAreDialledOnce() {
        var table = LinkTable()
        var random = SplitMix64(seed: 1)
        open(1, to: member(1), at: endpoint(1), isDialled: false, in: &table)
        for address in 2...3 {
            table.addresses.learn(endpoint(address), member: member(2), at: start)
        }
        func dial(at moment: Moment) -> [Endpoint] {
            table.dial(as: member(0), [:], .empty, at: moment, using: &random).endpoints
        }
        let dialled = dial(at: start)
        #expect(dialled == [endpoint(2)] || dialled == [endpoint(3)])
        #expect(dial(at: start + .seconds(60)).isEmpty, "the dial is under way")
        for endpoint in dialled { table.addresses.failed(endpoint, at: start) }
        #expect(dial(at: start) == [endpoint(2), endpoint(3)].filter { !dialled.contains($0) })
    }

    @Test("The reason for a newcomer's refusal is kept while it retries")
    func aRefusalOutlivesTheNextGreeting() {
        var table = LinkTable()
        let roster = Roster(
            newsroom: founding.newsroom,
            facts: Dictionary(uniqueKeysWithValues: founding.facts(2).map { ($0.id, $0) }))
        open(1, to: member(1), at: endpoint(1), isDialled: true, in: &table)
        table.end(
            LinkID(1), because: .inviteExpired, roster, at: Time(monotonic: start, wall: .unknown))
        open(2, to: member(1), at: endpoint(1), isDialled: true, in: &table)
        #expect(table.lastJoinRejection?.refusal == .inviteExpired)
    }

    @Test(
        "A refused join records how far the peer's clock is ahead, unless that overflows",
        arguments: [(Int64(3_000), Span?.some(.seconds(2))), (.min, nil)])
    func aRefusalHasTheClockLead(wall: Int64, lead: Span?) {
        var table = LinkTable()
        table.open(
            LinkID(1), Link(member: member(1), endpoint: endpoint(1), isDialled: true, since: start)
        )
        table.hear(
            Hello(
                tag: .zero, instance: Instance(start: .zero, nonce: 0), lamport: .zero,
                factsDigest: .zero, port: 7_947, digestHint: 0,
                wall: WallTime(millisecondsSinceEpoch: wall)), on: LinkID(1))
        let now = Time(monotonic: start, wall: WallTime(millisecondsSinceEpoch: 1_000))
        table.recordRejection(.inviteExpired, on: LinkID(1), at: now)
        #expect(table.lastJoinRejection?.refusal == .inviteExpired)
        #expect(table.lastJoinRejection?.clockLead == lead)
    }

    @Test("A member can connect however many strangers do")
    func strangersTakeNoMembersRoom() {
        let time = Time(monotonic: start, wall: .unknown)
        let store = founding.store(of: founding.identities[0], at: time)
        var boot = Boot(member: member(0), newsroom: founding.newsroom, facts: founding.facts(2))
        boot.entropy = 7
        store.settle(.started(boot), at: time)
        func linkUp(_ id: UInt64, to other: MemberID) -> [Effect] {
            store.dispatch(
                TimedAction(at: time, .linkUp(LinkID(id), other, endpoint(9), isDialled: false)))
        }
        // The other identities are not in this roster.
        for id in 1...UInt64(NewsroomLimits.links) { _ = linkUp(id, to: member(2)) }
        #expect(store.state.node.drops[.linkCap] == nil)
        let refused = linkUp(100, to: member(3))
        #expect(refused.contains(.close(LinkID(100))))
        _ = linkUp(101, to: member(1))
        #expect(store.state.peers.linkTable.links[LinkID(101)]?.member == member(1))
        #expect(store.state.node.drops[.linkCap] == 1)
    }

    @Test("mDNS addresses are limited in total and per host, and failed ones are evicted")
    func discoveredAddressesAreFew() {
        var book = AddressBook()
        func discover(_ host: Int, port: Int, of member: MemberID? = nil) -> Bool {
            let endpoint = Endpoint(host: "10.0.0.\(host)", port: UInt16(port))
            return book.take(DiscoveredAddress(endpoint, of: member), at: start)
        }
        let ofOneHost = (1...NewsroomLimits.discoveredPerHost + 1).map { discover(0, port: $0) }
        #expect(ofOneHost.dropLast().allSatisfy { $0 } && ofOneHost.last == false)
        for host in 1...NewsroomLimits.discoveredAddresses - NewsroomLimits.discoveredPerHost {
            #expect(discover(host, port: 1))
        }
        #expect(!discover(200, port: 1))
        book.failed(endpoint(1, port: 1), at: start)
        #expect(discover(200, port: 1) && book.addresses[endpoint(1, port: 1)] == nil)
        let ofMember = (1...NewsroomLimits.discoveredPerMember + 1).map {
            discover(201, port: $0, of: member(1))
        }
        #expect(ofMember.dropLast().allSatisfy { $0 } && ofMember.last == false)
        #expect(!discover(202, port: 1, of: member(1)) && discover(202, port: 1, of: member(2)))
    }

    @Test("An address with port 0 is never dialled")
    func portZero() {
        var book = AddressBook()
        var random = SplitMix64(seed: 1)
        let closed = Endpoint(host: "10.0.0.1", port: 0)
        #expect(book.met(member(1), at: closed, isDialled: false, now: start).isEmpty)
        _ = book.take(DiscoveredAddress(closed, of: member(1)), at: start)
        _ = book.configure([closed], at: start)
        let due = book.due(at: start, using: &random) { _ in true }
        #expect(due.isEmpty)
    }

    @Test("An mDNS result does not change a known address")
    func aHintIsNoKnowledge() {
        var book = AddressBook()
        _ = book.met(member(1), at: endpoint(1), isDialled: true, now: start)
        let isTaken = book.take(DiscoveredAddress(endpoint(1), of: member(2)), at: start)
        #expect(isTaken)
        #expect(book.addresses[endpoint(1)]?.member == member(1))
    }
}
