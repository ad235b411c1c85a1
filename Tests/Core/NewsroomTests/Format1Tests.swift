import Replication
import Testing

@testable import Newsroom
@testable import NewsroomMembership
@testable import NewsroomValues

/// Members and voters in a newsroom that was upgraded from format 1.
@Suite struct Format1Tests {
    private let genesis = FactID(FactBook.bytes(200))

    /// The founder, 1, has invited the members up to `last`; member n's invite is fact 2n.
    private func book(members last: UInt8 = 3) throws -> FactBook {
        var book = try FactBook(.quorum)
        for member in 2...last { try book.joinInFormat1(member) }
        return book
    }

    private func keys(_ numbers: UInt8...) -> [MemberID] { numbers.map(FactBook.key) }

    private func voters(_ book: FactBook) -> VoterChain { book.roster(book.facts).voters }

    /// Member 2 proposes that `voters` follow the genesis, and `accepting` accept.
    private func decide(
        _ voters: [MemberID], by accepting: [UInt8], id: UInt8 = 150, in book: inout FactBook
    ) {
        let next = Configuration(
            previous: genesis, voters: voters, floor: LamportStamp(clamping: 50))
        book.add(id, by: 2, at: 60, .configuration(next))
        let acceptance = Acceptance(
            configuration: genesis, ballot: FactBook.stamp(2, 55), next: FactID(FactBook.bytes(id)))
        for voter in accepting { book.add(id + voter, by: voter, at: 61, .acceptance(acceptance)) }
    }

    @Test func `members of format 1 are admitted and vote, in any order of facts`() throws {
        let book = try book()
        #expect(book.roster(book.facts).roster.admitted == keys(1, 2, 3))
        #expect(voters(book).current?.configuration.voters == keys(1, 2, 3))
        #expect(!voters(book).isSettled)
        #expect(book.isOrderFree())
    }

    @Test
    func `a contested invite goes to the lowest stamp, unless the inviter chose another`() throws {
        var book = try book()
        try book.redeem(90, of: 6, by: 9, at: 1)
        book.markFormat1(last: 1)
        #expect(book.members == keys(1, 2, 9))
        #expect(book.roster(book.facts).exclusionReason(of: FactBook.key(3)) == .inviteUsed)
        book.admit(7, by: 1)
        #expect(book.members == keys(1, 2, 3))
        #expect(book.isOrderFree())
    }

    @Test func `a stranger who reuses a code of format 1 displaces no member`() throws {
        var book = try book()
        var known = book.roster(book.facts)
        try book.redeem(90, of: 6, by: 9, at: 1)
        book.markFormat1(last: 1)
        let brought = known.acceptableFacts(Array(book.facts.suffix(1)), from: FactBook.key(9))
        _ = known.mergeWithinQuotas(brought, for: FactBook.key(1), hash: FactBook.hash)
        #expect(known.roster.orderedIDs == keys(1, 2, 3))
    }

    @Test func `an unused invite of format 1 can no longer be redeemed`() throws {
        var book = try book()
        book.invite(80, by: 1)
        book.markFormat1(last: 1)
        try book.redeem(81, of: 80, by: 9, at: 40)
        #expect(book.members == keys(1, 2, 3))
        #expect(book.roster(book.facts).roster.usesLeft.isEmpty)
    }

    @Test func `ratifying the voters takes a majority, not the founder or a minority`() throws {
        for (accepting, isDecided) in [([2, 3], true), ([1], false), ([2], false)]
            as [([UInt8], Bool)]
        {
            var book = try book()
            decide(keys(1, 2, 3), by: accepting, in: &book)
            #expect(voters(book).decided.count == (isDecided ? 2 : 1))
            #expect(voters(book).isSettled == isDecided)
        }
    }

    @Test
    func `a member of format 1 that is discovered late leaves the ratification valid`() throws {
        var book = try book()
        decide(keys(1, 2, 3), by: [2, 3], in: &book)
        let before = voters(book).decided
        try book.joinInFormat1(4)
        #expect(voters(book).decided == before)
        #expect(voters(book).targetVoters == keys(1, 2, 3, 4))
    }

    @Test func `a single member cannot replace the ratified voters`() throws {
        var book = try book()
        decide(keys(1, 2, 3), by: [2, 3], in: &book)
        decide(keys(2), by: [2], id: 100, in: &book)
        #expect(voters(book).current?.configuration.voters == keys(1, 2, 3))
    }

    @Test func `a newcomer can become a voter only after the first voters are ratified`() throws {
        var book = try book()
        try book.join(40, 7, by: 1)
        #expect(voters(book).targetVoters == keys(1, 2, 3))
        decide(keys(1, 2, 3), by: [2, 3], in: &book)
        #expect(voters(book).targetVoters == keys(1, 2, 3, 7))
    }

    @Test
    func `a certificate of format 1 is valid only for stamps up to the ratification`() throws {
        func isCertified(at stamp: UInt64, by signers: [UInt8], in book: FactBook) throws -> Bool {
            let claim = Claim(
                article: try ArticleID("a"), id: FactBook.stamp(2, stamp), term: Term(clamping: 1))
            let acks = signers.map { signer in
                var ack = Ack(
                    member: FactBook.key(signer), article: claim.article, term: claim.term,
                    claim: claim.id, rosterDigest: .zero, rosterSize: 3,
                    statement: SignedStatement(content: [], signature: []))
                ack.format1Newsroom = genesis.digest
                return ack
            }
            return voters(book).certifies(Certificate(acks), claim)
        }
        var book = try book()
        #expect(try isCertified(at: 51, by: [1, 2], in: book))
        #expect(try !isCertified(at: 10, by: [2], in: book))
        #expect(try !isCertified(at: 10, by: [2, 9], in: book))
        decide(keys(1, 2, 3), by: [2, 3], in: &book)
        #expect(try isCertified(at: 50, by: [1, 2], in: book))
        #expect(try !isCertified(at: 51, by: [1, 2], in: book))
    }

    @Test func `a newsroom that was founded in a later format drops facts of format 1`() throws {
        var book = try FactBook()
        try book.join(4, 2, by: 1)
        var known = book.roster(book.facts)
        book.invite(80, by: 2)
        book.markFormat1(last: 1)
        #expect(
            known.mergeWithinQuotas(book.facts, for: FactBook.key(1), hash: FactBook.hash).added
                .isEmpty)
        #expect(known.format1ID == nil)
    }
}

extension FactBook {
    fileprivate mutating func joinInFormat1(_ member: UInt8) throws {
        invite(2 * member, by: 1)
        try redeem(2 * member + 1, of: 2 * member, by: member, at: 20)
        markFormat1(last: 2)
    }

    fileprivate mutating func markFormat1(last count: Int) {
        for index in facts.indices.suffix(count) {
            facts[index].format1Newsroom = FactBook.bytes(200)
        }
    }
}
