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
        var promises = Promises()
        let count = UInt64(NewsroomLimits.promisedTerms)
        promises.add(claim(0, 1))
        for number in 2...count + 1 { promises.add(claim(1, number)) }
        let kept = promises[article]?.keys.sorted()
        #expect(kept == ([1] + Array(3...count + 1)).map { Term(clamping: $0) })
        #expect(promises.mayHavePromised(Term(clamping: 2), of: article))
        #expect(!promises.mayHavePromised(Term(clamping: count + 2), of: article))
    }

    @Test("Promises are deleted once all their claims have ended, and the top stamp is kept")
    func forgottenPromises() {
        var promises = Promises()
        for number in 1...2 { promises.add(claim(Int(number) - 1, UInt64(number))) }
        let open = promises.forget(outside: LockTable()) { $0.member == members[0] }
        #expect(open.isEmpty)
        let records = promises.forget(outside: LockTable()) { _ in true }
        #expect(records == [.forgotten(LamportStamp(clamping: 2)), .forgetPromises(article)])
        #expect(promises.byArticle.isEmpty && promises.forgotten == LamportStamp(clamping: 2))
    }

    @Test func `a table that disagrees with the claims breaks its invariant`() {
        let mine = claim(0, 1)
        let empty = LockTable()
        var table = empty
        table.set(
            mine.member, to: Contender(claim: mine, isEstablished: false), for: article,
            under: LockPolicy.quorum.rules)
        #expect(table.isValid)

        var rounds = QuorumRounds()
        rounds.trackPending(mine, of: mine.member, for: article)
        #expect(
            rounds.isValid(in: table, of: members[1]) && !rounds.isValid(in: empty, of: members[1]))
        #expect(!rounds.isValid(in: table, of: mine.member), "her own claim needs an attempt")

        var acks = AdvisoryAcks()
        acks.count(members[1], for: PlainAck(article: article, claim: mine.id))
        #expect(!acks.isValid(in: empty))

        var tombstones = Tombstones(limits: RetentionPolicy())
        #expect(tombstones.isValid(in: table, of: mine.member))
        tombstones.add(article, at: .distantPast)
        #expect(!tombstones.isValid(in: table, of: mine.member))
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
        let rules = LockPolicy.advisory.rules
        let start = Moment.distantPast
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
