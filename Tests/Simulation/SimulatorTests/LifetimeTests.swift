import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Ada gets an article that Grace holds, opens it in a session, and closes it again.
@Suite struct LifetimeTests {
    enum Way: CaseIterable {
        case take, ask, askAndWait, wait, gift, reservedGiftAfterWait
        case claim, lastingWait, takeAndClaim, reserve, reservedGift
    }

    private let cluster = Cluster.office(2)
    private let tab = SessionID(high: 1, low: 1)
    private let vim = SessionID(high: 2, low: 2)
    private let article: ArticleID
    private var ada: Node { cluster[0] }
    private var grace: Node { cluster[1] }
    private var lock: Claim? { grace.lock(article)?.claim }
    private var lifetime: Lifetime? {
        ada.lock(article).map { ada.state.locking.lifetime(of: $0.claim) }
    }

    init() throws { article = try ArticleID("budget") }

    private func get(by way: Way) {
        let isReserved = way == .reservedGift || way == .reservedGiftAfterWait
        if isReserved { grace.reserve(article) } else { grace.claim(article) }
        cluster.run(.seconds(1))
        var continuing = ClaimDetails()
        continuing.continuesAsk = true
        switch way {
        case .take, .takeAndClaim: ada.take(article)
        case .ask, .askAndWait: ada.ask(for: article, within: .seconds(60))
        case .wait, .reservedGiftAfterWait: ada.wait(for: article)
        case .lastingWait: ada.ask(.wait(article, ClaimDetails(), isLasting: true))
        case .gift, .reservedGift, .claim, .reserve: break
        }
        if way == .askAndWait { ada.ask(.wait(article, continuing, isLasting: true)) }
        cluster.run(.seconds(1))
        if isReserved || way == .gift {
            grace.give(article, to: ada)
        } else {
            grace.release(article)
        }
        cluster.run(.seconds(1))
        if way == .claim || way == .takeAndClaim { ada.claim(article) }
        if way == .reserve { ada.reserve(article) }
        cluster.run(.seconds(1))
        #expect(lock?.member == ada.member)
    }

    private func open(in session: SessionID, isMerge: Bool = false) {
        var details = ClaimDetails(session: session)
        details.isUntilOpened = isMerge
        ada.ask(.openSession(session))
        ada.ask(.claim(article, details, offline: false))
    }

    private func close(_ session: SessionID) {
        ada.ask(.endSession(session))
        cluster.run(.seconds(1))
    }

    private func restart() {
        cluster.stop(0)
        cluster.run(.seconds(1))
        cluster.start(0)
        cluster.run(.seconds(6))
    }

    @Test(arguments: Way.allCases, [false, true])
    func `closing ends a lock, unless it was claimed by hand or reserved`(way: Way, restarts: Bool)
    {
        get(by: way)
        if restarts { restart() }
        let stays = [.claim, .lastingWait, .takeAndClaim, .reserve, .reservedGift].contains(way)
        #expect(lifetime == (stays ? .untilReleased : .untilOpened))
        open(in: tab)
        open(in: vim)
        close(tab)
        #expect(lock != nil, "another program has it open")
        close(vim)
        #expect((lock != nil) == stays)
        #expect((lock?.isReserved == true) == [.reserve, .reservedGift].contains(way))
    }

    @Test func `a place in line that has survived a restart lasts until opened`() {
        grace.claim(article)
        cluster.run(.seconds(1))
        ada.ask(.wait(article, ClaimDetails(), isLasting: true))
        cluster.run(.seconds(1))
        restart()
        grace.release(article)
        cluster.run(.seconds(2))
        #expect(lifetime == .untilOpened)
    }

    @Test func `a later request does not weaken a wait by hand`() {
        grace.claim(article)
        cluster.run(.seconds(1))
        ada.ask(.wait(article, ClaimDetails(), isLasting: true))
        ada.wait(for: article)
        ada.ask(for: article, within: .seconds(60))
        grace.release(article)
        cluster.run(.seconds(2))
        #expect(lifetime == .untilReleased)
    }

    @Test func `taking or confirming your own lock does not make it last, but claiming it does`() {
        open(in: tab)
        var confirmation = ClaimDetails()
        confirmation.isUntilOpened = true
        ada.take(article)
        ada.ask(.claim(article, confirmation, offline: false))
        #expect(lifetime == .whileOpen)
        ada.claim(article)
        close(tab)
        #expect(lock != nil)
    }

    @Test func `local programs are told when the lifetime changes`() {
        get(by: .take)
        let before = ada.announcements.count
        open(in: tab)
        #expect(
            ada.announcements.dropFirst(before).contains {
                if case .amended = $0 { true } else { false }
            })
    }

    @Test(arguments: [false, true])
    func `a script's unsaved changes keep a lock from a colleague`(isReportedFirst: Bool) {
        get(by: .take)
        let report = Command.reportChanges(article, ChangeReport(.unsaved))
        if isReportedFirst { ada.ask(report) }
        open(in: tab)
        if !isReportedFirst { ada.ask(report) }
        close(tab)
        #expect(lifetime == .untilOpened)
        ada.ask(.saved(article, SaveReport(revision: nil)))
        open(in: tab)
        close(tab)
        #expect(lock == nil)
    }

    @Test(arguments: [Way.take, .gift])
    func `a script's unsaved changes also keep it after a restart`(way: Way) {
        get(by: way)
        open(in: tab)
        ada.ask(.reportChanges(article, ChangeReport(.unsaved)))
        restart()
        close(tab)
        #expect(lifetime == .untilOpened)
    }

    @Test(arguments: [false, true])
    func `a merge does not count as opening`(restarts: Bool) {
        open(in: tab, isMerge: true)
        close(tab)
        #expect(lock == nil, "a merge of a free article leaves no lock")
        get(by: .take)
        open(in: tab, isMerge: true)
        if restarts { restart() }
        close(tab)
        cluster.run(.seconds(15))
        #expect(lifetime == .untilOpened)
    }

    @Test(arguments: [Way.take, .claim, .reserve], [false, true])
    func `taking a lock back restores it`(way: Way, restarts: Bool) throws {
        get(by: way)
        var noted = ClaimDetails(metadata: ClaimMetadata(note: try Text("until noon", limit: 16)))
        noted.isUntilOpened = true
        ada.ask(.claim(article, noted, offline: false))
        cluster.run(.seconds(1))
        grace.take(article)
        cluster.run(.seconds(2))
        #expect(lock?.isReserved == false)
        if restarts { restart() }
        var undo = ClaimDetails()
        undo.takesBack = true
        ada.ask(.take(article, undo, offline: false, .confirmed))
        cluster.run(.seconds(2))
        #expect(lock?.note == noted.note)
        #expect(lock?.isReserved == (way == .reserve))
        open(in: tab)
        close(tab)
        #expect((lock != nil) == (way == .reserve || way == .claim && !restarts))
    }
}
