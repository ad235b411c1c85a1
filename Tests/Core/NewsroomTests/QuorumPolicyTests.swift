import Replication
import Testing

@testable import Newsroom
@testable import NewsroomClaims
@testable import NewsroomLocking
@testable import NewsroomValues

private func key(_ number: UInt8) -> MemberID {
    MemberID(Bytes32(Array(repeating: number, count: Bytes32.count)) ?? .zero)
}

private func id(_ member: UInt8, _ stamp: UInt64) -> StampID {
    StampID(lamport: LamportStamp(clamping: stamp), member: key(member))
}

private func term(_ number: UInt64) -> Term { Term(clamping: number) }

private func contender(
    _ member: UInt8, term: UInt64, at stamp: UInt64, names: [StampID] = [],
    released: Bool = false, certified: Bool = false, takes: Bool = false
) throws -> Contender {
    let claim = Claim(
        article: try ArticleID("a"), id: id(member, stamp), term: Term(clamping: term),
        supersedes: names, status: released ? .released : .held, isTakeover: takes)
    return Contender(claim: claim, isEstablished: certified)
}

@Suite struct QuorumDecidingTests {
    @Test func `a pending claim never has the lock, whatever its term`() throws {
        let pending = try contender(1, term: 9, at: 9)
        #expect(QuorumPolicy.deciding([pending]) == nil)
        let certified = try contender(2, term: 1, at: 1, certified: true)
        #expect(QuorumPolicy.deciding([pending, certified]) == certified)
    }

    @Test func `the certified claim of the highest term wins, whether held or released`() throws {
        let older = try contender(1, term: 1, at: 1, certified: true)
        let newer = try contender(2, term: 2, at: 2, released: true, certified: true)
        #expect(QuorumPolicy.deciding([older, newer]) == newer)
        #expect(QuorumPolicy.deciding([newer, older]) == newer)
        var again = try contender(2, term: 3, at: 4).claim
        again.past = PastClaim(lamport: newer.claim.id.lamport, term: term(2))
        let replaced = Contender(claim: again, isEstablished: false, isPastEstablished: true)
        let decider = QuorumPolicy.deciding([older, replaced])?.claim
        #expect(decider?.id == newer.claim.id, "what it took over does not decide again")
        #expect(decider?.isHeld == false)
        let unproven = Contender(claim: again, isEstablished: false)
        #expect(QuorumPolicy.deciding([older, unproven]) == older)
    }
}

@Suite struct QuorumSettlingTests {
    private func settle(_ mine: Contender, _ rivals: Contender...) -> Settlement {
        let node = HolderKnowledge()
        let settlement = QuorumPolicy.settle(mine, among: [mine] + rivals, knowing: node)
        let reversed = rivals.reversed() + [mine]
        #expect(QuorumPolicy.settle(mine, among: reversed, knowing: node) == settlement)
        return settlement
    }

    @Test func `of two certified claims of one term, the later one withdraws as a tie`() throws {
        let mine = try contender(1, term: 2, at: 5, certified: true)
        let rival = try contender(2, term: 2, at: 4, released: true, certified: true)
        #expect(settle(mine, rival) == .withdraw(to: rival.claim, .tie))
    }

    @Test
    func `a certified holder loses to a higher term only if that claim is certified`() throws {
        let mine = try contender(1, term: 2, at: 5, certified: true)
        #expect(settle(mine) == .keep)
        #expect(settle(mine, try contender(2, term: 3, at: 9)) == .keep)
        #expect(settle(mine, try contender(2, term: 1, at: 3, certified: true)) == .keep)
        #expect(settle(mine, try contender(2, term: 2, at: 9, certified: true)) == .keep)
        let taker = try contender(
            2, term: 3, at: 9, names: [id(1, 5)], certified: true, takes: true)
        #expect(settle(mine, taker) == .withdraw(to: taker.claim, .takenOver))
        let successor = try contender(2, term: 3, at: 9, names: [id(1, 5)], certified: true)
        #expect(settle(mine, successor) == .withdraw(to: successor.claim, .away))
        let later = try contender(2, term: 3, at: 9, certified: true)
        #expect(settle(mine, later) == .withdraw(to: later.claim, .away))
        let ended = try contender(2, term: 3, at: 9, released: true, certified: true)
        #expect(settle(mine, ended) == .withdraw(to: ended.claim, .away))
    }

    @Test func `a pending claim withdraws for a holder that it does not supersede`() throws {
        let holder = try contender(2, term: 1, at: 3, certified: true)
        let mine = try contender(1, term: 2, at: 5)
        #expect(settle(mine, holder) == .withdraw(to: holder.claim, .outvoted))
        let taking = try contender(1, term: 2, at: 5, names: [id(2, 3)])
        #expect(settle(taking, holder) == .keep)
        let ended = try contender(2, term: 1, at: 3, released: true, certified: true)
        #expect(settle(mine, ended) == .keep)
    }

