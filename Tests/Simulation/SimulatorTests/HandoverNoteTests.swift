import Newsroom
import Replication
import Testing
import Wire

@testable import Simulator

/// Claims of several articles, notes for colleagues, and explanations.
@Suite struct HandoverNoteTests {
    private let articles: [ArticleID]
    private let note: Text

    init() throws {
        articles = try ["a", "b", "c"].map { try ArticleID($0) }
        note = try Text("lunch", limit: NewsroomLimits.noteBytes)
    }

    private func blockers(_ reply: Reply?) -> [ArticleID] {
        guard case .blocked(let items) = reply else { return [] }
        return items.map(\.article)
    }

    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `several articles are claimed and released all or none`(policy: LockPolicy) {
        let cluster = Cluster.office(3, founded: policy == .quorum ? .quorum : .advisory)
        cluster[1].claim(articles[0])
        cluster[2].claim(articles[2])
        cluster.run(.seconds(1))
        let all = Command.claimAll(articles, ClaimDetails(), offline: false)
        #expect(blockers(cluster[0].ask(all)) == [articles[0], articles[2]])
        #expect(
            blockers(cluster[1].ask(.releaseAll(articles, note: nil))) == [
                articles[1], articles[2],
            ])
        cluster.run(.seconds(1))
        #expect(cluster[0].lock(articles[1]) == nil && cluster[1].holds(articles[0]))
        cluster[1].release(articles[0])
        cluster[2].release(articles[2])
        cluster.run(.seconds(1))
        cluster[0].ask(all)
        cluster.run(.seconds(1))
        #expect(articles.allSatisfy(cluster[0].holds))
        cluster[0].ask(.releaseAll(articles, note: nil))
        cluster.run(.seconds(1))
        #expect(articles.allSatisfy { cluster[2].lock($0) == nil })
    }

    @Test func `an editor who loses one of several in a tie keeps the rest, and can ask why`()
        throws
    {
        let cluster = Cluster.office(3)
        cluster[1].claim(articles[2])
        cluster[0].ask(.claimAll(articles, ClaimDetails(), offline: false))
        cluster.run(.seconds(2))
        #expect(articles.map(cluster[0].holds) == [true, true, false])
        #expect(cluster[0].losses.map(\.article) == [articles[2]])
        let decision = try #require(cluster[2].state.locking.claims.decision(of: articles[2]))
        #expect(
            decision.rule == .lowestStamp && decision.losers.map(\.member) == [cluster[0].member])
        #expect(cluster[2].state.locking.claims.decision(of: articles[0])?.rule == .unopposed)
        cluster[2].take(articles[2])
        cluster.run(.seconds(1))
        let next = try #require(cluster[0].state.locking.claims.decision(of: articles[2]))
        #expect(next.rule == .takeover && next.losers.map(\.member) == [cluster[1].member])
    }

    @Test func `the next holder gets the note in the morning, with its author away`() {
        let cluster = Cluster.office(3)
        cluster[0].claim(articles[0])
        cluster[0].ask(.release(articles[0], note: note))
        cluster.goHome(0, 1, 2)
        cluster.leap(.seconds(50_000))
        cluster.arrive(1)
        cluster[1].claim(articles[0])
        #expect(cluster[1].handover(articles[0])?.note == note)
        cluster[1].release(articles[0])
        cluster[1].claim(articles[0])
        #expect(cluster[1].handover(articles[0]) == nil)
    }

    @Test func `colleagues know the folders of a member who has gone home`() {
        let cluster = Cluster.office(2)
        let names = (0...NewsroomLimits.folders).map { _ in note }
        cluster[0].ask(.setFolders(names, nil))
        cluster.goHome(0)
        #expect(cluster[1].state.locking.folders(of: cluster[0].member) == names.dropLast())
    }

    @Test func `an away note outlasts restarts and programs' claims, until the editor claims`()
        throws
    {
        let cluster = Cluster.office(2)
        cluster[0].ask(.setAway(note))
        cluster.goHome(0)
        #expect(cluster[1].state.locking.away(of: cluster[0].member)?.note == note)
        cluster.arrive(0)
        cluster[0].ask(
            .claim(articles[0], ClaimDetails(metadata: ClaimMetadata(agent: note)), offline: false))
        cluster.run(.seconds(1))
        #expect(cluster[1].state.locking.away(of: cluster[0].member)?.note == note)
        cluster[0].claim(articles[1])
        cluster.run(.seconds(1))
        #expect(cluster[1].state.locking.away(of: cluster[0].member) == nil)
    }
}
