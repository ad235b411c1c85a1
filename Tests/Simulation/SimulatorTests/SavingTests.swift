import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import Simulator

extension Node {
    /// Reports a save without releasing.
    @discardableResult
    func saved(
        _ revision: String, of article: ArticleID, from base: String? = nil,
        under claim: StampID? = nil, changes: ChangeReport = ChangeReport(.saved)
    ) throws -> Reply? {
        let report = SaveReport(
            revision: try Text(revision, limit: NewsroomLimits.revisionBytes),
            base: try base.map { try Text($0, limit: NewsroomLimits.revisionBytes) }, claim: claim,
            changes: changes)
        return ask(.saved(article, report))
    }
}

/// Saves that keep the lock, claims that resume, and the context of a claim.
@Suite(.long) struct SavingTests {
    private let article: ArticleID
    private let tab = SessionID(high: 1, low: 1)
    private let otherTab = SessionID(high: 2, low: 2)

    init() throws { article = try ArticleID("budget") }

    /// Three machines, of which the first holds the article in `tab`.
    private func cluster(_ founded: TestNewsroom = .advisory) throws -> (Cluster, StampID) {
        let cluster = Cluster.office(3, founded: founded)
        claim(on: cluster[0], in: tab)
        cluster.run(.seconds(1))
        return (cluster, try #require(cluster[0].lock(article)).claim.id)
    }

    @discardableResult
    private func claim(
        on node: Node, in session: SessionID, resuming earlier: StampID? = nil,
        context: [UInt8]? = nil
    ) -> Reply? {
        node.ask(.openSession(session))
        var details = ClaimDetails(session: session)
        details.resumes = earlier
        details.context = context
        return node.ask(.claim(article, details, offline: false))
    }

    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `a save reaches everyone, keeps the token, and outlasts a restart`(
        policy: LockPolicy
    ) throws {
        let (cluster, claim) = try cluster(policy == .quorum ? .quorum : .advisory)
        try cluster[0].saved("r1", of: article)
        try cluster[0].saved("r2", of: article)
        cluster.run(.seconds(1))
        for node in cluster.nodes {
            #expect(node.lastRevision(article) == "r2" && node.lock(article)?.claim.id == claim)
            #expect(node.announcements.contains { if case .amended = $0 { true } else { false } })
        }
        #expect(cluster[0].maySave(article, from: "r2") && !cluster[0].maySave(article, from: "r1"))
        cluster.goHome(0, 1, 2)
        cluster.arrive(2)
        #expect(cluster[2].lastRevision(article) == "r2")
    }

    @Test func `a repeated or late report of a save is ignored, but a revert is recorded`() throws {
        let (cluster, _) = try cluster()
        try cluster[0].saved("r2", of: article, from: "r1")
        let digest = cluster[0].digest
        try cluster[0].saved("r2", of: article, from: "r1")
        try cluster[0].saved("r1", of: article, from: "r0")
        #expect(cluster[0].digest == digest)
        try cluster[0].saved("r1", of: article, from: "r2")
        #expect(cluster[0].lastRevision(article) == "r1")
    }

    @Test func `a late copy of a numbered report does not undo later saves`() throws {
        let (cluster, claim) = try cluster()
        func save(_ revision: String, from base: String?, number: UInt64) throws -> String? {
            let changes = ChangeReport(.saved, session: tab, sequence: number)
            try cluster[0].saved(revision, of: article, from: base, under: claim, changes: changes)
            cluster.run(.milliseconds(100))
            return cluster[0].lastRevision(article)
        }
        // An article's first save has no base.
        #expect(try save("r1", from: nil, number: 2) == "r1")
        #expect(try save("r2", from: "r1", number: 4) == "r2")
        #expect(try save("r1", from: nil, number: 1) == "r2")
        // After a revert, the late copy has the right base.
        #expect(try save("r1", from: "r2", number: 5) == "r1")
        #expect(try save("r2", from: "r1", number: 3) == "r1")
        #expect(try save("r2", from: nil, number: 6) == "r2")
        cluster[0].ask(.endSession(tab))
        #expect(try save("r1", from: nil, number: 1) == "r2")
        #expect(try save("r3", from: "r2", number: 7) == "r3")
    }

    @Test func `a release does not record the last save again`() throws {
        let (cluster, _) = try cluster()
        try cluster[0].saved("r1", of: article)
        let saved = try #require(cluster[0].state.locking.claims.lastRevision(of: article))
        cluster.run(.seconds(1))
        cluster[0].ask(.release(article, revision: saved.name))
        #expect(cluster[0].state.locking.claims.lastRevision(of: article) == saved)
    }

    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `a save that ends after a take-over counts only if it names its claim`(
        policy: LockPolicy
    ) throws {
        let (cluster, claim) = try cluster(policy == .quorum ? .quorum : .advisory)
        try cluster[0].saved("r1", of: article)
        cluster.run(.seconds(1))
        cluster[1].take(article)
        cluster.run(.seconds(1))
        let lock = try #require(cluster[1].lock(article)).claim
        #expect(try cluster[0].saved("r2", of: article) == .refused(lock, .heldByOther))
        try cluster[0].saved("r2", of: article, under: claim)
        cluster.run(.seconds(1))
        #expect(cluster[2].lock(article)?.claim.id == lock.id)
        #expect(cluster[1].maySave(article, from: "r2") && !cluster[1].maySave(article, from: "r1"))
    }

    @Test func `the history shows a take-over although the holder had saved`() throws {
        let cluster = Cluster.office(2, hasHistory: true)
        cluster[0].claim(article)
        try cluster[0].saved("r1", of: article)
        cluster.run(.seconds(1))
        cluster[1].take(article)
        cluster.run(.seconds(1))
        let tenures = History.tenures(
            of: cluster[1].host.journal?.entries ?? [], under: LockPolicy.advisory.rules)
        let end = try #require(tenures.first?.end)
        #expect(end.way == .takenOver && end.revision?.description == "r1")
    }

    @Test func `a session can reclaim a released article if nobody has held it since`() throws {
        let (cluster, first) = try cluster()
        cluster[0].ask(.endSession(tab))
        claim(on: cluster[0], in: tab, resuming: first)
        let second = try #require(cluster[0].lock(article)).claim
        #expect(second.id != first)
        // The answer was lost, and the request is repeated.
        #expect(claim(on: cluster[0], in: tab, resuming: first) == .held(second))
    }

    @Test func `a session cannot resume its claim if anybody, even its editor, has held it since`()
        throws
    {
        let (cluster, first) = try cluster()
        cluster[1].take(article)
        cluster.run(.seconds(1))
        cluster[1].release(article)
        cluster.run(.seconds(1))
        #expect(claim(on: cluster[0], in: tab, resuming: first) == .superseded)
        claim(on: cluster[0], in: otherTab)
        #expect(claim(on: cluster[0], in: tab, resuming: first) == .superseded)
        #expect(try cluster[0].saved("r1", of: article, under: first) == .superseded)
    }

    @Test func `a claim's context reaches every member, and is gone after a take-over`() throws {
        let (cluster, first) = try cluster()
        let context = Array(
            "\"\(String(repeating: "x", count: NewsroomLimits.contextBytes - 2))\"".utf8)
        claim(on: cluster[0], in: otherTab, context: context)
        cluster.run(.seconds(1))
        #expect(cluster[1].lock(article)?.claim.context == context)
        #expect(cluster[1].lock(article)?.claim.id == first)
        cluster[1].take(article)
        cluster.run(.seconds(1))
        #expect(try #require(cluster[2].lock(article)).claim.context == nil)
    }
}
