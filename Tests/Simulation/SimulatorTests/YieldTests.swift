import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import Simulator

extension Node {
    @discardableResult
    func report(
        _ state: Changes.State, of article: ArticleID, in session: SessionID? = nil,
        sequence: UInt64? = nil, cannotSave: Bool = false
    ) -> Reply? {
        let report = ChangeReport(
            state, session: session, sequence: sequence, cannotSave: cannotSave)
        return ask(.reportChanges(article, report))
    }

    /// How often its programs were asked to yield.
    var yields: Int { announcements.count { if case .yield = $0 { true } else { false } } }

    func holds(_ article: ArticleID) -> Bool { lock(article)?.claim.member == member }

    func changes(_ article: ArticleID) -> Changes.State? { lock(article)?.claim.changes?.state }

    func handover(_ article: ArticleID) -> Handover? {
        lock(article).flatMap { state.locking.handover(before: $0.claim) }
    }
}

extension Cluster {
    /// Three machines, of which the first has unsaved changes in the article.
    static func typing(in article: ArticleID, under policy: LockPolicy = .advisory) -> Cluster {
        let cluster = Cluster.office(
            3, founded: policy == .quorum ? .quorum : .advisory, hasHistory: true)
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster[0].report(.unsaved, of: article)
        cluster.run(.seconds(1))
        return cluster
    }
}

/// A lock with unsaved changes lets its holder save before it moves.
@Suite(.long) struct YieldTests {
    private static let policies = [LockPolicy.advisory, .quorum]
    private let article: ArticleID

    init() throws { article = try ArticleID("budget") }

    @Test func `repeating a report of unsaved changes writes no new entry`() {
        let cluster = Cluster.typing(in: article)
        let version = cluster[0].state.log.version
        for _ in 0..<50 {
            cluster[0].report(.unsaved, of: article)
            cluster.run(.milliseconds(20))
        }
        #expect(cluster[0].state.log.version == version && cluster[2].changes(article) == .unsaved)
    }

    @Test func `a lock is unsaved while any of its programs is, and late reports are ignored`()
        throws
    {
        let cluster = Cluster.typing(in: article)
        let tab = SessionID(high: 1, low: 1)
        cluster[0].ask(.openSession(tab))
        #expect(cluster[0].report(.unsaved, of: article, in: tab) == .superseded)
        cluster[0].ask(.claim(article, ClaimDetails(session: tab), offline: false))
        cluster[0].report(.unsaved, of: article, in: tab, sequence: 2)
        cluster[0].report(.unchanged, of: article, in: tab, sequence: 1)
        try cluster[0].saved("r1", of: article)
        #expect(cluster[0].changes(article) == .unsaved)
        cluster[0].ask(.endSession(tab))
        #expect(cluster[0].holds(article) && cluster[0].changes(article) == nil)
    }

    @Test(arguments: policies)
    func `a take-over waits for the save, and reports its revision`(policy: LockPolicy) throws {
        let cluster = Cluster.typing(in: article, under: policy)
        #expect(cluster[1].take(article) == nil)
        cluster.run(.seconds(2))
        #expect(cluster[0].yields == 1 && cluster[0].maySave(article))
        try cluster[0].saved("r1", of: article)
        cluster.run(.milliseconds(250))
        #expect(cluster[1].holds(article))
        #expect(cluster[1].handover(article)?.changes?.revision?.description == "r1")
        cluster.run(.seconds(1))
        let end = History.tenures(of: cluster[2].host.journal?.entries ?? [], under: policy.rules)
            .first?.end
        #expect(end?.way == .takenOver && end?.handover?.changes?.state == .saved)
    }

