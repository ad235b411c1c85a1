import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import Simulator

/// Articles that one member gives to another unasked. A few are useful, but thousands are an
/// attack.
@Suite(.long) struct GiftTests {
    private let articles: [ArticleID]

    init() throws {
        articles = try (0..<40).map { try ArticleID("gift-\($0)") }
    }

    private func held(by node: Node) -> Int {
        articles.count { node.lock($0)?.claim.member == node.member }
    }

    @Test(arguments: [TestNewsroom.advisory, .quorum])
    func `a gift reaches an editor whose earlier request was fulfilled`(_ founded: TestNewsroom) {
        let cluster = Cluster.office(2, founded: founded)
        let article = articles[0]
        let steps = [
            { cluster[0].claim(article) }, { cluster[1].ask(for: article, within: .seconds(300)) },
            { cluster[0].give(article, to: cluster[1]) }, { cluster[0].take(article) },
            { cluster[0].give(article, to: cluster[1]) },
        ]
        for step in steps {
            _ = step()
            cluster.run(.seconds(2))
        }
        #expect(cluster[1].holds(article))
    }

    @Test(arguments: [TestNewsroom.advisory, .quorum])
    func `giving a member too many articles is refused until it releases some`(
        _ founded: TestNewsroom
    ) {
        let cluster = Cluster(3, founded: founded)
        cluster.run(.seconds(17))
        for article in articles { cluster[0].claim(article) }
        cluster.run(.seconds(2))
        var refused = 0
        for article in articles {
            if case .enoughGifts = cluster[0].give(article, to: cluster[1]) { refused += 1 }
            cluster.run(.milliseconds(200))
        }
        #expect(refused == articles.count - NewsroomLimits.openGifts)
        #expect(held(by: cluster[1]) == NewsroomLimits.openGifts)
        #expect(held(by: cluster[0]) == refused, "the giver keeps what nobody takes")
        // Every article that the recipient releases frees part of the quota.
        for article in articles { cluster[1].release(article) }
        cluster.run(.seconds(1))
        cluster[0].give(articles[39], to: cluster[1])
        cluster.run(.seconds(1))
        #expect(cluster[1].lock(articles[39])?.claim.member == cluster[1].member)
        cluster.settle()
    }

    /// Signs gifts of these articles with a member's key, ignoring the limit that an honest daemon
    /// applies.
    private func shower(
        _ cluster: Cluster, _ recipient: Int, by giver: Node, _ articles: ArraySlice<ArticleID>,
        from clock: LamportStamp
    ) {
        let instance = Instance(start: clock, nonce: 1)
        let stamp = clock.advanced()
        let base = giver.signer.sign(
            .presence(Presence(base: Version(1))), key: .presence, instance: instance,
            version: Version(1), lamport: stamp)
        let gifts = zip(articles.indices, articles).map { place, article in
            let claim = Claim(
                article: article, id: StampID(lamport: stamp, member: giver.member),
                term: Term(clamping: 1), status: .released,
                offer: Offer(to: cluster[recipient].member, waitID: nil))
            return giver.signer.sign(
                .claim(claim), key: .claim(article), instance: instance,
                version: Version(UInt64(place) + 2), lamport: stamp)
        }
        let endpoint = Endpoint(host: "10.9.9.9", port: 9)
        cluster.dispatch(.datagram(.entries([base] + gifts), from: endpoint), to: recipient)
        cluster.run(.seconds(40))
    }

    /// Returns three members. The last has stopped, and its key signs the gifts.
    private func clusterWithGiver() -> Cluster {
        let cluster = Cluster(3)
        cluster.run(.seconds(17))
        cluster.stop(2)
        cluster.run(.seconds(1))
        return cluster
    }

    @Test(arguments: [Span.zero, .seconds(5)])
    func `a recipient's restart does not reset its limit of gifts`(_ pause: Span) {
        let cluster = clusterWithGiver()
        let giver = cluster[2]
        let clock = cluster[1].state.node.clock.now
        shower(cluster, 1, by: giver, articles[..<20], from: clock)
        #expect(held(by: cluster[1]) == NewsroomLimits.openGifts)
        cluster.crash(1)
        cluster.start(1)
        cluster.run(pause)
        shower(cluster, 1, by: giver, articles[20...], from: clock)
        #expect(held(by: cluster[1]) == NewsroomLimits.openGifts)
    }

    @Test func `the limit of gifts still applies after all daemons restart`() {
        let cluster = clusterWithGiver()
        let giver = cluster[2]
        let clock = cluster[1].state.node.clock.now
        shower(cluster, 1, by: giver, articles[..<20], from: clock)
        [0, 1].forEach(cluster.crash)
        [0, 1].forEach(cluster.start)
        cluster.run(.seconds(5))
        shower(cluster, 1, by: giver, articles[20...], from: clock)
        #expect(held(by: cluster[1]) == NewsroomLimits.openGifts)
    }

    @Test func `ordinary claims do not count towards the limit of gifts after a restart`() {
        let cluster = Cluster(3)
        cluster.run(.seconds(17))
        for article in articles { cluster[0].claim(article) }
        cluster.run(.seconds(1))
        for article in articles[..<20] { cluster[0].release(article) }
        cluster.run(.seconds(1))
        for article in articles[..<20] { cluster[1].claim(article) }
        cluster.run(.seconds(1))
        cluster.crash(1)
        cluster.start(1)
        cluster.run(.seconds(5))
        cluster[0].give(articles[20], to: cluster[1])
        cluster.run(.seconds(1))
        #expect(held(by: cluster[1]) == 21)
    }

    /// A dishonest daemon ignores the giver's limit.
    @Test
    func `a member that is given too many articles ignores the excess, and reports the giver`()
        throws
    {
        let cluster = clusterWithGiver()
        let giver = cluster[2]
        shower(cluster, 1, by: giver, articles[...], from: cluster[1].state.node.clock.now)
        #expect(held(by: cluster[1]) == NewsroomLimits.openGifts)
        #expect(cluster[1].state.log.membersOverQuota.map(\.member) == [giver.member])
        #expect(cluster[1].state.log.overQuota[.gifts] == UInt64(articles.count) - 16)
        let spare = try #require(articles.first { cluster[0].lock($0) == nil })
        cluster[0].claim(spare)
        cluster.run(.seconds(1))
        #expect(cluster[1].lock(spare)?.claim.member == cluster[0].member, "the rest is free")
    }
}
