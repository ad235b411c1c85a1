import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Grace and then Linus wait for Ada's article, and Grace goes to lunch.
@Suite struct AwayInLineTests {
    private let cluster = Cluster.office(3)
    private let tab = SessionID(high: 1, low: 1)
    private let article: ArticleID
    private var ada: Node { cluster[0] }
    private var grace: Node { cluster[1] }
    private var linus: Node { cluster[2] }

    init() throws {
        article = try ArticleID("budget")
        ada.claim(article)
        cluster.run(.seconds(1))
        grace.ask(.openSession(tab))
        grace.wait(for: article, session: tab)
        cluster.run(.seconds(1))
        linus.wait(for: article)
        grace.ask(.setAway(try Text("lunch", limit: 8)))
        cluster.run(.seconds(1))
    }

    private func nextHolder() -> MemberID? {
        cluster.run(.seconds(1))
        ada.release(article)
        cluster.run(.seconds(2))
        return ada.lock(article)?.claim.member
    }

    @Test func `an editor who is away stands behind the others`() {
        #expect(ada.announcements.last == .line(article))
        #expect(nextHolder() == linus.member)
    }

    @Test func `an editor who is away and alone in line gets the article`() {
        linus.unwait(article)
        #expect(nextHolder() == grace.member)
    }

    @Test(arguments: [true, false])
    func `joining the queue by hand ends the note, and restores the place`(isAsking: Bool) {
        if isAsking {
            grace.ask(for: article, within: .seconds(60))
        } else {
            grace.wait(for: article)
        }
        #expect(!grace.state.isAway)
        #expect(nextHolder() == grace.member)
    }

    @Test func `a repeated wait and a reservation keep the note`() throws {
        grace.wait(for: article, session: tab)
        grace.reserve(try ArticleID("derby"))
        #expect(grace.state.isAway)
    }
}
