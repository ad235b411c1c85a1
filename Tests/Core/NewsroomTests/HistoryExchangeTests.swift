import Replication
import Testing
import Wire

@testable import Newsroom
@testable import NewsroomLog
@testable import NewsroomValues

/// The history exchange as a state machine: its inputs and the effects that it returns.
@Suite final class HistoryExchangeTests {
    private let members = Founding.shared.identities.map(\.member)
    private let link = LinkID(3)
    private let day: Int64 = 86_400_000
    private var exchange = HistoryExchange()
    /// The elapsed time in milliseconds.
    private var now: Int64 = 1_000_000
    private var wall = WallTime(millisecondsSinceEpoch: 20_000 * 86_400_000)
    private var links: [LinkID: MemberID]

    init() { links = [link: members[1]] }

    private var time: Time { Time(monotonic: Moment(milliseconds: now), wall: wall) }

    private func tick(after span: Span = NewsroomLimits.historyPause) -> [Effect] {
        now += span.milliseconds
        return exchange.tick(links, of: Set(members), under: .quorum, at: time.monotonic)
    }

    private func hear(_ message: HistoryMessage, on other: LinkID? = nil) -> [Effect] {
        let other = other ?? link
        return exchange.receive(
            message, from: links[other] ?? members[7], on: other, at: time.monotonic)
    }

    private func take(_ answer: JournalAnswer) -> [Effect] {
        exchange.take(answer, at: time)
    }

    /// Begins a comparison, and returns the first request.
    private func begin(
        at cursor: JournalCursor? = nil, date: WallTime? = nil
    ) throws -> JournalCursor {
        #expect(tick() == [.journal(.recall(members[1]))])
        #expect(take(.recalled(cursor, date: date, keeping: .days(90))).isEmpty)
        let effects = tick()
        guard case .send(.history(.marksRequest(let asked)), to: [link]) = effects.first else {
            throw Unexpected(effects: effects)
        }
        return asked
    }

    private struct Unexpected: Error { let effects: [Effect] }

    private func change(_ place: UInt64, learned: WallTime) -> HistoryChange {
        HistoryChange(
            place: place, learned: learned,
            statement: SignedStatement(content: [UInt8(place)], signature: []))
    }

    private func conclusion(_ effects: [Effect]) -> ComparedJournal? {
        guard effects.count == 1, case .journal(.conclude(let outcome)) = effects[0] else {
            return nil
        }
        return outcome
    }

    private func days(ago days: Int64) -> WallTime {
        WallTime(millisecondsSinceEpoch: wall.millisecondsSinceEpoch - days * day)
    }

    private func page(_ places: [UInt64], isLast: Bool = true) -> HistoryMessage {
        .marks(
            HistoryMarks(
                journal: 9, marks: places.map { .init(place: $0, mark: $0) },
                next: places.last ?? 0, isLast: isLast))
    }

    // MARK: Asking

