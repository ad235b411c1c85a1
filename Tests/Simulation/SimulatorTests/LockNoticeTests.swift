import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// The notices of gifts, of missed requests, and of a loss that is undone.
@Suite(.long) struct LockNoticeTests {
    enum Ending: CaseIterable { case open, save, release, takeover, restart }

    private let article: ArticleID
    private let cluster = Cluster.office(2)
    private let tab = SessionID(high: 1, low: 1)
    private var ada: Node { cluster[0] }
    private var grace: Node { cluster[1] }

    init() throws {
        article = try ArticleID("ferry")
        cluster.leaveNoticesUnseen()
    }

    private var notices: [LockNotice.Kind] {
        cluster.run(.seconds(2))
        return ada.state.locking.claims.unseen.compactMap {
            if case .lockNotice(let notice) = $0 { notice.kind } else { nil }
        }
    }

    private func claim(by node: Node) {
        node.claim(article)
        cluster.run(.seconds(1))
    }

    @Test(arguments: Ending.allCases)
    func `an unexpected gift leaves a notice, which ends by itself`(ending: Ending) throws {
        claim(by: grace)
        grace.give(article, to: ada)
        #expect(notices == [.gift])
        switch ending {
        case .open:
            ada.ask(.openSession(tab))
            ada.claim(article, in: tab)
        case .save:
            ada.ask(
                .saved(
                    article, SaveReport(revision: nil, claim: nil, changes: ChangeReport(.saved))))
        case .release: ada.release(article)
        case .takeover: grace.take(article)
        case .restart:
            cluster.goHome(0)
            cluster.arrive(0)
            cluster.run(.seconds(10))
        }
        #expect(notices == [])
    }

    @Test(arguments: [true, false], [true, false])
    func `a requested article leaves a notice until it is opened`(asks: Bool, isGiven: Bool) {
        claim(by: grace)
        if asks { ada.ask(for: article, within: .seconds(30)) } else { ada.wait(for: article) }
        cluster.run(.seconds(1))
        if isGiven { grace.give(article, to: ada) } else { grace.release(article) }
        #expect(notices == [.turn(giver: grace.member)])
        ada.ask(.openSession(tab))
        ada.claim(article, in: tab)
        #expect(notices == [])
    }

    @Test(arguments: [true, false])
    func `an offline holder's article leaves a notice unless the user takes it`(takes: Bool) {
        claim(by: grace)
        ada.wait(for: article)
        if takes { ada.take(article) } else { cluster.crash(1) }
        cluster.run(.seconds(40))
        #expect(notices == (takes ? [] : [.turn(giver: nil)]) && ada.maySave(article))
    }

    @Test(arguments: ["session", "note"])
    func `a hand-over to a waiting session, or with a note, leaves none`(cause: String) throws {
        claim(by: grace)
        ada.ask(.openSession(tab))
        ada.wait(for: article, session: cause == "session" ? tab : nil)
        cluster.run(.seconds(1))
        let note = cause == "note" ? try Text("over to you", limit: 20) : nil
        grace.ask(.give(article, ada.member, note: note))
        #expect(notices == [] && ada.maySave(article))
    }

    @Test func `a missed request leaves a notice until the next request, or the lock's end`() {
        claim(by: ada)
        for _ in 1...2 {
            ada.claim(article)
            grace.ask(for: article, within: .seconds(30))
            #expect(notices == [])
            cluster.run(.seconds(35))
            #expect(notices == [.missedRequest(message: nil)])
        }
        ada.release(article)
        #expect(notices == [])
    }

    @Test func `a request that was answered, or came from an agent, leaves none`() {
        claim(by: ada)
        grace.ask(for: article, within: .seconds(30))
        cluster.run(.seconds(1))
        ada.answer(article, .declined)
        cluster.run(.seconds(1))
        grace.ask(for: article, in: grace.openAgent())
        cluster.run(.seconds(150))
        #expect(notices == [] && ada.maySave(article))
    }

    @Test(arguments: [true, false])
    func `undoing a loss of unsaved changes marks its notice as seen`(isUndo: Bool) {
        claim(by: ada)
        ada.ask(.reportChanges(article, ChangeReport(.unsaved)))
        cluster.run(.seconds(1))
        grace.take(article)
        cluster.run(.seconds(10))
        var details = ClaimDetails()
        details.takesBack = isUndo
        ada.ask(.take(article, details, offline: false, .confirmed))
        cluster.run(.seconds(2))
        #expect(ada.state.locking.claims.unseenLosses.count == (isUndo ? 0 : 1))
    }
}
