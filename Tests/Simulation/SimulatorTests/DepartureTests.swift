import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import NewsroomValues
@testable import Simulator

/// A departure revives nothing. Node 0 is the admin, and Ada, Bo, Fred and Cy follow.
@Suite(.long) struct DepartureTests {
    enum Way: CaseIterable { case leave, removal, rekeying }

    private static let policies = [TestNewsroom.advisory, .quorum]
    private let ada = 1
    private let bo = 2
    private let fred = 3
    private let cy = 4
    private let article: ArticleID

    init() throws { article = try ArticleID("front-page") }

    private func office(_ founded: TestNewsroom, members: Int = 5) -> Cluster {
        let cluster = Cluster(members, founded: founded)
        cluster.run(.seconds(6))
        return cluster
    }

    /// Takes the article, and releases it.
    private func edit(_ editor: Int, note: String? = nil, in cluster: Cluster) throws {
        cluster[editor].take(article)
        cluster.run(.seconds(1))
        let text = try note.map { try Text($0, limit: 64) }
        cluster[editor].ask(.release(article, note: text))
        cluster.run(.seconds(1))
    }

    private func goOnHoliday(_ holder: Int, in cluster: Cluster) {
        cluster[holder].take(article)
        cluster.run(.seconds(1))
        cluster[holder].ask(.reportChanges(article, ChangeReport(.unsaved)))
        cluster.run(.seconds(1))
        cluster.cutPower(holder)
        cluster.run(.seconds(21))
    }

    private func depart(_ leaver: Int, by way: Way, in cluster: Cluster) {
        switch way {
        case .leave: #expect(cluster[leaver].ask(.leave) == .adopted)
        case .removal: #expect(cluster[0].ask(.remove(cluster[leaver].member)) == .adopted)
        case .rekeying:
            var random = SplitMix64(seed: 1)
            _ = cluster.simulation.rekey(
                cluster[leaver].member, by: cluster[0].host, using: &random)
        }
        cluster.run(.seconds(4))
        #expect(!cluster[0].state.roster.includes(cluster[leaver].member))
    }

    /// Claims the article, and returns what its new holder is told.
    private func handover(to editor: Int, in cluster: Cluster) throws -> Handover? {
        cluster[editor].claim(article)
        cluster.run(.seconds(2))
        let lock = try #require(cluster[0].lock(article)).claim
        #expect(lock.member == cluster[editor].member && !lock.isTakeover)
        return cluster[editor].state.locking.handover(before: lock)
    }

    @Test(arguments: policies, Way.allCases)
    func `the next holder never reads an older note`(founded: TestNewsroom, way: Way) throws {
        let cluster = office(founded)
        try edit(ada, note: "cleared by legal", in: cluster)
        try edit(bo, note: "do not publish", in: cluster)
        depart(bo, by: way, in: cluster)
        #expect(try handover(to: cy, in: cluster) == nil)
    }

    @Test(arguments: policies, Way.allCases)
    func `a lock that was taken over stays ended, and its holder is told once`(
        founded: TestNewsroom, way: Way
    ) throws {
        let cluster = office(founded)
        goOnHoliday(fred, in: cluster)
        try edit(bo, in: cluster)
        depart(bo, by: way, in: cluster)
        #expect([0, ada, cy].allSatisfy { cluster[$0].lock(article) == nil })
        for _ in 0..<2 {
            cluster.start(fred)
            cluster.run(.seconds(5))
            #expect(cluster[fred].lock(article) == nil)
            #expect(cluster[fred].losses.map(\.reason) == [.ended])
            cluster.crash(fred)
        }
    }

    @Test(arguments: policies)
    func `a colleague claims the article while the listed holder is still away`(
        founded: TestNewsroom
    ) throws {
        let cluster = office(founded)
        goOnHoliday(fred, in: cluster)
        let term = try #require(cluster[0].lock(article)).claim.term
        try edit(bo, in: cluster)
        depart(bo, by: .leave, in: cluster)
        #expect(try handover(to: cy, in: cluster) == nil)
        #expect(try #require(cluster[0].lock(article)).claim.term > term)
        cluster.start(fred)
        cluster.run(.seconds(5))
        #expect(cluster[fred].lock(article)?.claim.member == cluster[cy].member)
        #expect(cluster[fred].losses.count == 1 && cluster[cy].losses.isEmpty)
    }

    @Test(arguments: policies, [[2, 4], [4, 2]])
    func `two departures in either order revive nothing`(founded: TestNewsroom, order: [Int]) throws
    {
        let cluster = office(founded, members: 6)
        goOnHoliday(fred, in: cluster)
        try edit(ada, note: "cleared by legal", in: cluster)
        try edit(bo, in: cluster)
        try edit(cy, in: cluster)
        for leaver in order { depart(leaver, by: .removal, in: cluster) }
        #expect(try handover(to: 5, in: cluster) == nil)
    }