    @Test func `missing changes are fetched, and the peer is asked again in ten minutes`() throws {
        let asked = try begin()
        #expect(asked == JournalCursor(journal: 0, after: 0, since: days(ago: 90)))
        let marks = [HistoryMarks.Mark(place: 4, mark: 4), .init(place: 6, mark: 6)]
        #expect(hear(page([4, 6])) == [.journal(.compare(marks))])
        #expect(take(.lacking([6])).isEmpty)
        #expect(tick(after: .milliseconds(199)).isEmpty, "a pause between two questions")
        #expect(
            tick(after: .milliseconds(1))
                == [.send(.history(.changesRequest(journal: 9, places: [6])), to: [link])])
        let change = change(6, learned: days(ago: 1))
        #expect(
            hear(.changes(journal: 9, [change]))
                == [
                    .journal(
                        .adopt(
                            [change], from: members[1], of: Set(members), under: .quorum))
                ])
        let outcome = try #require(conclusion(take(.adopted(new: 1, refused: 0))))
        #expect(outcome.cursor == JournalCursor(journal: 9, after: 6, since: days(ago: 90)))
        #expect(outcome.taken == 1 && outcome.requestCount == 2 && outcome.isWhole)
        #expect(tick(after: .seconds(599)).isEmpty)
        #expect(tick(after: .seconds(1)) == [.journal(.recall(members[1]))])
    }

    @Test func `journals are compared with one peer at a time, oldest link first`() throws {
        links[LinkID(2)] = members[2]
        #expect(tick() == [.journal(.recall(members[2]))])
        #expect(tick(after: .seconds(60)).isEmpty, "until the journal has answered")
        #expect(conclusion(take(.failed))?.cursor == nil)
        #expect(tick() == [.journal(.recall(members[1]))])
    }

    @Test func `a comparison of journals ends when the peer times out or disconnects`() throws {
        let asked = try begin()
        #expect(tick(after: .milliseconds(9_999)).isEmpty)
        #expect(conclusion(tick(after: .milliseconds(1)))?.cursor == asked)
        #expect(hear(page([4])).isEmpty, "an answer that nobody waits for any more")
        links = [LinkID(5): members[1]]
        #expect(tick() == [.journal(.recall(members[1]))])
        #expect(take(.recalled(asked, date: nil, keeping: .days(90))).isEmpty)
        links = [:]
        #expect(conclusion(tick())?.requestCount == 0)
    }

    @Test func `a change that the journal rejected is requested in the next comparison`() throws {
        let asked = try begin()
        _ = hear(page([4, 6], isLast: false))
        _ = take(.lacking([6]))
        _ = tick()
        _ = hear(.changes(journal: 9, [change(6, learned: wall)]))
        #expect(take(.adopted(new: 0, refused: 1)).isEmpty)
        let next = JournalCursor(journal: 9, after: 6, since: asked.since)
        #expect(
            tick() == [.send(.history(.marksRequest(next)), to: [link])], "the rest is not lost")
        _ = hear(page([8]))
        let outcome = try #require(conclusion(take(.lacking([]))))
        #expect(outcome.cursor == asked && outcome.refused == 1 && outcome.isWhole)
    }

    @Test func `a change whose write failed is requested in the next comparison`() throws {
        let asked = try begin()
        _ = hear(page([4]))
        _ = take(.lacking([4]))
        _ = tick()
        _ = hear(.changes(journal: 9, [change(4, learned: wall)]))
        #expect(conclusion(take(.failed))?.cursor == asked)
    }

    @Test func `an invalid answer ends a comparison of journals as incomplete`() throws {
        for answer in [
            page([], isLast: false), .changes(journal: 9, []),
            .marks(
                HistoryMarks(journal: 9, marks: [.init(place: 0, mark: 1)], next: 3, isLast: true)),
        ] {
            exchange = HistoryExchange()
            _ = try begin()
            #expect(conclusion(hear(answer))?.isWhole == false)
        }
        for places in [[4, 4], [5]] as [[UInt64]] {
            exchange = HistoryExchange()
            _ = try begin()
            _ = hear(page([4]))
            _ = take(.lacking([4]))
            _ = tick()
            let changes = places.map { change($0, learned: wall) }
            #expect(conclusion(hear(.changes(journal: 9, changes)))?.isWhole == false)
        }
    }

    // MARK: Clocks

    @Test
    func `a comparison of journals starts over once a clock that was years ahead is corrected`()
        throws
    {
        let right = wall
        wall = WallTime(millisecondsSinceEpoch: right.millisecondsSinceEpoch + 4_000 * day)
        _ = try begin()
        #expect(hear(page([])) == [.journal(.compare([]))])
        let outcome = try #require(conclusion(take(.lacking([]))))
        wall = right
        exchange = HistoryExchange()
        #expect(
            try begin(at: outcome.cursor)
                == JournalCursor(journal: 0, after: 0, since: days(ago: 90)))
    }

    @Test func `a comparison of journals resumes where it was after a clock correction of an hour`()
        throws
    {
        let hourAhead = WallTime(
            millisecondsSinceEpoch: days(ago: 90).millisecondsSinceEpoch + 3_600_000)
        let cursor = JournalCursor(journal: 9, after: 70, since: hourAhead)
        #expect(try begin(at: cursor) == cursor)
    }

    @Test
    func `with a clock far ahead, the age of fetched history counts from the journal's date`()
        throws
    {
        let date = days(ago: 300)
        #expect(try begin(date: date).since == days(ago: 390))
        _ = hear(page([4, 5]))
        _ = take(.lacking([4, 5]))
        _ = tick()
        let future = WallTime(millisecondsSinceEpoch: .max)
        let told = [change(4, learned: days(ago: 391)), change(5, learned: future)]
        #expect(
            hear(.changes(journal: 9, told))
                == [
                    .journal(
                        .adopt(
                            [change(5, learned: wall)], from: members[1], of: Set(members),
                            under: .quorum))
                ], "too old, and learned in the future")
    }

    // MARK: Answering

    @Test func `a peer that floods requests gets at most a tenth of the journal's time`() {
        links[LinkID(2)] = members[2]
        let greedy = HistoryMessage.changesRequest(journal: 1, places: [1])
        let modest = HistoryMessage.changesRequest(journal: 1, places: [2])
        #expect(hear(greedy) == [.journal(.answer(greedy, on: link))])
        #expect(hear(greedy).isEmpty && hear(greedy).isEmpty)
        #expect(hear(modest, on: LinkID(2)).isEmpty, "one after the other")
        now += 19
        #expect(take(.told(nil, on: link)) == [.journal(.answer(modest, on: LinkID(2)))])
        #expect(take(.told(nil, on: LinkID(2))).isEmpty)
        links = [:]
        #expect(tick(after: .milliseconds(179)).isEmpty)
        #expect(tick(after: .milliseconds(1)) == [.journal(.answer(greedy, on: link))])
        now += 1
        #expect(take(.told(nil, on: link)).isEmpty, "what it asked meanwhile was asked once")
    }
}
