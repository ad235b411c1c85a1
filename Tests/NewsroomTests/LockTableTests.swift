import Replication
import Testing

@testable import Newsroom
@testable import NewsroomClaims
@testable import NewsroomLocking
@testable import NewsroomValues

/// Which promises and ended claims a node keeps.
@Suite struct LockTableTests {
    private let article: ArticleID
    private let members = (0..<2).map { number in
        MemberID(Bytes32(Array(repeating: UInt8(number), count: Bytes32.count)) ?? .zero)
    }

    init() throws { article = try ArticleID("front-page") }

    private func claim(_ member: Int, _ number: UInt64) -> Claim {
        Claim(
            article: article,
            id: StampID(lamport: LamportStamp(clamping: number), member: members[member]),
            term: Term(clamping: number))
    }

    @Test("With too many promises, the oldest is deleted, but never a claimant's newest")
    func cappedPromises() {
        var table = LockTable()
        let count = UInt64(NewsroomLimits.promisedTerms)
        table.promise(claim(0, 1))
        for number in 2...count + 1 { table.promise(claim(1, number)) }
        let kept = table.promises[article]?.keys.sorted()
        #expect(kept == ([1] + Array(3...count + 1)).map { Term(clamping: $0) })
        #expect(table.mayHavePromised(Term(clamping: 2), of: article))
        #expect(!table.mayHavePromised(Term(clamping: count + 2), of: article))
    }

    @Test("Promises are deleted once all their claims have ended, and the top stamp is kept")
    func forgottenPromises() {
        var table = LockTable()
        for number in 1...2 { table.promise(claim(Int(number) - 1, UInt64(number))) }
        let open = table.forgetPromises { $0.member == members[0] }
        #expect(open.isEmpty)
        let records = table.forgetPromises { _ in true }
        #expect(records == [.forgotten(LamportStamp(clamping: 2)), .forgetPromises(article)])
        #expect(table.promises.isEmpty && table.forgotten == LamportStamp(clamping: 2))
    }

    @Test("An article is listed for each claimant until her claim is released or disappears")
    func claimedArticles() {
        var table = LockTable()
        func set(_ member: Int, _ claim: Claim?) -> [Set<ArticleID>] {
            let contender = claim.map { Contender(claim: $0, isEstablished: false) }
            table.set(
                members[member], to: contender, for: article, under: LockPolicy.advisory.rules)
            return members.prefix(2).map { table.articles(claimedBy: $0) }
        }
        var released = claim(0, 1)
        released.status = .released
        #expect(set(0, claim(0, 1)) == [[article], []])
        #expect(set(1, claim(1, 2)) == [[article], [article]])
        #expect(set(0, released) == [[], [article]])
        #expect(set(1, nil) == [[], []])
        #expect(set(0, nil) == [[], []] && table == LockTable())
    }

    @Test("A lock whose entry disappears is remembered until its holder resends or releases it")
    func vanishedLock() {
        var table = LockTable()
        let (rules, start) = (LockPolicy.advisory.rules, Moment.distantPast)
        func set(_ member: Int, _ claim: Claim?) {
            let lock = table.lock(of: article)
            let contender = claim.map { Contender(claim: $0, isEstablished: false) }
            table.set(members[member], to: contender, for: article, under: rules)
            table.track(lock, of: article, at: start)
        }
        func released(_ member: Int, _ number: UInt64) -> Claim {
            var claim = claim(member, number)
            claim.status = .released
            return claim
        }
        set(0, claim(0, 2))
        #expect(table.vanished.isEmpty)
        set(0, nil)
        // Other members' claims of the article change nothing, and neither does a copy's old claim.
        set(1, released(1, 3))
        set(0, released(0, 1))
        #expect(table.vanished[article]?.claim == claim(0, 2).id)
        set(0, released(0, 2))
        #expect(table.vanished.isEmpty)
    }
}