    @Test
    func `a pending claim withdraws for a certified one of the same or a higher term`() throws {
        for other in [2, 3] as [UInt64] {
            for released in [false, true] {
                let winner = try contender(
                    2, term: other, at: 9, released: released, certified: true)
                let mine = try contender(1, term: 2, at: 5, names: [id(2, 9)])
                #expect(settle(mine, winner) == .withdraw(to: winner.claim, .outvoted))
            }
        }
    }

    @Test func `of two pending claims, the higher term continues, and then the lower id`() throws {
        let mine = try contender(1, term: 2, at: 5)
        let above = try contender(2, term: 3, at: 9)
        #expect(settle(mine, above) == .withdraw(to: above.claim, .outvoted))
        #expect(settle(mine, try contender(2, term: 1, at: 1)) == .keep)
        let earlier = try contender(2, term: 2, at: 4)
        #expect(settle(mine, earlier) == .withdraw(to: earlier.claim, .outvoted))
        #expect(settle(mine, try contender(2, term: 2, at: 6)) == .claimAgain(naming: []))
        #expect(
            settle(mine, try contender(2, term: 2, at: 5)) == .claimAgain(naming: []),
            "lower member")
        let given = try contender(2, term: 2, at: 4, released: true)
        #expect(
            settle(mine, given) == .claimAgain(naming: []),
            "its term may be promised to nobody's claim")
        let end = LamportStamp.max.value
        let last = try contender(1, term: end, at: 5)
        #expect(settle(last, try contender(2, term: end, at: 6)) == .keep, "not for ever")
    }

    @Test func `of any two pending claims, exactly one withdraws`() throws {
        for (one, other) in pairs(of: [1, 2, 3]) {
            for (early, late) in pairs(of: [4, 5]) {
                let first = try contender(1, term: one, at: early)
                let second = try contender(2, term: other, at: late)
                let fates = [settle(first, second), settle(second, first)].map { fate in
                    if case .withdraw = fate { true } else { false }
                }
                #expect(fates[0] != fates[1])
            }
        }
    }

    private func pairs(of numbers: [UInt64]) -> [(UInt64, UInt64)] {
        numbers.flatMap { one in numbers.map { (one, $0) } }
    }
}

@Suite struct QuorumJudgingTests {
    private func judge(
        _ claim: Contender, promises: [Term: StampID] = [:], _ known: Contender...,
        under configuration: Configuration = Configuration(previous: nil, voters: []),
        heard: UInt64 = 0
    ) -> AckDecision {
        var contenders = [claim.claim.member: claim]
        for contender in known { contenders[contender.claim.member] = contender }
        return QuorumPolicy.judge(
            claim.claim, under: configuration, promises: promises, contenders: contenders
        ) { _ in LamportStamp(clamping: heard) }
    }

    private func refused(_ claims: [StampID], outranked: Bool) -> AckDecision {
        .refuse(VoteConflicts(claims: claims, isOutranked: outranked))
    }

    @Test func `an unopposed claim is acknowledged, also when it is repeated`() throws {
        let claim = try contender(1, term: 2, at: 5)
        #expect(judge(claim) == .acknowledge)
        #expect(judge(claim, promises: [term(2): id(1, 5)]) == .acknowledge)
    }

