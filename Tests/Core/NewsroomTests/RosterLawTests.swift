import Replication
import Testing

@testable import Newsroom
@testable import NewsroomMembership
@testable import NewsroomValues

/// Unsigned facts for tests. The roster evaluation does not check signatures.
struct FactBook {
    var facts: [Fact] = []
    let newsroom = NewsroomID(of: FactID(FactBook.bytes(200)))
    static let expiry = WallTime(millisecondsSinceEpoch: 1_000)

    static func bytes(_ number: UInt8) -> Bytes32 {
        Bytes32(Array(repeating: number, count: Bytes32.count)) ?? .zero
    }

    static func key(_ number: UInt8) -> MemberID { MemberID(bytes(number)) }

    init(_ policy: LockPolicy = .advisory) throws {
        let genesis = Genesis(
            name: try Text("n", limit: 9), policy: policy, recoveryKey: FactBook.bytes(99),
            founder: try FactBook.names(), sealingKey: .zero)
        add(200, by: 1, at: 0, .genesis(genesis))
    }

    static func names() throws -> Names {
        Names(editor: try Text("e", limit: 9), device: try Text("d", limit: 9))
    }

    mutating func add(_ id: UInt8, by author: UInt8, at stamp: UInt64, _ body: FactBody) {
        facts.append(
            Fact(
                id: FactID(FactBook.bytes(id)), author: FactBook.key(author),
                lamport: LamportStamp(clamping: stamp), body: body,
                statement: SignedStatement(content: [id], signature: [])))
    }

    mutating func invite(
        _ id: UInt8, by author: UInt8, at stamp: UInt64 = 1, role: Role = .editor, uses: Int = 1
    ) {
        let invite = Invite(
            inviteKey: FactBook.bytes(id), role: role, expires: FactBook.expiry, uses: uses,
            signature: [])
        add(id, by: author, at: stamp, .invite(invite))
    }

    mutating func redeem(
        _ id: UInt8, of invite: UInt8, by author: UInt8, at stamp: UInt64, wall: Int64 = 10,
        key: UInt8? = nil
    ) throws {
        let redemption = Redemption(
            invite: FactID(FactBook.bytes(invite)), inviteKey: FactBook.bytes(key ?? invite),
            names: try FactBook.names(), redeemed: WallTime(millisecondsSinceEpoch: wall),
            sealingKey: FactBook.bytes(author))
        add(id, by: author, at: stamp, .member(redemption))
    }

    /// Countersigns a redemption.
    mutating func admit(_ redemption: UInt8, by admin: UInt8, at stamp: UInt64 = 30) {
        let id = FactBook.admission(of: redemption, by: admin)
        let body = FactBody.admission(Admission(of: FactID(FactBook.bytes(redemption))))
        facts.append(
            Fact(
                id: id, author: FactBook.key(admin), lamport: LamportStamp(clamping: stamp),
                body: body, statement: SignedStatement(content: [], signature: [])))
    }

    static func admission(of redemption: UInt8, by admin: UInt8) -> FactID {
        let bytes = Array(repeating: redemption, count: Bytes32.count - 1) + [admin ^ 0xFF]
        return FactID(Bytes32(bytes) ?? .zero)
    }

    static func hash(_ bytes: [UInt8]) -> Bytes32 {
        FactBook.bytes(bytes.reduce(7) { ($0 << 3 | $0 >> 5) &+ $1 &* 7 &+ 13 })
    }

    func roster(_ facts: [Fact]) -> FactSet {
        var set = FactSet(newsroom: newsroom)
        for fact in facts { _ = set.merge([fact], hash: FactBook.hash) }
        return set
    }

    /// All orders of up to six facts, or 300 orders of more.
    var orders: [[Fact]] {
        guard facts.count <= 6 else {
            var random = SplitMix64(seed: 1)
            return (0..<300).map { _ in facts.shuffled(using: &random) }
        }
        var orders = [[Fact]]([[]])
        for fact in facts {
            orders = orders.flatMap { order in
                (0...order.count).map { place in
                    var longer = order
                    longer.insert(fact, at: place)
                    return longer
                }
            }
        }
        return orders
    }

    /// Returns whether every order of these facts gives the same state.
    func isOrderFree() -> Bool {
        let expected = roster(facts)
        return orders.allSatisfy { roster($0) == expected }
    }

    var members: [MemberID] { roster(facts).roster.orderedIDs }
}

