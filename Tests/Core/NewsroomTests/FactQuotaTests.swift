import Redux
import Replication
import TestSupport
import Testing
import Wire

@testable import Newsroom
@testable import NewsroomMembership
@testable import NewsroomValues

/// Which facts are kept when an author signs too many.
@Suite struct FactQuotaTests {
    private let book: FactBook

    init() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1, role: .admin)
        try book.join(12, 3, by: 1)
        self.book = book
    }

    private func fact(_ number: Int, by author: UInt8, _ body: FactBody) -> Fact {
        let id = Bytes32(
            [UInt8](repeating: 60, count: 30) + [UInt8(number / 256), UInt8(number % 256)])
        return Fact(
            id: FactID(id ?? .zero), author: FactBook.key(author), lamport: .zero, body: body,
            statement: SignedStatement(content: [], signature: []))
    }

    private func grants(_ numbers: some Sequence<Int>, by author: UInt8) -> [Fact] {
        numbers.map { fact($0, by: author, .grant(Grant(member: FactBook.key(77)))) }
    }

    private func take(_ facts: [Fact], into set: inout FactSet) -> [Fact] {
        set.mergeWithinQuotas(facts, for: FactBook.key(1), hash: FactBook.hash).added
    }

    @Test(.long)
    func `a stranger's flood of facts is dropped, and members' facts still fit`() throws {
        var set = book.roster(book.facts)
        #expect(take(grants(0..<9_000, by: 150), into: &set).isEmpty)
        var longer = book
        try longer.join(20, 5, by: 1, at: 70)
        longer.remove(30, 3, by: 2)
        #expect(take(longer.facts, into: &set).count == 4)
        #expect(set.roster.orderedIDs == [1, 2, 5].map(FactBook.key))
    }

    @Test func `if an editor signs more facts than allowed, all nodes keep the same ones`() {
        var first = book.roster(book.facts)
        var second = first
        for start in stride(from: 0, to: 600, by: 50) {
            _ = take(grants(start..<start + 50, by: 3), into: &first)
        }
        _ = take(grants((300..<900).reversed(), by: 3), into: &second)
        #expect(first.facts.count == book.facts.count + NewsroomLimits.factsOfEditor)
        let held = first.ordered
        let others = second.ordered
        _ = take(others, into: &first)
        _ = take(held, into: &second)
        #expect(first == second)
        #expect(take(second.ordered, into: &first).isEmpty)
    }

    @Test(.long)
    func `an admin who exceeds the fact quota causes no member to be dropped`() throws {
        var set = book.roster(book.facts)
        var longer = book
        try longer.join(200, 5, by: 2, at: 70)
        _ = take(longer.facts, into: &set)
        let members = set.roster.orderedIDs
        _ = take(grants(0..<NewsroomLimits.factsOfAdmin + 100, by: 2), into: &set)
        #expect(set.facts.values.count { $0.author == FactBook.key(2) } <= 1 + 4_096)
        #expect(set.roster.orderedIDs == members)
    }

    @Test func `only an author's newest key rotation is kept`() {
        var set = book.roster(book.facts)
        let rotations = (2...9).map { generation in
            let rotation = KeyRotation(
                generation: UInt32(generation), commitment: .zero, removed: .zero, boxes: [])
            return fact(generation, by: 2, .newsroomKey(rotation))
        }
        #expect(take(rotations.shuffled(), into: &set) == [rotations[7]])
        #expect(set.roster.newsroomKey == rotations[7].id)
        #expect(take(Array(rotations.dropLast()), into: &set).isEmpty)
    }

    @Test func `a flood of attempts to use one invite is capped, and its admitted member stays`()
        throws
    {
        var longer = book
        longer.invite(40, by: 1)
        try longer.redeem(41, of: 40, by: 5, at: 9)
        longer.admit(41, by: 1)
        var set = longer.roster(longer.facts)
        for id in 100..<140 as Range<UInt8> { try longer.redeem(id, of: 40, by: id, at: 0) }
        #expect(take(longer.facts, into: &set).count == NewsroomLimits.rivalRedemptions)
        #expect(set.roster.includes(FactBook.key(5)))
    }

    @Test func `an editor's fact beyond her quota is refused with the size of the quota`() {
        let editor = Founding.shared.identities[1]
        let time = Time(monotonic: Moment(milliseconds: 0), wall: .unknown)
        let store = Founding.shared.startedStore(of: editor, at: time)
        let limit = NewsroomLimits.factsOfEditor
        // The ids rise, so the last fact is the one over the quota.
        for (index, grant) in grants(0...limit, by: 3).enumerated() {
            let own = Fact(
                id: grant.id, author: editor.member, lamport: grant.lamport, body: grant.body,
                statement: grant.statement)
            let request = RequestID(UInt64(index))
            let effects = store.settle(.command(request, .adopt(own)), at: time)
            #expect(
                effects.contains(.answer(request, index < limit ? .adopted : .full(limit: limit))))
        }
    }
}
