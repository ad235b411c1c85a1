import Newsroom
import Replication
import Testing

@testable import Simulator

/// Members who leave or are renamed.
@Suite struct MembershipTests {
    private let article: ArticleID

    init() throws { article = try ArticleID("budget") }

    @Test
    func `when a member leaves, its locks are freed and the newsroom key is rotated`() throws {
        let cluster = Cluster(3)
        cluster.leaveNoticesUnseen()
        cluster.run(.seconds(3))
        cluster[2].claim(article)
        cluster.run(.seconds(1))
        #expect(cluster[0].ask(.leave) == .forbidden, "an admin is removed")
        #expect(cluster[2].ask(.leave) == .adopted)
        cluster.run(.seconds(4))
        let rest = [cluster[0], cluster[1]]
        for node in rest {
            #expect(node.lock(article) == nil)
            #expect(node.state.roster.orderedIDs.count == 2)
            #expect(node.state.membership.keyring.newsroomKey?.generation == 2)
        }
        #expect(cluster[2].state.membership.isOutsider && cluster[2].claim(article) == .forbidden)
        #expect(cluster[2].losses.map(\.reason) == [.removed])
        // It knows that it left, so the only notice is about the article.
        #expect(cluster[2].state.locking.claims.unseen.count == 1)
    }

    @Test func `a member that leaves during a partition is removed when it heals`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(3))
        cluster.partition([0, 1], [2])
        cluster.run(.seconds(7))
        #expect(cluster[2].ask(.leave) == .adopted)
        cluster.run(.seconds(1))
        #expect(cluster[0].state.roster.orderedIDs.count == 3)
        cluster.heal()
        cluster.run(.seconds(30))
        #expect(cluster[0].state.roster.orderedIDs.count == 2)
        #expect(cluster[1].state.facts == cluster[0].state.facts)
    }

    @Test func `a member reports that no admin has been heard for a month`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(3))
        cluster.setWallClock(of: 1, by: .days(31))
        cluster.run(.seconds(1))
        #expect(cluster[1].state.peers.adminsMissingSince == nil, "the founder is here")
        cluster.crash(0)
        cluster.run(.seconds(10))
        #expect(cluster[1].state.peers.adminsMissingSince == nil, "that was a moment ago")
        cluster.setWallClock(of: 2, by: .days(31))
        cluster.run(.seconds(1))
        #expect(cluster[2].state.peers.adminsMissingSince != nil)
    }

    @Test func `a rename is announced to every member once, and keeps the locks`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(3))
        cluster[1].claim(article)
        let old = try #require(cluster[1].state.roster.members[cluster[1].member]?.names)
        let new = Names(editor: try Text("Grace Hopper", limit: 64), device: old.device)
        #expect(cluster[1].ask(.rename(new)) == .adopted)
        #expect(cluster[1].ask(.rename(new)) == .adopted)
        cluster.run(.seconds(2))
        for node in cluster.nodes {
            #expect(node.state.roster.members[cluster[1].member]?.names == new)
            let told = node.announcements.filter { $0 == .renamed(cluster[1].member, from: old) }
            #expect(told.count == 1)
            #expect(node.lock(article)?.claim.member == cluster[1].member)
        }
    }
}
