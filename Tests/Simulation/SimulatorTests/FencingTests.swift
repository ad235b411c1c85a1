import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Token checks. A holder's lock becomes unverified before anyone else may claim it.
@Suite(.long) struct FencingTests {
    let article: ArticleID

    init() throws {
        article = try ArticleID("politics/budget")
    }

    private func word(_ node: Node, _ shown: StampID? = nil) -> String {
        switch node.state.locking.claims.check(article, shown) {
        case .current: "current"
        case .staleCopy: "staleCopy"
        case .stale: "stale"
        case .otherClaim: "otherClaim"
        case .orphaned: "orphaned"
        case .unverified: "unverified"
        case .pending: "pending"
        case .free: "free"
        }
    }

    private func claim(_ node: Node) throws -> StampID {
        try #require(node.lock(article)?.claim.id)
    }

    /// Returns the id of a later, unknown claim by the same member.
    private func later(than claim: StampID) -> StampID {
        StampID(lamport: claim.lamport.advanced(by: 1_000), member: claim.member)
    }

    @Test func `every node accepts the holder's token as current, and no other`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        #expect(word(cluster[0]) == "free")
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        let first = try claim(cluster[0])
        #expect(cluster.nodes.map { word($0, first) } == ["current", "current", "current"])
        #expect(cluster.nodes.map { word($0) } == ["current", "stale", "stale"])
        cluster[1].take(article)
        cluster.run(.seconds(1))
        #expect(cluster.nodes.map { word($0, first) } == ["stale", "stale", "stale"])
        let second = try claim(cluster[1])
        #expect(second > first)
        #expect(word(cluster[2], second) == "current")
        #expect(word(cluster[2], later(than: second)) == "unverified", "it is from the future")
    }

    @Test
    func `a holder that lost its lock in a partition may never save while reconnecting`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster.partition([0], [1, 2])
        cluster.run(.seconds(25))
        cluster[1].claim(article)
        cluster.run(.seconds(1))
        cluster.heal()
        for _ in 0..<500 {
            cluster.run(.milliseconds(10))
            #expect(word(cluster[0]) != "current")
        }
        #expect(cluster[0].losses.count == 1)
        cluster.settle()
    }

    @Test func `with equal tokens in a partition, each side accepts only its own claim`() throws {
        let cluster = Cluster(4)
        cluster.run(.seconds(2))
        cluster.partition([0, 1], [2, 3])
        // The clocks of both sides advance at the same rate.
        cluster[0].claim(article)
        cluster[2].claim(article)
        cluster.run(.seconds(1))
        let ada = try #require(cluster[1].lock(article)?.claim.id)
        let grace = try #require(cluster[3].lock(article)?.claim.id)
        try #require(ada.lamport == grace.lamport && ada.member != grace.member)
        #expect(
            cluster.nodes.map { word($0, ada) } == [
                "current", "current", "otherClaim", "otherClaim",
            ])
        #expect(
            cluster.nodes.map { word($0, grace) } == [
                "otherClaim", "otherClaim", "current", "current",
            ])
        cluster.heal()
        cluster.run(.seconds(10))
        let lock = try #require(cluster[0].lock(article)?.claim.id)
        #expect(lock.lamport > ada.lamport, "its store must take it after either of the two")
        #expect(cluster.nodes.allSatisfy { word($0, ada) == "stale" })
        #expect(cluster.nodes.allSatisfy { word($0, grace) == "stale" })
    }

    @Test func `a check by token alone gives the same verdict as a check by claim id`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        let first = try claim(cluster[0])
        let held = try #require(cluster[2].lock(article))
        #expect(
            try cluster[2].state.locking.claims.check(article, token: first.lamport)
                == .current(held))
        cluster[1].take(article)
        cluster.run(.seconds(1))
        let state = cluster[2].state
        let taken = try #require(cluster[2].lock(article))
        #expect(
            try state.locking.claims.check(article, token: taken.claim.id.lamport)
                == .current(taken))
        #expect(try state.locking.claims.check(article, token: first.lamport) == .stale(taken))
        #expect(try state.locking.claims.check(article, token: .zero) == .stale(taken))
        #expect(
            try state.locking.claims.check(article, token: later(than: first).lamport)
                == .unverified(taken, .unheardClaim))
    }

    @Test func `a token that two known claims share is refused as ambiguous`() throws {
        let cluster = Cluster(5, founded: .quorum)
        cluster.run(.seconds(2))
        cluster.partition([0, 1], [2, 3, 4])
        cluster[0].claim(article)
        cluster[2].claim(article)
        cluster.run(.seconds(1))
        let minority = try #require(
            cluster[0].state.locking.claims.pending(of: article).first?.claim.id)
        let lock = try #require(cluster[3].lock(article))
        let token = lock.claim.id.lamport
        try #require(minority.lamport == token)
        #expect(try cluster[3].state.locking.claims.check(article, token: token) == .current(lock))
        cluster.heal()
        cluster.run(.seconds(10))
        for node in cluster.nodes {
            let error = #expect(throws: AmbiguousToken.self) {
                try node.state.locking.claims.check(article, token: token)
            }
            #expect(error?.claims == [minority, lock.claim.id].sorted())
            #expect(word(node, minority) != "current")
            #expect(word(node, try claim(node)) == "current")
        }
    }

    @Test func `a check reports a copy of an older revision as stale`() throws {
        let older = try Text("41", limit: 8)
        let last = try Text("42", limit: 8)
        let cluster = Cluster(2)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster[0].ask(.release(article, revision: last))
        cluster.run(.seconds(1))
        cluster[1].claim(article)
        let lock = try #require(cluster[1].lock(article))
        let saved = try #require(lock.claim.revision)
        func verdict(_ copy: Text?) -> Verdict {
            cluster[1].state.locking.claims.check(article, nil, revision: copy)
        }
        #expect(verdict(older) == .staleCopy(lock, last: saved))
        #expect([last, nil].map(verdict) == [.current(lock), .current(lock)])
    }

    @Test func `a check that cannot verify a lock gives the reason`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        let newer = later(than: try claim(cluster[0]))
        let known = cluster[1].lock(article)
        #expect(
            cluster[1].state.locking.claims.check(article, newer)
                == .unverified(known, .unheardClaim))
        func doubt() -> UnverifiedReason? {
            guard
                case .unverified(_, let doubt) = cluster[0].state.locking.claims.check(article, nil)
            else {
                return nil
            }
            return doubt
        }
        #expect(doubt() == nil)
        cluster.crash(0)
        cluster.start(0)
        #expect(doubt() == .cutOff(.listening))
        cluster.run(.seconds(5))
        cluster.partition([0], [1, 2])
        cluster.run(.seconds(10))
        #expect(doubt() == .cutOff(.hearsNobody))
    }

    @Test func `a restarted holder's lock is unverified until it hears its colleagues`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster.partition([0], [1, 2])
        cluster.crash(0)
        cluster.start(0)
        cluster.run(.milliseconds(500))
        #expect(word(cluster[0]) == "unverified")
        cluster.heal()
        cluster.run(.seconds(5))
        #expect(word(cluster[0]) == "current")
    }

    @Test func `a holder's lock is unverified at the first tick after waking`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster.partition([0], [1, 2])
        cluster.suspend(0)
        cluster.run(.seconds(8))
        cluster.wake(0)
        cluster.dispatch(.tick, to: 0)
        #expect(word(cluster[0]) == "unverified")
    }

    @Test
    func `in a minority, a new claim checks as pending and a held lock as unverified`() throws {
        let cluster = Cluster(5, founded: .quorum)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        #expect(word(cluster[0]) == "current")
        let old = try claim(cluster[0])
        cluster.partition([0, 1], [2, 3, 4])
        cluster.run(.seconds(10))
        #expect(!cluster[0].state.peers.isCutOff, "it hears one")
        #expect(cluster.nodes.prefix(2).map { word($0, old) } == ["unverified", "unverified"])
        let other = try ArticleID("sports/derby")
        cluster[1].claim(other)
        let waiting = try #require(
            cluster[1].state.locking.claims.pending(of: other).first?.claim.id)
        guard case .pending = cluster[1].state.locking.claims.check(other, waiting) else {
            Issue.record("not pending")
            return
        }
        cluster.run(.seconds(20))
        cluster[2].claim(article)
        cluster.run(.seconds(2))
        #expect(word(cluster[2]) == "current")
        #expect(word(cluster[0]) == "unverified")
        cluster.heal()
        cluster.run(.seconds(10))
        #expect(cluster.nodes.map { word($0, old) }.allSatisfy { $0 == "stale" })
    }

    @Test
    func `a partition announces the holder's lock once as unverified, then as verified`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster.partition([0], [1, 2])
        cluster.run(.seconds(9))
        cluster.heal()
        cluster.run(.seconds(5))
        let told = cluster[0].announcements.compactMap { announcement -> Bool? in
            switch announcement {
            case .unverified: false
            case .verified: true
            default: nil
            }
        }
        #expect(told == [false, true])
        #expect(
            !cluster[1].announcements.contains { if case .unverified = $0 { true } else { false } })
    }

    /// The documentation states this margin.
    @Test(arguments: [LockPolicy.advisory, .quorum], 1...6 as ClosedRange<UInt64>)
    func `a cut-off holder's lock is unverified 11 seconds before it is orphaned`(
        policy: LockPolicy, seed: UInt64
    ) throws {
        let founded = policy == .quorum ? TestNewsroom.quorum : .advisory
        let cluster = Cluster(5, founded: founded, seed: seed)
        cluster.run(.milliseconds(2_000 + Int64(seed) * 137))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        // Under `quorum`, contact with a colleague in the minority does not verify the lock.
        let side = policy == .quorum ? [0, 1] : [0]
        cluster.partition([side, [0, 1, 2, 3, 4].filter { !side.contains($0) }])
        var unverifiedAt: Int64?
        var orphanedAt: Int64?
        for step in 0..<300 where orphanedAt == nil {
            cluster.run(.milliseconds(100))
            let at = Int64(step + 1) * 100
            if unverifiedAt == nil && word(cluster[0]) == "unverified" { unverifiedAt = at }
            let views = cluster.nodes.dropFirst(side.count).map { $0.lock(article)?.condition }
            if views.contains(.orphaned) { orphanedAt = at }
        }
        let unverified = try #require(unverifiedAt, "seed \(seed)")
        let orphaned = try #require(orphanedAt, "seed \(seed)")
        #expect(unverified <= 7_400, "seed \(seed)")
        #expect(orphaned - unverified >= 11_000, "seed \(seed): \(unverified), \(orphaned)")
    }
}
