import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import Simulator

@Suite(.long) struct RemovalTests {
    let article: ArticleID

    init() throws {
        article = try ArticleID("front-page")
    }

    private func keys(_ nodes: [Node]) -> Set<NewsroomKey?> {
        Set(nodes.map(\.state.membership.keyring.newsroomKey))
    }

    @Test func `a removed member's locks are freed and its links closed within a second`() throws {
        let cluster = Cluster(4)
        cluster.run(.seconds(3))
        cluster[3].claim(article)
        cluster.run(.milliseconds(500))
        #expect(cluster[1].lock(article)?.claim.member == cluster[3].member)
        #expect(cluster[0].ask(.remove(cluster[3].member)) == .adopted)
        cluster.run(.seconds(1))
        let gone = cluster[3].member
        for node in cluster.nodes.prefix(3) {
            #expect(node.lock(article) == nil)
            #expect(node.state.roster.members[gone] == nil)
            #expect(!node.state.peers.linkTable.links.values.contains { $0.member == gone })
            #expect(node.announcements.contains(.memberGone(gone)))
            #expect(
                node.announcements.contains {
                    if case .released(let claim) = $0 { claim.member == gone } else { false }
                })
        }
        #expect(cluster[3].state.membership.isOutsider)
        #expect(cluster[3].lock(article) == nil)
        #expect(cluster[3].claim(article) == .forbidden)
        guard case .held? = cluster[1].claim(article) else {
            Issue.record("the article is not free")
            return
        }
        cluster.run(.seconds(10))
        #expect(
            cluster.nodes.prefix(3).allSatisfy {
                $0.lock(article)?.claim.member == cluster[1].member
            })
    }

    @Test
    func `a removed member keeps notices of its removal and lost lock until they are seen`() throws
    {
        let cluster = Cluster(3)
        cluster.leaveNoticesUnseen()
        cluster.run(.seconds(3))
        cluster[2].claim(article)
        cluster.run(.seconds(1))
        let reason = try Text("stolen", limit: NewsroomLimits.reasonBytes)
        #expect(cluster[0].ask(.remove(cluster[2].member, reason: reason)) == .adopted)
        cluster.run(.seconds(1))
        for node in cluster.nodes {
            let removals = node.announcements.compactMap { announcement -> Removal? in
                guard case .membership(cluster[2].member, let fact) = announcement,
                    case .removal(let removal) = fact.body
                else { return nil }
                return removal
            }
            #expect(removals.map(\.reason) == [reason], "node \(node.index)")
        }
        #expect(cluster[2].losses.map(\.reason) == [.removed])
        let unseen = cluster[2].state.locking.claims.unseen
        #expect(unseen.count == 2 && cluster[1].state.locking.claims.unseen.isEmpty)
        guard case .membership(_, let fact)? = unseen.first else {
            Issue.record("the removal is no notice")
            return
        }
        cluster.crash(2)
        cluster.start(2)
        #expect(cluster[2].state.locking.claims.unseen.count == 2)
        cluster[2].ask(.see([fact.notice]))
        cluster.run(.seconds(1))
        #expect(cluster[2].state.locking.claims.unseen.count == 1)
        cluster.crash(2)
        cluster.start(2)
        #expect(cluster[2].state.locking.claims.unseen.count == 1)
    }

    @Test func `a refused removal or promotion gives its specific reason`() throws {
        let cluster = Cluster(4, founded: .withAdmins)
        cluster.run(.seconds(3))
        func refusal(_ change: RosterChange, _ other: Int, by asker: Int) -> RosterRefusal? {
            cluster[asker].state.membership.refusal(of: change, of: cluster[other].member)
        }
        #expect(refusal(.removal, 0, by: 1) == .isSenior)
        #expect(refusal(.removal, 1, by: 1) == .oneself)
        #expect(refusal(.removal, 1, by: 3) == .notAdmin)
        #expect(refusal(.promotion, 0, by: 1) == .isAdmin)
        #expect(refusal(.promotion, 3, by: 1) == nil)
        #expect(refusal(.removal, 3, by: 1) == nil)
        cluster[1].ask(.remove(cluster[3].member))
        #expect(refusal(.promotion, 3, by: 1) == .notAMember)
    }

    @Test func `after a removal, everybody but the removed member gets a new key`() throws {
        let cluster = Cluster(4)
        cluster.run(.seconds(3))
        let first = cluster[3].state.membership.keyring.newsroomKey
        #expect(first?.generation == 1 && keys(cluster.nodes).count == 1)
        #expect(cluster[0].ask(.remove(cluster[3].member)) == .adopted)
        cluster.run(.seconds(3))
        let rest = Array(cluster.nodes.prefix(3))
        #expect(keys(rest).count == 1)
        let key = try #require(cluster[0].state.membership.keyring.newsroomKey)
        #expect(key.generation == 2 && key.secret != first?.secret)
        #expect(cluster[3].state.membership.keyring.newsroomKey == first)
        let rotations = cluster[0].state.facts.ordered.filter {
            if case .newsroomKey = $0.body { true } else { false }
        }
        #expect(rotations.count == 1)
        // A packet that is encrypted with the new key cannot be read with the old one.
        let sender = cluster[1]
        let sealer = Sealer(
            newsroom: sender.newsroom, member: sender.member, instance: sender.state.node.instance,
            key: key)
        let packet = try sealer.seal([1, 2, 3])
        var stranger = Opener(newsroom: sender.newsroom, key: try #require(first))
        var friend = Opener(newsroom: sender.newsroom, key: key)
        let opened = try friend.open(packet) { _ in sender.member }
        #expect(opened.payload == [1, 2, 3])
        do throws(WireError) {
            _ = try stranger.open(packet) { _ in sender.member }
            Issue.record("the old key opened it")
        } catch {
            #expect(error == .otherKey)
        }
    }

    @Test func `a claim that a member makes after its removal is ignored`() throws {
        let cluster = Cluster(4)
        cluster.run(.seconds(3))
        cluster.partition([0, 1, 2], [3])
        cluster.run(.seconds(1))
        #expect(cluster[0].ask(.remove(cluster[3].member)) == .adopted)
        cluster.run(.seconds(3))
        // It has not learned of its removal yet.
        cluster[3].claim(article, offline: true)
        #expect(cluster[3].lock(article) != nil)
        let before = cluster[1].state.facts
        cluster.heal()
        cluster.run(.seconds(20))
        for node in cluster.nodes.prefix(3) {
            #expect(node.lock(article) == nil)
            #expect(node.state.facts == before)
            #expect(node.state.log.replica.namespaces[cluster[3].member] == nil)
        }
        #expect(cluster[3].state.membership.isOutsider)
        #expect(cluster[3].claim(article) == .forbidden)
    }

    @Test func `concurrent removals end with one key that neither removed member has`() throws {
        let cluster = Cluster(6, founded: .withAdmins)
        cluster.run(.seconds(3))
        cluster.partition([0, 1, 4], [2, 3, 5])
        cluster.run(.seconds(7))
        #expect(cluster[1].ask(.remove(cluster[3].member)) == .adopted)
        #expect(cluster[2].ask(.remove(cluster[4].member)) == .adopted)
        cluster.run(.seconds(3))
        #expect(cluster[0].state.membership.keyring.newsroomKey?.generation == 2)
        #expect(cluster[5].state.membership.keyring.newsroomKey?.generation == 2)
        let used = cluster.nodes.map(\.state.membership.keyring.newsroomKey)
        cluster.heal()
        cluster.run(.seconds(20))
        let rest = [0, 1, 2, 5].map { cluster[$0] }
        #expect(keys(rest).count == 1)
        let key = try #require(cluster[0].state.membership.keyring.newsroomKey)
        #expect(key.generation == 3 && !used.contains(key))
        for removed in [3, 4] {
            #expect(cluster[removed].state.membership.keyring.newsroomKey != key)
            #expect(cluster[removed].state.membership.isOutsider)
        }
        #expect(Set(rest.map(\.digest)).count == 1)
        #expect(rest.allSatisfy { !$0.state.facts.needsRotation })
    }

    @Test func `a member that joins after a key rotation receives the new key`() throws {
        let cluster = Cluster(5, knowing: 4)
        cluster.run(.seconds(3))
        cluster[0].ask(.remove(cluster[3].member))
        cluster.run(.seconds(3))
        cluster.start(4)
        cluster.run(.seconds(5))
        #expect(
            cluster[4].state.membership.keyring.newsroomKey
                == cluster[0].state.membership.keyring.newsroomKey)
        #expect(cluster[4].state.membership.keyring.newsroomKey?.generation == 2)
        #expect(cluster[1].state.peers.membersHere.count == 4)
    }

    @Test func `a peer's unproven message that a member was removed changes nothing`() throws {
        let cluster = Cluster(4)
        cluster.run(.seconds(3))
        cluster[1].claim(article)
        cluster.run(.milliseconds(500))
        let link = try #require(cluster[1].links.first)
        cluster.dispatch(.message(link, .refused(.removed)), to: 1)
        cluster[0].ask(.remove(cluster[3].member))
        cluster.run(.seconds(5))
        #expect(!cluster[1].state.membership.isOutsider)
        #expect(cluster[0].lock(article)?.claim.member == cluster[1].member)
        #expect(cluster[1].lock(article)?.condition == .held)
    }

    @Test func `a member whose removal is overruled rejoins and can claim`() throws {
        let cluster = Cluster(5, founded: .withAdmins)
        cluster.run(.seconds(3))
        cluster.partition([0, 2], [1, 3, 4])
        cluster.run(.seconds(7))
        // Neither side hears of the other's removal.
        #expect(cluster[1].ask(.remove(cluster[3].member)) == .adopted)
        #expect(cluster[0].ask(.remove(cluster[1].member)) == .adopted)
        cluster.run(.seconds(2))
        #expect(cluster[3].state.membership.isOutsider)
        cluster.heal()
        cluster.run(.seconds(40))
        #expect(cluster[1].state.membership.isOutsider && !cluster[3].state.membership.isOutsider)
        guard case .held? = cluster[3].claim(article) else {
            Issue.record("not held")
            return
        }
        cluster.run(.seconds(1))
        let rest = [0, 2, 3, 4].map { cluster[$0] }
        #expect(rest.allSatisfy { $0.lock(article)?.claim.member == cluster[3].member })
        #expect(keys(rest).count == 1 && Set(rest.map(\.digest)).count == 1)
    }

    @Test func `a newsroom key that does not match the current rotation is rejected`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(3))
        let key = cluster[1].state.membership.keyring.newsroomKey
        let link = try #require(cluster[1].links.first)
        let false1 = NewsroomKey(generation: 1, secret: .zero)
        let false9 = NewsroomKey(generation: 9, secret: .zero)
        cluster.dispatch(.message(link, .newsroomKey(false1)), to: 1)
        cluster.dispatch(.message(link, .newsroomKey(false9)), to: 1)
        #expect(cluster[1].state.membership.keyring.newsroomKey == key)
        cluster[0].ask(.remove(cluster[2].member))
        cluster.run(.seconds(3))
        let next = try #require(cluster[1].state.membership.keyring.newsroomKey)
        #expect(next.generation == 2)
        let left = try #require(cluster[1].links.first)
        cluster.dispatch(
            .message(left, .newsroomKey(NewsroomKey(generation: 2, secret: .zero))), to: 1)
        if let key { cluster.dispatch(.message(left, .newsroomKey(key)), to: 1) }
        #expect(cluster[1].state.membership.keyring.newsroomKey == next)
    }

    @Test func `a member that was off during a rotation gets the new key and stores it`() throws {
        let cluster = Cluster(4)
        cluster.run(.seconds(3))
        cluster.crash(1)
        cluster[0].ask(.remove(cluster[3].member))
        cluster.run(.seconds(3))
        cluster.start(1)
        cluster.run(.seconds(5))
        #expect(
            cluster[1].state.membership.keyring.newsroomKey
                == cluster[0].state.membership.keyring.newsroomKey)
        cluster.crash(1)
        cluster.start(1)
        #expect(
            cluster[1].state.membership.keyring.newsroomKey
                == cluster[0].state.membership.keyring.newsroomKey)
        // The removed member restarts without its locks.
        cluster.crash(3)
        cluster.start(3)
        #expect(
            cluster[3].state.membership.isOutsider && cluster[3].state.locking.claims.locks.isEmpty)
        cluster.run(.seconds(3))
        #expect(cluster[3].state.log.replica.namespaces[cluster[3].member] == nil)
    }

    @Test func `only admins can promote and remove, and none can remove a senior admin`() throws {
        let cluster = Cluster(4)
        cluster.run(.seconds(3))
        #expect(cluster[1].ask(.remove(cluster[2].member)) == .forbidden)
        #expect(cluster[1].ask(.grant(cluster[1].member)) == .forbidden)
        #expect(cluster[0].ask(.remove(cluster[0].member)) == .forbidden)
        #expect(cluster[0].ask(.grant(cluster[1].member)) == .adopted)
        cluster.run(.seconds(1))
        #expect(cluster[2].state.roster.members[cluster[1].member]?.role == .admin)
        #expect(cluster[1].ask(.remove(cluster[0].member)) == .forbidden)
        #expect(cluster[1].ask(.remove(cluster[2].member)) == .adopted)
        cluster.run(.seconds(4))
        let rest = [0, 1, 3].map { cluster[$0] }
        #expect(
            keys(rest).count == 1
                && cluster[0].state.membership.keyring.newsroomKey?.generation == 2)
        // A removed admin's removals stay in effect, and the members that it invited remain.
        #expect(cluster[0].ask(.remove(cluster[1].member)) == .adopted)
        cluster.run(.seconds(4))
        #expect(cluster[3].state.roster.orderedIDs.count == 2)
        #expect(cluster[3].state.roster.removed.count == 2)
        #expect(keys([cluster[0], cluster[3]]).count == 1)
        #expect(cluster[0].state.membership.keyring.newsroomKey?.generation == 3)
    }

    @Test func `a second admin's invitee joins with only its code`() throws {
        let (cluster, _) = try withGuest()
        cluster.start(4)
        cluster.run(.seconds(5))
        #expect(cluster[4].state.roster.orderedIDs.count == 5)
        #expect(
            cluster[4].state.membership.keyring.newsroomKey
                == cluster[0].state.membership.keyring.newsroomKey)
        #expect(cluster[2].state.peers.membersHere.count == 5)
    }

    @Test func `a removed admin's invitee is excluded if the remover did not know of it`() throws {
        let (cluster, admin) = try withGuest()
        cluster.partition([0, 2, 3], [1, 4])
        cluster.start(4)
        cluster.run(.seconds(8))
        #expect(cluster[1].state.roster.members[cluster[4].member] != nil)
        cluster[4].claim(article, offline: true)
        #expect(cluster[0].ask(.remove(admin)) == .adopted)
        cluster.run(.seconds(2))
        cluster.heal()
        cluster.run(.seconds(15))
        for index in [0, 2, 3] {
            #expect(cluster[index].state.roster.orderedIDs.count == 3)
            #expect(cluster[index].lock(article) == nil)
        }
        for index in [1, 4] {
            #expect(cluster[index].state.membership.isOutsider)
            #expect(cluster[index].claim(article) == .forbidden)
            #expect(
                cluster[index].state.membership.keyring.newsroomKey
                    != cluster[0].state.membership.keyring.newsroomKey)
        }
    }

    /// Returns four members, of which the second is an admin. A fifth has redeemed that admin's
    /// code but is not admitted yet.
    private func withGuest() throws -> (Cluster, MemberID) {
        let founded = TestNewsroom.withAdmins
        let cluster = Cluster(5, founded: founded, knowing: 4)
        cluster.run(.seconds(3))
        cluster.invite(4, with: try #require(cluster[1].invite()))
        return (cluster, cluster[1].member)
    }

    @Test func `only admins can invite, and each invite has a distinct stamp`() throws {
        let cluster = Cluster(2)
        cluster.run(.seconds(2))
        for seed in 1...3 as ClosedRange<UInt64> { #expect(cluster[0].invite(seed: seed) != nil) }
        let invites = cluster[0].state.facts.ordered.filter { fact in
            if case .invite = fact.body { fact.lamport > .zero.advanced() } else { false }
        }
        #expect(invites.count == 3 && Set(invites.map(\.lamport)).count == 3)
        #expect(cluster[1].invite(seed: 4) == nil)
        cluster.settle()
    }
}
