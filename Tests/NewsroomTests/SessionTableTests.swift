import Replication
import Testing

@testable import Newsroom

/// Which articles a machine's sessions have open, and what happens when a session ends.
@Suite struct WorkplaceTests {
    private let start = Moment(milliseconds: 0)
    private let outer = SessionID(high: 1, low: 1)
    private let inner = SessionID(high: 2, low: 2)
    private let article: ArticleID

    init() throws { article = try ArticleID("front-page") }

    @Test("An article moves to the newest session, moves back, and ends with the last one")
    func sharedArticle() {
        var workplace = SessionTable(at: start)
        workplace.own(article, in: outer)
        let shared = workplace.share(article, with: inner)
        #expect(shared?.owners == ClaimOwners(isLasting: false, sessions: [outer, inner]))
        #expect(shared?.before == outer)
        let again = workplace.share(article, with: inner)
        #expect(again == nil, "nothing new")
        let left = workplace.leave(article, by: inner) { owners, _ in owners.isEmpty }
        #expect(left == ClaimOwners(isLasting: false, sessions: [outer]))
        let over = workplace.leave(article, by: outer) { owners, _ in owners.isEmpty }
        #expect(over == nil)
        #expect(workplace == SessionTable(at: start))
    }

    @Test("A closed session is kept briefly if it has a claim or a wait, and otherwise not")
    func closing() {
        var workplace = SessionTable(at: start)
        let later = start + NewsroomLimits.sessionGrace
        for id in [outer, inner] { _ = workplace.open(id, agent: nil, isExclusive: nil) }
        workplace.close(outer, isWaiting: false, at: start)
        workplace.close(inner, isWaiting: true, at: start)
        #expect(workplace.sessions.keys.sorted() == [inner])
        #expect(workplace.abandoned(at: start).isEmpty && workplace.abandoned(at: later) == [inner])
    }

    @Test("A person's recent activity overrides a session that reports none")
    func activity() {
        var workplace = SessionTable(at: start)
        for id in [outer, inner] { _ = workplace.open(id, agent: nil, isExclusive: nil) }
        let (active, idle) = (
            ActivityReport(isActive: true, viewing: [article]),
            ActivityReport(isActive: false, viewing: [])
        )
        _ = workplace.applyReport(active, of: outer, at: start)
        _ = workplace.applyReport(idle, of: inner, at: start)
        #expect(
            workplace.activity(at: start)
                == Activity(isIdle: false, ago: .zero, viewing: [article]))
        _ = workplace.applyReport(idle, of: outer, at: start)
        #expect(
            workplace.activity(at: start) == Activity(isIdle: true, ago: .zero, viewing: []))
    }
}
