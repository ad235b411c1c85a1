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

    private func wish(_ member: Int, at stamp: UInt64, asks: Bool = false) -> WaitEntry {
        let lamport = LamportStamp(clamping: stamp)
        let ask = Ask(lamport: lamport, message: nil, within: NewsroomLimits.minimumAskTimeout)
        return WaitEntry(
            article: article, lamport: lamport, member: members[member], ask: asks ? ask : nil)
    }

    @Test("The line contains the eligible members, sorted by stamp and then by member")
    func order() {
        var queue = WaitQueue()
        let wishes = [wish(2, at: 1), wish(0, at: 2), wish(1, at: 2)]
        for wish in wishes.reversed() { queue.setEntry(wish, of: wish.member, for: article) }
        #expect(queue.line(of: article) { _ in true } == wishes)
        #expect(queue.line(of: article) { $0.member != members[0] } == [wishes[0], wishes[2]])
        for member in members { queue.setEntry(nil, of: member, for: article) }
        #expect(queue == WaitQueue())
    }

    @Test("A vacant article is reserved for its recipient, then each in line, then nobody")
    func turns() {
        let offer = Offer(to: members[1], wish: nil)
        let vacancy = Vacancy(claim: nil, offer: offer, since: start)
        let line = [wish(0, at: 1), wish(1, at: 2)]
        let heirs = (0..<3).map { turn in
            vacancy.heir(by: offer, then: line, at: start + NewsroomLimits.offerTurn * turn)
        }
        #expect(heirs == [members[1], members[0], nil])
        #expect(vacancy.heir(by: nil, then: line, at: start) == members[0])
    }

    @Test("An ask is announced once, and is overdue after its timeout unless it was answered")
    func questions() {
        var queue = WaitQueue()
        let asking = wish(0, at: 1, asks: true)
        let late = start + NewsroomLimits.minimumAskTimeout
        queue.setEntry(asking, of: asking.member, for: article)
        let told = [start, late].map { queue.recordAsks([asking], about: article, at: $0) }
        #expect(told == [[asking], []])
        #expect(queue.timeLeft(for: asking, at: late) == .zero)
        #expect(queue.overdue(at: start).isEmpty)
        #expect(queue.overdue(at: late).map(\.wish) == [asking])
        let answer = Answer(
            article: article, asker: asking.member, ask: asking.lamport, word: .busy, message: nil)
        queue.recordAnswer(answer)
        #expect(queue.overdue(at: late).isEmpty && queue.undeliveredAnswers == [answer])
        let records = queue.forgetOwn()
        #expect(records == [.forgetOwnAnswer(article, asking.member)])
    }
}