@Suite struct RosterLawTests {
    @Test func `a contested invite gives the same roster in every order of facts`() throws {
        var book = try FactBook()
        book.invite(10, by: 1)
        try book.redeem(11, of: 10, by: 3, at: 7)
        try book.redeem(12, of: 10, by: 4, at: 6)
        book.admit(11, by: 1)
        #expect(book.members == [1, 3].map(FactBook.key))
        #expect(book.orders.count == 120 && book.isOrderFree())
    }

    @Test
    func `an invite by an invited admin gives the same roster in any order of facts`() throws {
        var book = try FactBook()
        book.invite(10, by: 1, role: .admin)
        try book.redeem(11, of: 10, by: 2, at: 5)
        book.admit(11, by: 1)
        book.invite(12, by: 2)
        try book.redeem(13, of: 12, by: 3, at: 7)
        try book.redeem(14, of: 12, by: 4, at: 6)
        book.admit(14, by: 1)
        #expect(book.members == [1, 2, 4].map(FactBook.key))
        #expect(book.isOrderFree())
    }

    @Test func `rivals for a single-use invite are provisional until an admin admits one`() throws {
        var book = try FactBook()
        book.invite(10, by: 1)
        try book.redeem(11, of: 10, by: 5, at: 4)
        let alone = book.roster(book.facts).roster
        #expect(alone.provisional == [FactBook.key(5)] && alone.overused.isEmpty)
        try book.redeem(12, of: 10, by: 4, at: 0)
        let contested = book.roster(book.facts).roster
        #expect(contested.orderedIDs == [1, 4, 5].map(FactBook.key))
        #expect(contested.overused == [FactID(FactBook.bytes(10)): [4, 5].map(FactBook.key)])
        book.admit(11, by: 1)
        let settled = book.roster(book.facts).roster
        #expect(settled.orderedIDs == [1, 5].map(FactBook.key) && settled.provisional.isEmpty)
        #expect(settled.overused == contested.overused)
        #expect(book.roster(book.facts).exclusionReason(of: FactBook.key(4)) == .inviteUsed)
        #expect(book.roster(book.facts).needsRotation, "it may know the newsroom's key")
    }

    @Test(arguments: 1...40)
    func `a backdated redemption never displaces an admitted member`(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        var book = try FactBook()
        book.invite(10, by: 1, uses: 2)
        try book.redeem(101, of: 10, by: 50, at: 40, wall: 900)
        try book.redeem(102, of: 10, by: 51, at: 40, wall: 900)
        book.admit(101, by: 1)
        book.admit(102, by: 1)
        let members = book.members
        for id in 20..<40 as Range<UInt8> {
            try book.redeem(
                id, of: 10, by: UInt8.random(in: 2...99, using: &random),
                at: UInt64.random(in: 0...3, using: &random), wall: 0)
        }
        #expect(book.members == members, "seed \(seed)")
    }

    @Test
    func `if admins admit rivals for one invite, the inviter decides, then the senior admin`()
        throws
    {
        var book = try FactBook()
        try book.join(10, 2, by: 1, at: 1, role: .admin)
        try book.join(12, 3, by: 1, at: 2, role: .admin)
        book.invite(20, by: 3, at: 3)
        try book.redeem(21, of: 20, by: 5, at: 4)
        try book.redeem(22, of: 20, by: 6, at: 4)
        // A stamp can be forged, but an admin's seniority cannot.
        book.admit(21, by: 2, at: 90)
        book.admit(22, by: 1, at: 91)
        #expect(book.members == [1, 2, 3, 6].map(FactBook.key))
        book.admit(21, by: 3, at: 92)
        #expect(book.members == [1, 2, 3, 5].map(FactBook.key))
        #expect(book.isOrderFree())
    }

    @Test func `a key that has tried a used code can still join with a new one`() throws {
        var book = try FactBook()
        book.invite(20, by: 1, at: 3)
        try book.redeem(21, of: 20, by: 5, at: 4)
        book.admit(21, by: 1)
        try book.redeem(22, of: 20, by: 6, at: 5)
        book.invite(23, by: 1, at: 6)
        let held = book.roster(book.facts)
        try book.redeem(24, of: 23, by: 6, at: 7)
        let brought = Array(book.facts.suffix(1))
        #expect(held.acceptableFacts(brought, from: FactBook.key(6)) == brought)
    }

