import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// A single request that lasts until the article is acquired or cannot be.
@Suite(.long) struct AcquisitionTests {
    let article: ArticleID

    init() throws {
        article = try ArticleID("politics/budget")
    }

    /// Performs the request's steps until nothing changes. Returns its progress reports and its
    /// result.
    private func go(_ request: inout Acquisition, _ node: Node) -> (told: [Reply], end: Reply?) {
        var told: [Reply] = []
        var reply: Reply?
        while let step = request.next(after: reply, in: node.state.locking) {
            switch step {
            case .ask(let command): reply = node.ask(command)
            case .progress(let news):
                told.append(news)
                reply = nil
            case .end(let last): return (told, last)
            }
        }
        return (told, nil)
    }

    private func newsroom(_ policy: LockPolicy) -> Cluster {
        let cluster = Cluster(3, founded: policy == .quorum ? .quorum : .advisory)
        cluster.run(.seconds(2))
        return cluster
    }

    private var entry: Command { .wait(article, ClaimDetails(), isLasting: true) }

    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `a request for a lock reports each place in line once, and ends with the lock`(
        policy: LockPolicy
    )
        throws
    {
        let cluster = newsroom(policy)
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster[1].wait(for: article)
        cluster.run(.seconds(1))
        var request = Acquisition(of: article, entering: entry, in: cluster[2].state.locking)
        #expect(go(&request, cluster[2]).told == [.waiting(article, place: 2)])
        cluster.run(.seconds(1))
        #expect(go(&request, cluster[2]).told.isEmpty, "nothing is new")
        cluster[1].unwait(article)
        cluster.run(.seconds(1))
        #expect(go(&request, cluster[2]).told == [.waiting(article, place: 1)])
        cluster[0].release(article)
        cluster.run(.seconds(3))
        let end = go(&request, cluster[2]).end
        #expect(try end == .held(#require(cluster[2].lock(article)).claim))
        cluster.settle()
    }

    @Test
    func `a request for a lock ends on leaving the line, or times out naming the holder`() throws {
        let cluster = newsroom(.advisory)
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        let lock = try #require(cluster[0].lock(article)).claim
        var endless = Acquisition(of: article, entering: entry, in: cluster[1].state.locking)
        var short = Acquisition(
            of: article, entering: entry, within: .seconds(5), in: cluster[2].state.locking)
        #expect(go(&endless, cluster[1]).end == nil && go(&short, cluster[2]).end == nil)
        cluster[1].unwait(article)
        #expect(go(&endless, cluster[1]).end == .leftLine)
        cluster.run(.seconds(4))
        #expect(go(&short, cluster[2]).end == nil)
        cluster.run(.seconds(2))
        #expect(go(&short, cluster[2]).end == .refused(lock, .heldByOther))
        #expect(cluster[2].state.locking.line(of: article).isEmpty, "it has left the line by then")
        cluster.settle()
    }

    @Test func `a request for a lock awaits the member's pending claim instead of claiming again`()
        throws
    {
        let cluster = newsroom(.quorum)
        cluster.partition([0], [1, 2])
        cluster[0].claim(article)
        let mine = try #require(cluster[0].state.locking.claims.pending(of: article).first).claim
        var request = Acquisition(
            of: article, entering: nil, within: .seconds(2), in: cluster[0].state.locking)
        #expect(go(&request, cluster[0]).told == [.pending(mine)])
        cluster.run(.seconds(3))
        guard case .pending = go(&request, cluster[0]).end else {
            Issue.record("the claim stays, and goes on without anybody who waits")
            return
        }
        var other = Acquisition(of: article, entering: nil, in: cluster[0].state.locking)
        _ = go(&other, cluster[0])
        cluster[1].claim(article)
        cluster.run(.seconds(1))
        cluster.heal()
        cluster.run(.seconds(10))
        let lock = try #require(cluster[1].lock(article)).claim
        #expect(go(&other, cluster[0]).end == .refused(lock, .heldByOther))
        cluster.settle()
    }

    @Test func `a request whose pending claim loses joins the line`() throws {
        let cluster = newsroom(.quorum)
        cluster.partition([0], [1, 2])
        var request = Acquisition(of: article, entering: entry, in: cluster[0].state.locking)
        guard case .pending? = go(&request, cluster[0]).told.last else {
            Issue.record("not pending")
            return
        }
        cluster[1].claim(article)
        cluster.run(.seconds(1))
        cluster.heal()
        cluster.run(.seconds(10))
        #expect(go(&request, cluster[0]).told == [.waiting(article, place: 1)])
        cluster[1].release(article)
        cluster.run(.seconds(5))
        guard case .held? = go(&request, cluster[0]).end else {
            Issue.record("not held")
            return
        }
        cluster.settle()
    }

    /// The daemon has just started, and knows no other member's claims.
    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `a request that resumes before a restarted daemon syncs keeps its place`(
        policy: LockPolicy
    ) throws {
        let cluster = newsroom(policy)
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster[1].ask(entry)
        cluster.run(.seconds(1))
        cluster.crashForgettingPeers(1)
        cluster.start(1)
        var request = Acquisition(of: article, entering: entry, in: cluster[1].state.locking)
        #expect(cluster[1].lock(article) == nil)
        #expect(go(&request, cluster[1]).told == [.waiting(article, place: 1)])
        cluster.run(.seconds(5))
        #expect(go(&request, cluster[1]).end == nil)
        cluster[0].release(article)
        cluster.run(.seconds(3))
        let end = go(&request, cluster[1]).end
        #expect(try end == .held(#require(cluster[1].lock(article)).claim))
        cluster.settle()
    }

    @Test func `a request that resumes after a crash gets an article released meanwhile`() throws {
        let cluster = newsroom(.advisory)
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster[1].ask(entry)
        cluster.run(.seconds(1))
        cluster.crash(1)
        cluster[0].release(article)
        cluster.run(.seconds(10))
        cluster.start(1)
        var request = Acquisition(of: article, entering: entry, in: cluster[1].state.locking)
        #expect(go(&request, cluster[1]).end == nil)
        cluster.run(.seconds(5))
        let end = go(&request, cluster[1]).end
        #expect(try end == .held(#require(cluster[1].lock(article)).claim))
        cluster.settle()
    }

    @Test func `a request for a lock ends if the holder declines, and stays open if she postpones`()
        throws
    {
        for (word, isOver) in [(Answer.AnswerKind.declined, true), (.later(.seconds(60)), false)] {
            let cluster = newsroom(.advisory)
            cluster.leaveNoticesUnseen()
            cluster[0].claim(article)
            cluster.run(.seconds(1))
            cluster[1].ask(.openSession(SessionID(high: 1, low: 1)))
            cluster[1].ask(for: article, within: .seconds(60))
            let ask = try #require(cluster[1].state.locking.line(of: article).first?.ask)
            let question = StampID(lamport: ask.lamport, member: cluster[1].member)
            let details = ClaimDetails(session: SessionID(high: 1, low: 1))
            var request = Acquisition(
                of: article, entering: .wait(article, details, isLasting: true),
                awaiting: question, in: cluster[1].state.locking)
            #expect(go(&request, cluster[1]).told == [.waiting(article, place: 1)])
            cluster.run(.seconds(1))
            cluster[0].answer(article, word)
            cluster.run(.milliseconds(300))
            let heard = cluster[1].announcements.compactMap {
                if case .answered(let heard) = $0 { heard } else { nil }
            }
            let news = go(&request, cluster[1])
            #expect(heard.count == 1 && (isOver ? news.end : news.told.first) == .heard(heard[0]))
            #expect((news.end != nil) == isOver)
        }
    }
}
