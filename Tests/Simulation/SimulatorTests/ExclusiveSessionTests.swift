import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// An exclusive session shares no claim and no place in line with other programs on its machine.
@Suite(.long) struct ExclusiveSessionTests {
    private static let policies = [LockPolicy.advisory, .quorum]
    private let article: ArticleID
    private let tab = SessionID(high: 1, low: 1)

    init() throws { article = try ArticleID("budget") }

    /// Returns a newsroom in which an agent on the first machine holds the article.
    private func held(_ policy: LockPolicy) -> (Cluster, SessionID) {
        let cluster = Cluster.office(under: policy)
        let agent = cluster[0].openAgent()
        cluster[0].claim(article, in: agent)
        cluster.run(.seconds(1))
        return (cluster, agent)
    }

    /// Returns a newsroom in which an agent on the first machine waits for the second's article.
    private func awaited(_ policy: LockPolicy) -> (Cluster, SessionID) {
        let cluster = Cluster.office(under: policy)
        cluster[1].claim(article)
        cluster.run(.seconds(1))
        let agent = cluster[0].openAgent()
        cluster[0].wait(for: article, session: agent)
        cluster.run(.seconds(1))
        return (cluster, agent)
    }

    private func restart(_ cluster: Cluster) {
        cluster.crash(0)
        cluster.start(0)
        cluster.run(.seconds(2))
    }

    /// Performs a request's commands. Returns its result, or nil if it continues.
    private func result(of request: inout Acquisition, _ node: Node) -> Reply? {
        var reply: Reply?
        while let step = request.next(after: reply, in: node.state.locking) {
            switch step {
            case .ask(let command): reply = node.ask(command)
            case .progress: reply = nil
            case .end(let last): return last
            }
        }
        return nil
    }

    // MARK: Claims

    @Test(arguments: policies, [false, true])
    func `no other program can share an exclusive session's claim`(
        policy: LockPolicy, isRestarted: Bool
    ) throws {
        let (cluster, agent) = held(policy)
        if isRestarted { restart(cluster) }
        let node = cluster[0]
        node.ask(.openSession(tab))
        let other = node.openAgent(2)
        let shared = node.openAgent(3, isExclusive: false)
        let replies = [
            node.claim(article), node.claim(article, in: tab), node.claim(article, in: other),
            node.claim(article, in: shared), node.wait(for: article),
            node.ask(for: article, within: .seconds(30)),
            node.ask(.take(article, ClaimDetails(session: other), offline: false, .forced)),
        ]
        for reply in replies { #expect(reply?.isExclusiveRefusal == true) }
        let free = try ArticleID("free")
        let lock = try #require(node.lock(article)?.claim)
        #expect(
            node.ask(.claimAll([free, article], ClaimDetails(), offline: false))
                == .blocked([BatchItem(article: article, reply: .refused(lock, .exclusive))]))
        #expect(node.lock(free) == nil)
        node.openAgent()
        #expect(node.claim(article, in: agent) == .held(lock))
        #expect(node.owners(of: article) == ClaimOwners(isLasting: false, sessions: [agent]))
    }

    @Test(arguments: policies)
    func `an exclusive session cannot share a person's claim, even a pending one`(
        policy: LockPolicy
    ) {
        let cluster = Cluster.office(under: policy)
        let agent = cluster[0].openAgent()
        cluster[0].claim(article)
        for _ in 0..<2 {
            #expect(cluster[0].claim(article, in: agent)?.isExclusiveRefusal == true)
            #expect(cluster[0].wait(for: article, session: agent)?.isExclusiveRefusal == true)
            #expect(cluster[0].ask(for: article, in: agent)?.isExclusiveRefusal == true)
            cluster.run(.seconds(1))
        }
        #expect(cluster[0].state.locking.articles(of: agent).isEmpty && cluster[0].holds(article))
    }

    @Test(arguments: policies)
    func `an agent's claim belongs to its session, even if its wait was to outlast the session`(
        policy: LockPolicy
    ) {
        let (cluster, agent) = awaited(policy)
        let wait = Command.wait(article, ClaimDetails(session: agent), isLasting: true)
        cluster[0].ask(wait)
        cluster[1].release(article)
        cluster.run(.seconds(2))
        cluster[0].ask(wait)
        #expect(cluster[0].owners(of: article) == ClaimOwners(isLasting: false, sessions: [agent]))
    }

    @Test(arguments: policies)
    func `a session that becomes exclusive leaves the claims that it shares`(policy: LockPolicy) {
        let cluster = Cluster.office(under: policy)
        let agent = cluster[0].openAgent(isExclusive: false)
        cluster[0].claim(article, in: agent)
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        #expect(cluster[0].owners(of: article) == ClaimOwners(sessions: [agent]))
        #expect(cluster[0].ask(.openSession(agent, isExclusive: true)) == .session([]))
        #expect(cluster[0].owners(of: article) == nil && cluster[0].holds(article))
    }

