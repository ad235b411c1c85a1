import Replication
import Testing

@testable import Newsroom
@testable import NewsroomClaims
@testable import NewsroomLocking
@testable import NewsroomValues

/// Which articles a machine's sessions have open, and what happens when a session ends.
@Suite struct WorkplaceTests {
    private let start = Moment(milliseconds: 0)
    private let outer = SessionID(high: 1, low: 1)
    private let inner = SessionID(high: 2, low: 2)
    private let article: ArticleID

    init() throws { article = try ArticleID("front-page") }

    @Test("A closed session is kept briefly if it has a claim or a wait, and otherwise not")
    func closing() {
        var sessionTable = SessionTable(at: start)
        let later = start + NewsroomLimits.sessionGrace
        for id in [outer, inner] { _ = sessionTable.open(id, agent: nil, isExclusive: nil) }
        sessionTable.close(outer, isWaiting: false, at: start)
        sessionTable.close(inner, isWaiting: true, at: start)
        #expect(sessionTable.sessions.keys.sorted() == [inner])
        #expect(
            sessionTable.abandoned(at: start).isEmpty
                && sessionTable.abandoned(at: later) == [inner])
    }

    @Test("A person's recent activity overrides a session that reports none")
    func activity() {
        var sessionTable = SessionTable(at: start)
        for id in [outer, inner] { _ = sessionTable.open(id, agent: nil, isExclusive: nil) }
        let active = ActivityReport(isActive: true, viewing: [article])
        let idle = ActivityReport(isActive: false, viewing: [])
        _ = sessionTable.applyReport(active, of: outer, at: start)
        _ = sessionTable.applyReport(idle, of: inner, at: start)
        #expect(
            sessionTable.activity(at: start)
                == Activity(isIdle: false, ago: .zero, viewing: [article]))
        _ = sessionTable.applyReport(idle, of: outer, at: start)
        #expect(
            sessionTable.activity(at: start) == Activity(isIdle: true, ago: .zero, viewing: []))
    }
}