    @Test(arguments: policies)
    func `a take-over waits five seconds for a save, or less if the holder cannot save`(
        policy: LockPolicy
    ) {
        let cluster = Cluster.typing(in: article, under: policy)
        cluster[1].take(article)
        cluster.run(.milliseconds(4_900))
        #expect(cluster[0].holds(article))
        cluster.run(.milliseconds(600))
        #expect(cluster[1].handover(article)?.changes?.state == .unsaved)
        cluster[1].report(.unsaved, of: article)
        cluster.run(.seconds(1))
        cluster[2].take(article)
        cluster.run(.milliseconds(100))
        cluster[1].report(.unsaved, of: article, cannotSave: true)
        cluster.run(.milliseconds(250))
        #expect(
            cluster[2].holds(article) && cluster[2].handover(article)?.changes?.state == .unsaved)
    }

    @Test func `a take-over waits for no save if told not to, or if no changes were reported`() {
        let cluster = Cluster.typing(in: article)
        var details = ClaimDetails()
        details.skipsYield = true
        cluster[1].ask(.take(article, details, offline: false, .confirmed))
        #expect(cluster[1].holds(article))
        cluster.run(.seconds(1))
        cluster[2].take(article)
        #expect(cluster[2].holds(article) && cluster[0].yields + cluster[1].yields == 0)
        #expect(cluster[2].handover(article).map { $0.changes == nil } == true)
    }

    @Test func `an idle holder's unsaved changes need one confirmation, and no second`() throws {
        let cluster = Cluster.typing(in: article)
        cluster.run(.seconds(130))
        let lock = try #require(cluster[1].lock(article)?.claim)
        let unconfirmed = Command.take(article, ClaimDetails(), offline: false)
        #expect(cluster[1].ask(unconfirmed) == .refused(lock, .needsConfirmation))
        cluster[1].take(article)
        cluster.run(.milliseconds(100))
        _ = cluster[0].check(article)
        cluster.run(.seconds(2))
        try cluster[0].saved("r1", of: article)
        cluster.run(.milliseconds(250))
        #expect(cluster[1].holds(article))
    }

    @Test(arguments: policies)
    func `a gift waits for the save, and carries its note`(policy: LockPolicy) throws {
        let cluster = Cluster.typing(in: article, under: policy)
        #expect(cluster[0].ask(.give(article, cluster[1].member, note: article.text)) == nil)
        cluster.run(.seconds(1))
        #expect(cluster[0].yields == 1 && cluster[0].holds(article))
        try cluster[0].saved("r1", of: article)
        cluster.run(.seconds(1))
        let handover = try #require(cluster[1].handover(article))
        #expect(
            cluster[1].holds(article) && handover.note == article.text
                && handover.changes?.state == .saved)
    }

    @Test(arguments: [true, false])
    func `an unanswered ask gets an unsaved article only if the holder's program saves it`(
        saves: Bool
    ) throws {
        let cluster = Cluster.typing(in: article)
        cluster.run(.seconds(130))
        cluster[1].ask(for: article, within: .seconds(30))
        cluster.run(.seconds(31))
        #expect(cluster[0].yields == 1)
        if saves { try cluster[0].saved("r1", of: article) }
        cluster.run(.seconds(20))
        #expect(cluster[1].holds(article) == saves && cluster[0].holds(article) != saves)
        #expect(cluster[0].yields == 1)
    }

    @Test(arguments: ["Articles", "Other"])
    func `an unanswered ask moves no file that was claimed by hand`(folder: String) throws {
        let cluster = Cluster.office(2)
        let file = try ArticleID("Articles/lead.md")
        cluster[0].ask(.setFolders([try ArticleID(folder).text], nil))
        cluster[0].claim(file)
        cluster.run(.seconds(130))
        cluster[1].ask(for: file, within: .seconds(30))
        cluster.run(.seconds(50))
        #expect(cluster[0].holds(file) == (folder == "Articles"))
        #expect(cluster[1].holds(file) == (folder == "Other"))
    }

    @Test(arguments: policies)
    func `only a take-over gets a closed laptop's unsaved article`(policy: LockPolicy) throws {
        let cluster = Cluster.typing(in: article, under: policy)
        cluster[2].wait(for: article)
        cluster.closeLid(0)
        cluster.run(.seconds(60))
        let lock = try #require(cluster[1].lock(article))
        #expect(lock.condition == .orphaned && lock.claim.member == cluster[0].member)
        #expect(cluster[1].claim(article) == .refused(lock.claim, .unsaved))
        #expect(cluster[1].claim(article, offline: true) == .refused(lock.claim, .unsaved))
        let forced = Command.take(
            article, ClaimDetails(metadata: ClaimMetadata(agent: article.text)), offline: false,
            .forced)
        #expect(cluster[1].ask(forced) == .refused(lock.claim, .unsaved))
        #expect(cluster[2].announcements.contains(.blocked(lock.claim)))
        cluster[1].take(article)
        cluster.run(.seconds(1))
        #expect(
            cluster[1].holds(article) && cluster[1].handover(article)?.changes?.state == .unsaved)
        // The sleeping laptop's claim is still unsaved, but it is no longer the lock.
        cluster[1].release(article)
        cluster.run(.seconds(2))
        #expect(cluster[2].holds(article))
    }

    @Test func `a hand-over's save state is unknown if one open program never reported its own`()
        throws
    {
        let cluster = Cluster.typing(in: article)
        let tab = SessionID(high: 1, low: 1)
        try cluster[0].saved("r1", of: article)
        cluster[0].ask(.openSession(tab))
        cluster[0].ask(.claim(article, ClaimDetails(session: tab), offline: false))
        cluster.run(.seconds(1))
        cluster[1].take(article)
        cluster.run(.seconds(1))
        #expect(try #require(cluster[1].handover(article)).changes == nil)
    }

    @Test(arguments: [true, false])
    func `after a restart, only the program that had changes clears them`(isScript: Bool) {
        let cluster = Cluster.typing(in: article)
        let tab = SessionID(high: 1, low: 1)
        cluster[0].ask(.openSession(tab))
        cluster[0].ask(.claim(article, ClaimDetails(session: tab), offline: false))
        if !isScript {
            cluster[0].report(.unsaved, of: article, in: tab)
            cluster[0].report(.unchanged, of: article)
        }
        cluster.goHome(0)
        cluster.arrive(0)
        cluster[0].report(.unchanged, of: article, in: tab)
        #expect(cluster[0].changes(article) == (isScript ? .unsaved : .unchanged))
    }

    @Test func `unsaved changes outlast a restart, and a save clears them`() throws {
        let cluster = Cluster.typing(in: article)
        cluster.crash(0)
        cluster.arrive(0)
        #expect(cluster[1].changes(article) == .unsaved)
        try cluster[0].saved("r1", of: article)
        #expect(cluster[0].changes(article) == .saved)
    }

    @Test(arguments: policies)
    func `a take-over can be undone for ten minutes, and the taker is asked to save first`(
        policy: LockPolicy
    ) throws {
        let cluster = Cluster.typing(in: article, under: policy)
        var details = ClaimDetails()
        details.takesBack = true
        let undo = Command.take(article, details, offline: false, .confirmed)
        #expect(cluster[2].ask(undo) == .nothingToUndo)
        cluster[1].take(article)
        cluster.run(.seconds(6))
        cluster[1].report(.unsaved, of: article)
        cluster.run(.seconds(1))
        #expect(cluster[0].state.locking.undoableArticles == [article])
        cluster[0].ask(undo)
        cluster.run(.seconds(6))
        #expect(cluster[1].yields == 1 && cluster[2].lock(article)?.claim.takesBack == true)
        cluster.leap(.seconds(600))
        cluster.run(.seconds(6))
        #expect(cluster[1].ask(undo) == .nothingToUndo)
    }
}