    @Test(arguments: policies)
    func `an editor who takes over from her own agent gets a new token, ahead of the line`(
        policy: LockPolicy
    ) throws {
        let (cluster, agent) = held(policy)
        let before = try #require(cluster[0].lock(article)?.claim)
        cluster[1].wait(for: article)
        cluster.run(.seconds(1))
        cluster[0].ask(.take(article, ClaimDetails(), offline: false, .asking))
        cluster.run(.seconds(20))
        for node in cluster.nodes {
            let lock = try #require(node.lock(article)?.claim)
            #expect(lock.member == before.member && lock.agent == nil)
            #expect(lock.id.lamport > before.id.lamport && lock.since > before.since)
            #expect(node.state.locking.line(of: article).map(\.member) == [cluster[1].member])
            let isAnnounced = node.announcements.contains {
                switch $0 {
                case .claimed(let claim), .amended(let claim): claim.id == lock.id
                default: false
                }
            }
            #expect(isAnnounced)
        }
        #expect(cluster[0].announcements.contains(.moved(article, of: agent, to: .nowhere)))
        #expect(cluster[0].state.locking.articles(of: agent).isEmpty)
    }

    @Test(arguments: policies)
    func `a take-over that is refused leaves the agent's claim`(policy: LockPolicy) {
        let (cluster, agent) = held(policy)
        var undoing = ClaimDetails()
        var resuming = ClaimDetails()
        undoing.takesBack = true
        resuming.resumes = StampID(lamport: .zero, member: cluster[0].member)
        #expect(cluster[0].ask(.take(article, undoing, offline: false))?.isExclusiveRefusal == true)
        #expect(cluster[0].ask(.take(article, resuming, offline: false)) == .superseded)
        #expect(cluster[0].state.locking.articles(of: agent) == [article])
    }

    // MARK: The line

    @Test(arguments: policies, [false, true])
    func `no other agent can share an exclusive session's place in line`(
        policy: LockPolicy, isRestarted: Bool
    ) {
        let (cluster, agent) = awaited(policy)
        if isRestarted { restart(cluster) }
        for other in [cluster[0].openAgent(2), cluster[0].openAgent(3, isExclusive: false)] {
            #expect(cluster[0].wait(for: article, session: other) == .awaitedHere)
            #expect(cluster[0].ask(for: article, in: other) == .awaitedHere)
        }
        #expect(cluster[0].state.locking.waitQueue.waits[article]?.session == agent)
        #expect(cluster[2].state.locking.line(of: article).map(\.agent) == [AgentWorkload.name])
    }

    @Test(arguments: policies, [false, true])
    func `a person's wait or ask displaces her agent's wait`(policy: LockPolicy, isAsking: Bool) {
        for isRestarted in [false, true] {
            let (cluster, agent) = awaited(policy)
            if isRestarted { restart(cluster) }
            if isAsking {
                cluster[0].ask(for: article, within: .seconds(30))
            } else {
                cluster[0].wait(for: article)
            }
            cluster.run(.seconds(1))
            #expect(cluster[2].state.locking.line(of: article).map { $0.agent == nil } == [true])
            cluster[0].openAgent()
            #expect(cluster[0].wait(for: article, session: agent) == .awaitedHere)
            cluster[1].release(article)
            cluster.run(.seconds(2))
            #expect(cluster[0].holds(article) && cluster[0].lock(article)?.claim.agent == nil)
            #expect(cluster[0].state.locking.articles(of: agent).isEmpty)
        }
    }

    @Test(arguments: policies)
    func `an agent's request for a lock is refused once its editor waits for the same article`(
        policy: LockPolicy
    ) {
        let (cluster, agent) = awaited(policy)
        let entry = Command.wait(article, ClaimDetails(session: agent), isLasting: false)
        var request = Acquisition(of: article, entering: entry, in: cluster[0].state.locking)
        #expect(result(of: &request, cluster[0]) == nil)
        var late = request
        cluster[0].wait(for: article)
        #expect(result(of: &request, cluster[0]) == .awaitedHere)
        cluster[1].release(article)
        cluster.run(.seconds(2))
        #expect(result(of: &late, cluster[0])?.isExclusiveRefusal == true)
    }

    // MARK: Releases

    @Test(arguments: policies)
    func `an exclusive session's release ends its own claim or wait`(policy: LockPolicy) {
        let (cluster, agent) = awaited(policy)
        #expect(cluster[0].ask(.release(article, session: agent)) == .leftLine)
        cluster[1].release(article)
        cluster.run(.seconds(2))
        #expect(cluster[2].lock(article) == nil)
        cluster[0].claim(article, in: agent)
        cluster.run(.seconds(1))
        #expect(cluster[0].holds(article))
        cluster[0].ask(.release(article, session: agent))
        cluster.run(.seconds(1))
        #expect(cluster[2].lock(article) == nil)
    }

    @Test(arguments: policies, [false, true])
    func `an exclusive session cannot release a person's wait or claim`(
        policy: LockPolicy, hasEnded: Bool
    ) {
        let (cluster, agent) = awaited(policy)
        cluster[0].wait(for: article)
        if hasEnded { cluster[0].ask(.endSession(agent)) }
        let release = Command.release(article, session: agent)
        cluster[0].ask(release)
        cluster[1].release(article)
        cluster.run(.seconds(2))
        #expect(cluster[0].ask(release)?.isExclusiveRefusal == true)
        #expect(cluster[0].holds(article))
    }
}
