import Replication
import Testing

@testable import Newsroom
@testable import NewsroomClaims
@testable import NewsroomLocking
@testable import NewsroomValues

/// The order of the wait line, and the tracking of asks.
@Suite struct WaitQueueTests {
    private let start = Moment(milliseconds: 0)
    private let article: ArticleID
    private let members = (0..<3).map { number in
        MemberID(Bytes32(Array(repeating: UInt8(number), count: Bytes32.count)) ?? .zero)
    }

    init() throws { article = try ArticleID("front-page") }

    private func waitRequest(_ member: Int, at stamp: UInt64, asks: Bool = false) -> WaitEntry {
        let lamport = LamportStamp(clamping: stamp)
        let ask = Ask(lamport: lamport, message: nil, within: NewsroomLimits.minimumAskTimeout)
        return WaitEntry(
            article: article, lamport: lamport, member: members[member], ask: asks ? ask : nil)
    }

    @Test("The line contains the eligible members, sorted by stamp and then by member")
    func order() {
        var queue = WaitQueue()
        let waitRequests = [waitRequest(2, at: 1), waitRequest(0, at: 2), waitRequest(1, at: 2)]
        for waitRequest in waitRequests.reversed() {
            queue.setEntry(waitRequest, of: waitRequest.member, for: article)
        }
        #expect(queue.line(of: article) { _ in true } == waitRequests)
        #expect(
            queue.line(of: article) { $0.member != members[0] } == [
                waitRequests[0], waitRequests[2],
            ])
        for member in members { queue.setEntry(nil, of: member, for: article) }
        #expect(queue == WaitQueue())
    }

    @Test("A vacant article is reserved for its recipient, then each in line, then nobody")
    func turns() {
        let offer = Offer(to: members[1], waitID: nil)
        let vacancy = Vacancy(claim: nil, offer: offer, since: start)
        let line = [waitRequest(0, at: 1), waitRequest(1, at: 2)]
        let recipients = (0..<3).map { turn in
            vacancy.recipient(by: offer, then: line, at: start + NewsroomLimits.offerTurn * turn)
        }
        #expect(recipients == [members[1], members[0], nil])
        #expect(vacancy.recipient(by: nil, then: line, at: start) == members[0])
    }

    @Test("When an orphan's release names a winner, the turns wait for the winner's claim")
    func delayedTurns() {
        var queue = WaitQueue()
        queue.setEntry(waitRequest(2, at: 1), of: members[2], for: article)
        var orphan = Claim(
            article: article, id: StampID(lamport: LamportStamp(clamping: 5), member: members[0]),
            term: Term(clamping: 1), supersedes: [], since: WallTime(millisecondsSinceEpoch: 100))
        queue.trackVacancy(article, isVacant: true, after: orphan, at: start)
        orphan.loss = Claim.Loss(reason: .away, at: orphan.since, winnerSince: orphan.since)
        let release = orphan.released(at: orphan.since)
        for delay in [9, 12] as [Int64] {
            queue.trackVacancy(article, isVacant: true, after: release, at: start + .seconds(delay))
            #expect(queue.vacancies[article]?.since == start + .seconds(9))
        }
    }

    @Test("An ask is announced once, and is overdue after its timeout unless it was answered")
    func questions() {
        var queue = WaitQueue()
        let asking = waitRequest(0, at: 1, asks: true)
        let late = start + NewsroomLimits.minimumAskTimeout
        queue.setEntry(asking, of: asking.member, for: article)
        let told = [start, late].map {
            queue.recordAsks([asking], about: article, at: Time(monotonic: $0, wall: .unknown))
        }
        #expect(told == [[asking], []])
        #expect(queue.timeLeft(for: asking, at: late) == .zero)
        #expect(queue.overdue(at: start).isEmpty)
        #expect(queue.overdue(at: late).map(\.waitRequest) == [asking])
        let answer = Answer(
            article: article, asker: asking.member, ask: asking.lamport, word: .busy, message: nil)
        queue.recordAnswer(answer)
        #expect(queue.overdue(at: late).isEmpty && queue.undeliveredAnswers == [answer])
        let records = queue.forgetOwn()
        #expect(records == [.forgetOwnAnswer(article, asking.member)])
    }
}
