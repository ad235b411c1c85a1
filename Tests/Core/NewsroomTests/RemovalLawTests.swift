import Replication
import TestSupport
import Testing

@testable import Newsroom
@testable import NewsroomMembership
@testable import NewsroomValues

extension FactBook {
    mutating func remove(
        _ id: UInt8, _ target: UInt8, by author: UInt8, at stamp: UInt64 = 50,
        remains: [UInt8] = []
    ) {
        // A listed redemption includes any admission that may have countersigned it.
        let listed = remains.flatMap { id in
            [FactID(FactBook.bytes(id))] + (1...7).map { FactBook.admission(of: id, by: $0) }
        }
        add(
            id, by: author, at: stamp,
            .removal(Removal(member: FactBook.key(target), remains: listed)))
    }

    mutating func grant(_ id: UInt8, _ target: UInt8, by author: UInt8, at stamp: UInt64 = 40) {
        add(id, by: author, at: stamp, .grant(Grant(member: FactBook.key(target))))
    }

    mutating func rotate(
        _ id: UInt8, _ generation: UInt32, by author: UInt8, removed: Bytes32 = .zero
    ) {
        add(
            id, by: author, at: 60,
            .newsroomKey(
                KeyRotation(
                    generation: generation, commitment: FactBook.bytes(id), removed: removed,
                    boxes: [])))
    }

    /// Adds `author` with the invite `id` of `inviter`, who admits it. The redemption has the next
    /// id.
    mutating func join(
        _ id: UInt8, _ author: UInt8, by inviter: UInt8, at stamp: UInt64 = 1, role: Role = .editor
    ) throws {
        invite(id, by: inviter, at: stamp, role: role)
        try redeem(id + 1, of: id, by: author, at: stamp + 1)
        admit(id + 1, by: inviter, at: stamp + 2)
    }

    var roster: Roster { roster(facts).roster }
    func keys(_ numbers: UInt8...) -> [MemberID] { numbers.map(FactBook.key) }
}