    @Test
    func `a second admitted user of a single-use invite is excluded, and the key rotated`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1, at: 1, role: .admin)
        book.invite(20, by: 1, at: 3)
        try book.redeem(21, of: 20, by: 5, at: 4)
        book.admit(21, by: 2)
        var held = book.roster(book.facts)
        try book.redeem(22, of: 20, by: 6, at: 4)
        book.admit(22, by: 1)
        #expect(book.members == [1, 2, 6].map(FactBook.key) && !held.needsRotation)
        _ = held.merge(held.acceptableFacts(book.facts, from: FactBook.key(6)), hash: FactBook.hash)
        #expect(held.roster.orderedIDs == [1, 2, 5].map(FactBook.key))
        #expect(held.exclusionReason(of: FactBook.key(6)) == .inviteUsed && held.needsRotation)
    }

    @Test
    func `a provisional admin's invites and removals count only once it is admitted`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1)
        book.invite(20, by: 1, at: 0, role: .admin)
        try book.redeem(21, of: 20, by: 7, at: 0)
        book.remove(22, 2, by: 7, at: 0)
        try book.join(23, 8, by: 7, at: 0)
        #expect(book.members == [1, 2, 7].map(FactBook.key))
        #expect(book.roster(book.facts).roster.members[FactBook.key(7)]?.role == .editor)
        book.admit(21, by: 1)
        #expect(book.members == [1, 7, 8].map(FactBook.key))
    }

    @Test func `an admin cannot remove the admin who admitted it`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1, at: 9, role: .admin)
        book.invite(20, by: 1, at: 0, role: .admin)
        try book.redeem(21, of: 20, by: 7, at: 0)
        book.admit(21, by: 2)
        book.remove(22, 2, by: 7)
        #expect(book.members == [1, 2, 7].map(FactBook.key))
        book.remove(23, 7, by: 2)
        #expect(book.members == [1, 2].map(FactBook.key))
    }

    @Test func `a withdrawn invite keeps its admitted members, and admits no more`() throws {
        var book = try FactBook()
        book.invite(10, by: 1, uses: 3)
        try book.redeem(11, of: 10, by: 5, at: 4)
        book.admit(11, by: 1)
        book.add(12, by: 1, at: 50, .withdrawal(FactID(FactBook.bytes(10))))
        try book.redeem(13, of: 10, by: 6, at: 0)
        #expect(book.members == [1, 5].map(FactBook.key))
        #expect(book.roster(book.facts).exclusionReason(of: FactBook.key(6)) == .inviteWithdrawn)
        #expect(book.isOrderFree())
    }

    @Test func `a member that redeems an invite twice takes only one of its uses`() throws {
        var book = try FactBook()
        book.invite(10, by: 1, uses: 2)
        try book.redeem(11, of: 10, by: 5, at: 1)
        try book.redeem(12, of: 10, by: 5, at: 2)
        try book.redeem(13, of: 10, by: 6, at: 3)
        #expect(book.members == [1, 5, 6].map(FactBook.key))
    }

    @Test func `an invite by an editor or a stranger admits nobody`() throws {
        var book = try FactBook()
        book.invite(10, by: 1)
        try book.redeem(11, of: 10, by: 2, at: 5)
        book.invite(12, by: 2)
        try book.redeem(13, of: 12, by: 3, at: 6)
        book.invite(14, by: 9)
        try book.redeem(15, of: 14, by: 4, at: 7)
        #expect(book.members == [1, 2].map(FactBook.key))
    }

    @Test func `a redemption after the expiry or with the wrong key admits nobody`() throws {
        var book = try FactBook()
        book.invite(10, by: 1, uses: 3)
        try book.redeem(11, of: 10, by: 2, at: 5, wall: 1_001)
        try book.redeem(12, of: 10, by: 3, at: 5, wall: 1_000)
        try book.redeem(13, of: 10, by: 4, at: 5, key: 99)
        #expect(book.members == [1, 3].map(FactBook.key))
    }

    @Test func `a member that redeems another invite keeps its role and seniority`() throws {
        var book = try FactBook()
        book.invite(10, by: 1)
        try book.redeem(11, of: 10, by: 2, at: 5)
        book.invite(12, by: 1, at: 8, role: .admin)
        try book.redeem(13, of: 12, by: 2, at: 9)
        try book.redeem(14, of: 12, by: 1, at: 1)
        let roster = book.roster(book.facts).roster
        #expect(roster.orderedIDs == [1, 2].map(FactBook.key))
        #expect(roster.members[FactBook.key(1)]?.depth == 0)
        #expect(roster.members[FactBook.key(2)]?.role == .editor)
    }
}