    @Test func `a claim is refused if its term or a higher one is promised to another`() throws {
        let claim = try contender(1, term: 2, at: 5)
        let ended = try contender(2, term: 2, at: 3, released: true)
        #expect(judge(claim, promises: [term(2): id(2, 3)], ended) == refused([], outranked: true))
        #expect(judge(claim, promises: [term(3): id(2, 3)], ended) == refused([], outranked: true))
        #expect(
            judge(claim, promises: [term(2): id(2, 3)]) == refused([id(2, 3)], outranked: true))
    }

    @Test func `a claim is refused unless its token is above every promised one`() throws {
        let claim = try contender(3, term: 2, at: 5, names: [id(2, 5), id(2, 6), id(2, 4)])
        #expect(judge(claim, promises: [term(1): id(2, 5)]) == refused([], outranked: true))
        #expect(judge(claim, promises: [term(1): id(2, 6)]) == refused([], outranked: true))
        #expect(judge(claim, promises: [term(1): id(2, 4)]) == .acknowledge)
    }

    @Test func `a claim is refused if it does not supersede the current holder`() throws {
        let holder = try contender(2, term: 1, at: 3, certified: true)
        #expect(
            judge(try contender(1, term: 2, at: 5), holder)
                == refused([id(2, 3)], outranked: false))
        #expect(judge(try contender(1, term: 2, at: 5, names: [id(2, 3)]), holder) == .acknowledge)
        let ended = try contender(2, term: 1, at: 3, released: true, certified: true)
        #expect(judge(try contender(1, term: 2, at: 5), ended) == .acknowledge)
        let pending = try contender(2, term: 1, at: 3)
        #expect(judge(try contender(1, term: 2, at: 5), pending) == .acknowledge, "not promised")
    }

    @Test func `a claim is refused if another one is already certified in its term`() throws {
        for released in [false, true] {
            let decider = try contender(2, term: 2, at: 3, released: released, certified: true)
            let claim = try contender(1, term: 2, at: 5, names: [id(2, 3)])
            #expect(judge(claim, decider) == refused([], outranked: true))
        }
    }

    @Test func `a promised claim blocks others until it ends or they supersede it`() throws {
        let promises = [term(1): id(2, 3)]
        let claim = try contender(1, term: 2, at: 5)
        let open = refused([id(2, 3)], outranked: false)
        #expect(judge(claim, promises: promises) == open)
        #expect(judge(claim, promises: promises, try contender(2, term: 1, at: 3)) == open)
        let released = try contender(2, term: 1, at: 3, released: true)
        #expect(judge(claim, promises: promises, released) == .acknowledge)
        let replaced = try contender(2, term: 1, at: 4)
        #expect(judge(claim, promises: promises, replaced) == .acknowledge)
        let naming = try contender(1, term: 2, at: 5, names: [id(2, 3)])
        #expect(judge(naming, promises: promises) == .acknowledge)
        #expect(
            judge(try contender(2, term: 2, at: 5), promises: promises) == .acknowledge, "its own")
    }

    @Test
    func `a promised claim that is missing blocks others until its author is synced`() throws {
        let promises = [term(2): id(2, 4)]
        let claim = try contender(1, term: 3, at: 9)
        let older = try contender(2, term: 1, at: 2, released: true)
        let open = refused([id(2, 4)], outranked: false)
        #expect(judge(claim, promises: promises, older, heard: 3) == open)
        #expect(judge(claim, promises: promises, older, heard: 4) == .acknowledge)
        #expect(judge(claim, promises: promises, heard: 3) == open)
        #expect(judge(claim, promises: promises, heard: 4) == .acknowledge)
        let same = try contender(2, term: 2, at: 4)
        #expect(judge(claim, promises: promises, same, heard: 99) == open)
    }

    @Test func `new voters refuse a claim that conflicts with what the previous voters promised`()
        throws
    {
        let open = OpenClaim(article: try ArticleID("a"), claim: id(2, 4))
        let others = OpenClaim(article: try ArticleID("b"), claim: id(3, 4))
        let configuration = Configuration(
            previous: nil, voters: [key(9)], open: [open, others],
            floor: LamportStamp(clamping: 6))
        let claim = try contender(1, term: 7, at: 9)
        #expect(judge(claim, under: configuration) == refused([id(2, 4)], outranked: false))
        #expect(judge(claim, under: configuration, heard: 4) == .acknowledge, "it was ended")
        let named = try contender(1, term: 7, at: 9, names: [id(2, 4)])
        #expect(judge(named, under: configuration) == .acknowledge)
        #expect(judge(try contender(2, term: 7, at: 9), under: configuration) == .acknowledge)
        for low in [(6, 9), (7, 6)] as [(UInt64, UInt64)] {
            let claim = try contender(1, term: low.0, at: low.1, names: [id(2, 4)])
            #expect(judge(claim, under: configuration) == refused([], outranked: true))
        }
    }

    /// This guarantees at most one certificate per term.
    @Test func `after a promise, no other claim of that or a lower term is acknowledged`() throws {
        for promisedTerm in 1...3 as ClosedRange<UInt64> {
            for otherTerm in 1...promisedTerm {
                for stamp in 1...4 as ClosedRange<UInt64> {
                    for known in try everyState(of: 2, term: promisedTerm, at: 2) {
                        let other = try contender(1, term: otherTerm, at: stamp, names: [id(2, 2)])
                        let judgement = judge(
                            other, promises: [term(promisedTerm): id(2, 2)], known, heard: 9)
                        #expect(judgement != .acknowledge)
                    }
                }
            }
        }
    }

    private func everyState(of member: UInt8, term: UInt64, at stamp: UInt64) throws -> [Contender]
    {
        try [false, true].flatMap { released in
            try [false, true].map { certified in
                try contender(
                    member, term: term, at: stamp, released: released, certified: certified)
            }
        }
    }
}