    @Test(arguments: policies)
    func `a later lock and its note outlast the departure`(founded: TestNewsroom) throws {
        let cluster = office(founded)
        try edit(bo, in: cluster)
        try edit(ada, note: "cleared by legal", in: cluster)
        depart(bo, by: .leave, in: cluster)
        #expect(try handover(to: cy, in: cluster)?.note?.description == "cleared by legal")
    }

    @Test(arguments: policies)
    func `a list ends one claim, and not its holder's next one`(founded: TestNewsroom) throws {
        let cluster = office(founded)
        try edit(ada, note: "cleared by legal", in: cluster)
        try edit(bo, in: cluster)
        depart(bo, by: .leave, in: cluster)
        try edit(ada, note: "checked again", in: cluster)
        #expect(try handover(to: cy, in: cluster)?.note?.description == "checked again")
        #expect(cluster[ada].losses.isEmpty)
    }

    @Test(arguments: policies)
    func `the next holder is not told of older unsaved changes`(founded: TestNewsroom) throws {
        let cluster = office(founded)
        cluster[ada].claim(article)
        cluster.run(.seconds(1))
        cluster[ada].ask(.reportChanges(article, ChangeReport(.unsaved)))
        cluster[ada].ask(.release(article))
        cluster.run(.seconds(1))
        #expect(try handover(to: bo, in: cluster)?.changes != nil)
        cluster[bo].ask(.release(article))
        cluster.run(.seconds(1))
        depart(bo, by: .leave, in: cluster)
        #expect(try handover(to: cy, in: cluster) == nil)
    }

    @Test func `under quorum, an older note does not decide while a claim is pending`()
        throws
    {
        let cluster = office(.quorum)
        try edit(ada, note: "cleared by legal", in: cluster)
        try edit(bo, in: cluster)
        cluster.partition([0, bo], [ada, fred, cy])
        cluster[bo].claim(article)
        cluster.run(.milliseconds(500))
        #expect(cluster[0].state.locking.claims.pending(of: article).count == 1)
        let last = try #require(cluster[0].state.locking.claims.lastClaim(of: article))
        #expect(last.member == cluster[bo].member && last.handoverNote == nil)
    }

    @Test func `under quorum, a leaver's pending claim ends no lock`() throws {
        let cluster = office(.quorum)
        cluster[ada].claim(article)
        cluster.run(.seconds(1))
        cluster.partition([0, bo], [ada, fred, cy])
        cluster[bo].ask(.take(article, ClaimDetails(), offline: true, .forced))
        cluster.run(.milliseconds(500))
        #expect(cluster[0].state.locking.claims.pending(of: article).count == 1)
        depart(bo, by: .removal, in: cluster)
        cluster.heal()
        cluster.run(.seconds(10))
        #expect(cluster[0].lock(article)?.claim.member == cluster[ada].member)
        #expect(cluster[ada].losses.isEmpty)
    }

    /// Lets Bo leave with a list that he has made up.
    private func lie(ending ended: [StampID], in cluster: Cluster) {
        let leave = cluster[bo].signer.sign(
            .removal(Removal(member: cluster[bo].member, remains: [], ended: ended)),
            lamport: cluster[bo].state.node.clock.now.advanced())
        cluster[0].ask(.adopt(leave))
        cluster.run(.seconds(1))
    }

    @Test func `a new claim takes no id that a false list has guessed`() throws {
        let cluster = office(.advisory)
        let now = cluster[ada].state.node.clock.now
        let guesses = (1...100).map {
            StampID(lamport: now.advanced(by: $0), member: cluster[ada].member)
        }
        lie(ending: guesses, in: cluster)
        #expect(try handover(to: ada, in: cluster) == nil)
        #expect(cluster[ada].losses.isEmpty)
    }

    @Test func `a key that has left ends nothing more`() throws {
        let cluster = office(.advisory)
        lie(ending: [], in: cluster)
        cluster[ada].claim(article)
        cluster.run(.seconds(1))
        lie(ending: [try #require(cluster[0].lock(article)).claim.id], in: cluster)
        #expect(cluster[0].lock(article)?.claim.member == cluster[ada].member)
    }

    @Test(.long)
    func `a holder whom nobody named claims again instead of losing to a listed claim`()
        throws
    {
        let cluster = office(.advisory)
        cluster.stop(cy)
        try edit(ada, in: cluster)
        goOnHoliday(fred, in: cluster)
        try edit(bo, in: cluster)
        depart(bo, by: .leave, in: cluster)
        cluster.partition([cy], [0, ada, bo, fred])
        cluster.start(cy)
        cluster.run(.seconds(1))
        cluster[cy].claim(article, offline: true)
        cluster.heal()
        cluster.run(.seconds(10))
        #expect(cluster[0].lock(article)?.claim.member == cluster[cy].member)
        #expect(cluster[cy].losses.isEmpty)
    }
}