@Suite struct RemovalLawTests {
    @Test
    func `removing an admin also removes its unlisted invitee, in any order of facts`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1, role: .admin)
        try book.join(12, 3, by: 2, at: 5)
        book.remove(20, 2, by: 1)
        #expect(book.members == book.keys(1))
        #expect(book.isOrderFree())
    }

    @Test func `if two admins remove each other, the senior stays, in any order of facts`() throws {
        var book = try FactBook()
        book.invite(10, by: 1, role: .admin, uses: 2)
        try book.redeem(11, of: 10, by: 2, at: 5)
        try book.redeem(12, of: 10, by: 3, at: 4)
        book.admit(11, by: 1)
        book.admit(12, by: 1)
        book.remove(20, 3, by: 2, at: 90)
        book.remove(21, 2, by: 3, at: 0)
        #expect(book.members == book.keys(1, 2))
        #expect(book.roster.removed.keys.sorted() == book.keys(3))
        #expect(book.isOrderFree())
        // A redemption with an earlier stamp does not readmit the removed member either.
        try book.redeem(30, of: 10, by: 3, at: 0)
        #expect(book.members == book.keys(1, 2))
    }

    @Test func `if three admins remove each other in a circle, the most senior stays`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1, at: 1, role: .admin)
        try book.join(12, 3, by: 1, at: 2, role: .admin)
        try book.join(14, 4, by: 1, at: 3, role: .admin)
        book.remove(20, 3, by: 2)
        book.remove(21, 4, by: 3)
        book.remove(22, 2, by: 4)
        #expect(book.members == book.keys(1, 2, 4))
    }

    @Test func `an admin can remove an editor, and an editor cannot remove a colleague`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1, role: .admin)
        try book.join(12, 3, by: 1)
        try book.join(14, 4, by: 1)
        book.remove(20, 3, by: 2)
        book.remove(21, 4, by: 3)
        book.remove(22, 2, by: 4)
        book.remove(23, 1, by: 2)
        #expect(book.members == book.keys(1, 2, 4))
    }

    @Test func `a removed admin's later facts are ignored, even if they are backdated`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1, at: 10, role: .admin)
        try book.join(12, 3, by: 2, at: 20)
        try book.join(14, 4, by: 1, at: 21, role: .admin)
        book.remove(20, 2, by: 1, at: 90, remains: [12, 13])
        let settled = book.roster
        #expect(settled.orderedIDs == book.keys(1, 3, 4))
        // These facts are forged later, with stamps that precede all others.
        book.remove(30, 1, by: 2, at: 0)
        book.remove(31, 4, by: 2, at: 0)
        book.grant(32, 3, by: 2, at: 0)
        try book.join(33, 5, by: 2, at: 0)
        try book.redeem(35, of: 12, by: 6, at: 0)
        book.rotate(36, 9, by: 2)
        #expect(book.roster == settled)
    }

    @Test func `a removed key cannot rejoin by any invite or promotion`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1)
        book.remove(20, 2, by: 1, at: 30)
        try book.join(21, 2, by: 1, at: 60)
        try book.redeem(24, of: 10, by: 2, at: 0)
        book.grant(25, 2, by: 1, at: 70)
        #expect(book.members == book.keys(1))
    }

    @Test func `an invite that a removed member used admits nobody else`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1, at: 10)
        try book.join(12, 3, by: 1, role: .admin)
        book.remove(20, 2, by: 3)
        try book.redeem(21, of: 10, by: 7, at: 0)
        #expect(book.members == book.keys(1, 3))
    }

    @Test func `an admin invite that a removed member used admits nobody else`() throws {
        var book = try FactBook()
        try book.join(10, 3, by: 1, at: 3, role: .admin)
        try book.join(12, 2, by: 1, at: 5, role: .admin)
        book.remove(20, 2, by: 3)
        try book.redeem(21, of: 12, by: 7, at: 0)
        book.grant(22, 7, by: 1)
        book.remove(23, 3, by: 7, at: 0)
        #expect(book.members == book.keys(1, 3))
        // Another invite still admits it.
        try book.join(30, 7, by: 1, at: 70)
        #expect(book.members == book.keys(1, 3, 7))
        #expect(book.roster.members[FactBook.key(7)]?.role == .admin)
    }

    @Test func `an unauthorized removal does not change who used an invite`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1, at: 10)
        try book.redeem(12, of: 10, by: 5, at: 40)
        book.remove(20, 5, by: 9)
        book.remove(21, 5, by: 2)
        #expect(book.members == book.keys(1, 2))
    }

    @Test(.long, arguments: 1...80)
    func `no fact by a removed member or a stranger changes the roster`(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        var book = try FactBook()
        func pick(_ range: ClosedRange<UInt8>) -> UInt8 { UInt8.random(in: range, using: &random) }
        for index in 0..<UInt8(30) {
            let author = pick(1...6)
            let stamp = UInt64(pick(0...60))
            switch pick(0...9) {
            case 0...5:
                try book.join(
                    30 + 2 * index, pick(2...7), by: author, at: stamp,
                    role: Bool.random(using: &random) ? .admin : .editor)
            case 6: book.grant(30 + 2 * index, pick(1...7), by: author, at: stamp)
            default:
                let remains = (0..<index).filter { _ in Bool.random(using: &random) }
                book.remove(
                    30 + 2 * index, pick(1...7), by: author, at: stamp,
                    remains: remains.flatMap { [30 + 2 * $0, 31 + 2 * $0] })
            }
        }
        let settled = book.roster
        let outside = settled.removed.keys.sorted().map { $0.key.bytes[0] } + [150]
        for index in 0..<UInt8(8) {
            let author = outside.randomElement(using: &random) ?? 150
            switch pick(0...3) {
            case 0: book.grant(100 + index, pick(1...7), by: author, at: 0)
            case 1: book.rotate(100 + index, 9, by: author)
            case 2: try book.join(110 + 2 * index, pick(8...20), by: author, at: 0)
            default:
                // A member may leave twice, which only changes the fact that is shown for it.
                let target = pick(1...7)
                if target != author { book.remove(100 + index, target, by: author, at: 0) }
            }
        }
        let after = book.roster
        #expect(after == settled, "seed \(seed)")
        let ids = after.orderedIDs.map { $0.key.bytes[0] }
        #expect(ids.contains(1) && Set(after.removed.keys).isDisjoint(with: after.orderedIDs))
    }

    @Test func `an editor can remove herself, and an admin cannot`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1, role: .admin)
        try book.join(12, 3, by: 2)
        try book.join(14, 4, by: 1)
        book.remove(20, 2, by: 2)
        book.remove(21, 4, by: 4)
        book.remove(22, 9, by: 9)
        #expect(book.members == book.keys(1, 2, 3))
        #expect(book.roster.removed.keys.sorted() == book.keys(4))
        book.remove(23, 3, by: 4, at: 0)
        #expect(book.members == book.keys(1, 2, 3))
    }

    @Test func `a member's latest rename applies, unless it follows the member's removal`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1)
        func names(_ name: String) throws -> Names {
            Names(editor: try Text(name, limit: 64), device: try Text("host", limit: 64))
        }
        book.add(20, by: 2, at: 60, .rename(try names("Grace Hopper")))
        book.add(21, by: 2, at: 50, .rename(try names("Grace H.")))
        book.add(22, by: 1, at: 90, .rename(try names("Ada L.")))
        let roster = book.roster
        #expect(roster.members[FactBook.key(2)]?.names == (try names("Grace Hopper")))
        #expect(roster.members[FactBook.key(1)]?.names == (try names("Ada L.")))
        // A removed key cannot change the names under which it is remembered.
        book.remove(30, 2, by: 1, at: 95, remains: [20])
        book.add(31, by: 2, at: 99, .rename(try names("Ada L.")))
        #expect(
            book.roster.removed[FactBook.key(2)]?.member?.names == (try names("Grace Hopper")))
    }

    @Test func `a removed admin's removals stay valid only if its own removal lists them`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1, role: .admin)
        try book.join(12, 3, by: 1)
        try book.join(14, 4, by: 1)
        book.remove(20, 3, by: 2, at: 30)
        book.remove(21, 4, by: 2, at: 31)
        book.remove(22, 2, by: 1, at: 40, remains: [20])
        #expect(book.members == book.keys(1, 4))
    }

    @Test
    func `if an admin and its remover are removed, only invitees that the removals spare stay`()
        throws
    {
        var book = try FactBook()
        try book.join(10, 2, by: 1, role: .admin)
        try book.join(12, 3, by: 2, role: .admin)
        try book.join(14, 4, by: 3)
        try book.join(16, 5, by: 3)
        // The second member removed the third, and the first removes the second.
        book.remove(20, 3, by: 2, remains: [14, 15])
        book.remove(21, 2, by: 1, remains: [12, 13, 20])
        #expect(book.members == book.keys(1, 4))
        // If the second member's removal were not listed, the third and its invitees would still be
        // members.
        book.facts.removeLast()
        book.remove(22, 2, by: 1, remains: [12, 13])
        #expect(book.members == book.keys(1, 3, 4, 5))
    }

    @Test func `if two admins remove a third, its invitee stays only if both removals spare it`()
        throws
    {
        var book = try FactBook()
        try book.join(10, 2, by: 1, at: 1, role: .admin)
        try book.join(12, 3, by: 1, at: 2, role: .admin)
        try book.join(14, 4, by: 3)
        try book.join(16, 5, by: 3)
        book.remove(20, 3, by: 1, remains: [14, 15, 16, 17])
        book.remove(21, 3, by: 2, remains: [14, 15])
        #expect(book.members == book.keys(1, 2, 4))
    }

    @Test func `a promoted admin ranks one step below the admin who promoted it`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1, role: .admin)
        try book.join(12, 3, by: 2)
        book.grant(14, 3, by: 1)
        try book.join(16, 4, by: 3, at: 50)
        let roster = book.roster
        #expect(roster.orderedIDs == book.keys(1, 2, 3, 4))
        #expect(roster.members[FactBook.key(3)]?.role == .admin)
        #expect(roster.members[FactBook.key(3)]?.depth == 1)
        #expect(roster.members[FactBook.key(4)]?.depth == 2)
        book.grant(18, 4, by: 4)
        book.grant(19, 9, by: 1)
        #expect(book.roster.members[FactBook.key(4)]?.role == .editor)
        #expect(book.members == book.keys(1, 2, 3, 4))
    }

    @Test func `an admin appointed by the recovery key is senior to the founder`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1)
        book.grant(14, 2, by: 99)
        book.remove(20, 1, by: 2, at: 50)
        book.remove(21, 2, by: 1, at: 0)
        #expect(book.members == book.keys(2))
        #expect(book.roster.members[FactBook.key(2)]?.role == .admin)
        #expect(book.isOrderFree())
    }

    @Test func `the recovery key cannot add a stranger or remove a member`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1)
        book.grant(14, 7, by: 99)
        book.remove(20, 2, by: 99)
        #expect(book.members == book.keys(1, 2))
    }

    @Test
    func `the admin's key rotation with the highest generation wins, then the lowest id`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1, role: .admin)
        try book.join(12, 3, by: 1)
        book.rotate(30, 2, by: 1)
        book.rotate(29, 2, by: 2)
        book.rotate(28, 7, by: 3)
        #expect(book.roster.newsroomKey == FactID(FactBook.bytes(29)))
        book.remove(40, 2, by: 1)
        #expect(book.roster.newsroomKey == FactID(FactBook.bytes(30)))
        #expect(book.roster(book.facts).needsRotation)
    }

    @Test func `after each removal of a member, the newsroom key is due to be replaced`() throws {
        var book = try FactBook()
        try book.join(10, 2, by: 1)
        #expect(!book.roster(book.facts).needsRotation)
        book.remove(20, 2, by: 1)
        let set = book.roster(book.facts)
        #expect(set.needsRotation)
        book.rotate(21, 2, by: 1, removed: set.removedDigest)
        #expect(!book.roster(book.facts).needsRotation)
        book.remove(22, 9, by: 1)
        #expect(book.roster(book.facts).needsRotation)
    }
}
