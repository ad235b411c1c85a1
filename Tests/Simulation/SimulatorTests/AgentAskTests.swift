import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Asks between people and agents on different machines.
@Suite(.long) struct AgentAskTests {
    private static let policies = [LockPolicy.advisory, .quorum]
    private let article: ArticleID

    init() throws { article = try ArticleID("budget") }

    private func heldByAgent(_ policy: LockPolicy, isExclusive: Bool = true) -> Cluster {
        let cluster = Cluster.office(under: policy)
        cluster[0].claim(article, in: cluster[0].openAgent(isExclusive: isExclusive))
        cluster.run(.seconds(1))
        return cluster
    }

    private func heldByIdlePerson(_ policy: LockPolicy) -> Cluster {
        let cluster = Cluster.office(under: policy)
        cluster[0].claim(article)
        cluster.run(NewsroomLimits.activeFor)
        return cluster
    }

    @Test(arguments: policies)
    func `a person's ask for an agent's article is granted after the yield deadline`(
        policy: LockPolicy
    ) {
        let cluster = heldByAgent(policy)
        cluster[2].ask(for: article, in: cluster[2].openAgent(2))
        cluster.run(.seconds(1))
        cluster[1].ask(for: article, within: .seconds(120))
        cluster.run(.milliseconds(NewsroomLimits.yieldDeadline.milliseconds - 200))
        #expect(cluster[0].holds(article))
        cluster.run(.milliseconds(1_500))
        for node in cluster.nodes { #expect(node.lock(article)?.claim.member == cluster[1].member) }
    }

    @Test(arguments: policies)
    func `a withdrawn ask is not granted`(policy: LockPolicy) {
        let cluster = heldByAgent(policy)
        cluster[1].ask(for: article, within: .seconds(120))
        cluster.run(.seconds(3))
        cluster[1].unwait(article)
        cluster.run(.seconds(10))
        #expect(cluster[0].holds(article))
    }

    @Test(arguments: policies)
    func `an agent that another agent asks has the ordinary time to answer`(policy: LockPolicy) {
        let cluster = heldByAgent(policy)
        cluster[1].ask(for: article, in: cluster[1].openAgent(2))
        cluster.run(.seconds(20))
        #expect(cluster[0].holds(article) && cluster[0].state.locking.allOpenAsks.count == 1)
    }

    @Test(arguments: policies)
    func `an agent that allows sharing its claim has the ordinary time to answer an ask`(
        policy: LockPolicy
    ) {
        let cluster = heldByAgent(policy, isExclusive: false)
        cluster[1].ask(for: article, within: .seconds(30))
        cluster.run(.seconds(20))
        #expect(cluster[0].holds(article) && cluster[0].state.locking.allOpenAsks.count == 1)
    }

    @Test(arguments: policies, [false, true])
    func `an idle person keeps her lock when an agent asks`(policy: LockPolicy, isExclusive: Bool) {
        let cluster = heldByIdlePerson(policy)
        cluster[1].ask(for: article, in: cluster[1].openAgent(isExclusive: isExclusive))
        cluster.run(.seconds(1))
        #expect(cluster[0].state.locking.allOpenAsks.map(\.agent) == [AgentWorkload.name])
        cluster.run(.seconds(32))
        #expect(cluster[0].holds(article) && cluster[0].state.locking.allOpenAsks.isEmpty)
        // The agent's editor does get it.
        cluster[1].ask(for: article, within: .seconds(30))
        cluster.run(.seconds(33))
        #expect(cluster[1].holds(article) && cluster[1].lock(article)?.claim.agent == nil)
    }

    @Test(arguments: policies, [false, true])
    func `an agent cannot ask for an article that its editor is waiting for`(
        policy: LockPolicy, isExclusive: Bool
    ) {
        let cluster = heldByIdlePerson(policy)
        cluster[1].wait(for: article)
        let agent = cluster[1].openAgent(isExclusive: isExclusive)
        #expect(cluster[1].ask(for: article, in: agent) == .awaitedHere)
        cluster.run(.seconds(33))
        #expect(cluster[0].holds(article))
    }

    @Test(arguments: policies)
    func `a gift goes to the editor, and not to her waiting agent`(policy: LockPolicy) {
        let cluster = heldByIdlePerson(policy)
        _ = cluster[1].ask(
            .wait(article, ClaimDetails(session: cluster[1].openAgent()), isLasting: false))
        cluster.run(.seconds(1))
        _ = cluster[0].ask(.give(article, cluster[1].member))
        cluster.run(.seconds(2))
        #expect(cluster[1].holds(article) && cluster[1].lock(article)?.claim.agent == nil)
    }
}
