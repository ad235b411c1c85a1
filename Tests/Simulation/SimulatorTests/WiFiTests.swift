import Newsroom
import Replication
import TestSupport
import Testing

@testable import NewsroomValues
@testable import Simulator

/// Newsrooms behind an access point with a DTIM period of 307 ms.
@Suite(.long) struct WiFiTests {
    private static let large = TestNewsroom(members: 32, policy: .advisory)

    /// - Parameter loss: the percentage of multicast that each machine loses.
    private func newsroom(_ members: Int, loss: Int, founded: TestNewsroom? = nil) -> Cluster {
        let usual = members > TestNewsroom.most ? WiFiTests.large : .advisory
        let cluster = Cluster(members, founded: founded ?? usual)
        cluster.setWiFi(loss: loss)
        cluster.run(.seconds(20))
        cluster.log.forgetTraffic()
        return cluster
    }

    @Test func `multicast waits for the DTIM beacon, and each machine loses its own share`() {
        let accessPoint = AccessPoint(period: .milliseconds(307), fading: 200)
        #expect(accessPoint.wait(at: Instant(microseconds: 400_000)) == .milliseconds(214))
        let hosts = Cluster(2, isStarted: false).simulation.hosts
        let losses = hosts.map { host in
            Set(
                (0..<2_000).filter {
                    accessPoint.loses(
                        for: host, at: Instant(microseconds: Int64($0) * 307_000), seed: 1)
                })
        }
        #expect(losses.allSatisfy { (340...460).contains($0.count) })
        #expect((50...110).contains(losses[0].intersection(losses[1]).count))
    }

    @Test(arguments: [8, 32])
    func `of two claims 50 ms apart the second is refused, at eight link copies an entry`(
        members: Int
    ) throws {
        let cluster = newsroom(members, loss: 5)
        let rounds = 20
        for round in 0..<rounds {
            let article = try ArticleID("story-\(round)")
            let first = cluster[round % members]
            first.claim(article)
            cluster.run(.milliseconds(50))
            #expect(cluster.nodes.allSatisfy { $0.lock(article)?.claim.member == first.member })
            let reply = cluster[(round + 1 + round % 5) % members].claim(article)
            if case .refused = reply {} else { Issue.record("round \(round) is not refused") }
            cluster.run(.milliseconds(1_111))
        }
        // Each claim is written again once it is established.
        let entries = 2 * rounds
        #expect(try #require(cluster.log.linkCopies["entries"]) <= 8 * entries * members)
    }

    @Test(arguments: [TestNewsroom.advisory, .quorum])
    func `claims, the line, hand-overs, releases and actions wait for no DTIM beacon`(
        founded: TestNewsroom
    ) throws {
        let cluster = newsroom(12, loss: 20, founded: founded)
        cluster.run(.seconds(20))
        func expectEverywhere(_ what: Comment, _ holds: (Node) -> Bool) {
            cluster.run(.milliseconds(50))
            let unaware = cluster.nodes.filter { !holds($0) }.map(\.index)
            #expect(unaware == [], what)
            cluster.run(.milliseconds(777))
        }
        for round in 0..<6 {
            let article = try ArticleID("story-\(round)")
            let ada = cluster[round]
            let grace = cluster[round + 6]
            func holder(on node: Node) -> MemberID? {
                node.state.locking.claims.lockTable.lock(of: article)?.member
            }
            ada.claim(article)
            expectEverywhere("the claim") { holder(on: $0) == ada.member }
            grace.wait(for: article)
            expectEverywhere("the line") { $0.state.locking.line(of: article).count == 1 }
            ada.give(article, to: grace)
            expectEverywhere("the hand-over") { holder(on: $0) == grace.member }
            grace.release(article)
            expectEverywhere("the release") { $0.lock(article) == nil }
            ada.emit(try Text("story/flagged", limit: 64))
            expectEverywhere("the action") { $0.actions.count == round + 1 }
        }
    }

    @Test(arguments: [false, true])
    func `a claim that has waited on a link does not let the isolated editor win`(
        isMulticastFirst: Bool
    ) throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(20))
        let article = try ArticleID("story")
        cluster.partition([0], [1, 2])
        cluster[0].claim(article)
        // Her stamp is the higher one, so only the majority decides for her.
        for name in ["a", "b", "c", "story"] { cluster[1].claim(try ArticleID(name)) }
        cluster.run(.seconds(4))
        if isMulticastFirst {
            cluster.simulation.connectivity.heal()
            for other in 1...2 {
                cluster.simulation.connectivity.cut(from: 0, to: other, datagrams: false)
                cluster.simulation.connectivity.cut(from: other, to: 0, datagrams: false)
            }
            cluster.run(.seconds(2))
        }
        cluster.settle()
        #expect(cluster[0].lock(article)?.claim.member == cluster[1].member)
        #expect(cluster[1].losses.isEmpty)
    }

    @Test func `a mass release puts only its first entries on the links`() throws {
        let cluster = Cluster(2)
        cluster.run(.seconds(20))
        let articles = try (0..<NewsroomLimits.urgentReleases + 4).map { try ArticleID("a\($0)") }
        for article in articles { cluster[0].claim(article) }
        cluster.run(.seconds(2))
        cluster.log.forgetTraffic()
        cluster[0].ask(.releaseAll(articles, note: nil))
        cluster.run(.seconds(1))
        #expect(articles.allSatisfy { cluster[1].lock($0) == nil })
        #expect(cluster.log.entryCopies == NewsroomLimits.urgentReleases)
        #expect(cluster.log.messages["entries"] == 2, "one multicast, and one frame")
    }

    @Test func `links are idle again 20 s after multicast has returned`() {
        let cluster = newsroom(5, loss: 0)
        cluster.rates.isMulticastOn = false
        cluster.run(.seconds(10))
        #expect(cluster.nodes.allSatisfy { $0.state.peers.membersHere.count == 5 })
        cluster.rates.isMulticastOn = true
        cluster.run(.seconds(20))
        cluster.log.forgetTraffic()
        cluster.run(.seconds(60))
        #expect(cluster.log.linkCopies == [:])
    }

    @Test(arguments: [5, 32])
    func `a lost beacon costs fewer than three messages`(members: Int) {
        let cluster = newsroom(members, loss: 5)
        let seconds = 3_000 / members
        cluster.run(.seconds(Int64(seconds)))
        let lost = seconds * members * (members - 1) * 5 / 100
        let messages = cluster.log.linkCopies.values.reduce(0, +)
        #expect((lost..<3 * lost).contains(messages), "\(cluster.log.linkCopies)")
    }

    @Test(arguments: [(5, 3_600), (12, 600)])
    func `nobody is shown as quiet at 20 % loss`(members: Int, seconds: Int) {
        let cluster = newsroom(members, loss: 20)
        for step in 0..<seconds * 10 {
            cluster.run(.milliseconds(100))
            guard cluster.nodes.allSatisfy({ $0.state.peers.peersHere == members - 1 }) else {
                Issue.record("a member is quiet after \(step * 100) ms")
                return
            }
        }
    }
}

extension Cluster {
    fileprivate func setWiFi(loss: Int) {
        rates.accessPoint = AccessPoint(period: .milliseconds(307), fading: loss * 10)
    }
}
