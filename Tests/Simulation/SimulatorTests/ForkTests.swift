import Newsroom
import Replication
import Testing
import Wire

@testable import Simulator

/// A member signs two entries with the same version, because it is dishonest or its memory was
/// copied.
@Suite struct ForkTests {
    private let article: ArticleID
    private let other: ArticleID

    init() throws {
        article = try ArticleID("budget")
        other = try ArticleID("derby")
    }

    /// Signing twice with one nonce reveals the key, but an attacker may not care.
    @Test func `signatures with the same first half have different checksums`() {
        let marks = [1, 2].map { (last: UInt8) -> UInt64 in
            let signature = [UInt8](repeating: 7, count: 32) + [UInt8](repeating: last, count: 32)
            let statement = SignedStatement(content: [last], signature: signature)
            return NewsroomPayload(body: .unknown, statement: statement).mark
        }
        #expect(marks[0] != marks[1])
    }

    /// Returns a member's next entry, which claims an article.
    private func claim(_ article: ArticleID, by liar: Node) -> NewsroomEntry {
        let state = liar.state
        let stamp = state.node.clock.now.advanced()
        let claim = Claim(
            article: article, id: StampID(lamport: stamp, member: liar.member),
            term: Term(clamping: 1))
        let version = state.log.version.next
        let census = state.log.replica.census(
            of: liar.member, at: state.node.instance, writing: .claim(article), at: version,
            floor: nil)
        return liar.signer.sign(
            .claim(claim), key: .claim(article), instance: state.node.instance, version: version,
            lamport: stamp, census: census)
    }

    /// - Parameter isApart: whether the two halves are partitioned at first.
    @Test(arguments: [true, false])
    func `a member that signs two entries of one version is reported, and all converge`(
        isApart: Bool
    ) {
        let cluster = Cluster(5)
        cluster.run(.seconds(3))
        let liar = cluster[4]
        let words = [claim(article, by: liar), claim(other, by: liar)]
        cluster.crash(4)
        if isApart { cluster.partition([0, 1], [2, 3]) }
        let endpoint = Endpoint(host: "10.9.9.9", port: 9)
        cluster.dispatch(.datagram(.entries([words[0]]), from: endpoint), to: 0)
        cluster.dispatch(.datagram(.entries([words[1]]), from: endpoint), to: 2)
        cluster.run(.seconds(2))
        if isApart {
            #expect(cluster[0].lock(other) == nil && cluster[2].lock(article) == nil)
            #expect(cluster[0].state.log.equivocatingMembers.isEmpty)
            cluster.heal()
            cluster.run(.seconds(15))
        }
        let honest = cluster.nodes.prefix(4)
        #expect(Set(honest.map(\.digest)).count == 1)
        for node in honest {
            #expect(node.lock(article)?.claim.member == liar.member, "node \(node.index)")
            #expect(node.lock(other)?.claim.member == liar.member, "node \(node.index)")
            #expect(node.state.log.membersWithStalledSync.isEmpty)
        }
        let named = honest.filter { $0.state.log.equivocatingMembers == [liar.member] }
        #expect(!named.isEmpty)
        #expect(named.allSatisfy { $0.announcements.count { $0 == .forked(liar.member) } == 1 })
    }
}
