import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Ada's script runs as an agent on her machine, without an exclusive session.
@Suite struct AgentAndUserTests {
    private let cluster = Cluster.office(2)
    private let vim = SessionID(high: 1, low: 1)
    private let article: ArticleID
    private let linter: Text
    private var ada: Node { cluster[0] }
    private var grace: Node { cluster[1] }
    private var details: ClaimDetails { ClaimDetails(metadata: ClaimMetadata(agent: linter)) }

    init() throws {
        article = try ArticleID("budget")
        linter = try Text("linter", limit: 8)
    }

    private var question: AskParameters {
        var question = AskParameters(message: nil, within: .seconds(60), session: nil)
        question.agent = linter
        return question
    }

    private func openInVim() {
        ada.ask(.openSession(vim))
        ada.claim(article, in: vim)
    }

    @Test func `an agent neither shares nor ends the user's lock`() throws {
        ada.reserve(article)
        cluster.run(.seconds(1))
        let lock = try #require(ada.lock(article)?.claim)
        let commands: [Command] = [
            .claim(article, details, offline: false), .ask(article, question),
            .take(article, details, offline: false, .forced),
            .wait(article, details, isLasting: true), .release(article, agent: linter),
            .give(article, grace.member, agent: linter),
        ]
        for command in commands { #expect(ada.ask(command) == .refused(lock, .exclusive)) }
        let blocked = Reply.blocked([BatchItem(article: article, reply: .refused(lock, .exclusive))]
        )
        #expect(ada.ask(.claimAll([article], details, offline: false)) == blocked)
        #expect(ada.ask(.releaseAll([article], note: nil, agent: linter)) == blocked)
        #expect(ada.lock(article)?.claim == lock)
    }

    @Test(arguments: [true, false])
    func `an article that the user takes from an agent outlasts the agent`(hasSession: Bool) {
        let session = ada.openAgent(isExclusive: false)
        ada.ask(
            .claim(article, hasSession ? ClaimDetails(session: session) : details, offline: false))
        if hasSession {
            ada.ask(.reportChanges(article, ChangeReport(.possiblyUnsaved, session: session)))
        }
        ada.take(article)
        #expect(ada.lock(article)?.claim.isUnsaved == false)
        ada.ask(hasSession ? .endSession(session) : .release(article, agent: linter))
        cluster.run(.seconds(5))
        #expect(ada.maySave(article) && grace.lock(article)?.claim.agent == nil)
        openInVim()
        ada.ask(.endSession(vim))
        #expect(ada.lock(article) == nil)
    }

    @Test func `an agent does not share the user's place in line`() {
        grace.claim(article)
        cluster.run(.seconds(1))
        ada.wait(for: article)
        #expect(ada.ask(.wait(article, details, isLasting: true)) == .awaitedHere)
        #expect(ada.ask(.ask(article, question)) == .awaitedHere)
    }

    @Test func `an agent's lock from a colleague lasts until the agent releases it`() {
        ada.ask(.take(article, details, offline: false, .forced))
        openInVim()
        ada.ask(.endSession(vim))
        #expect(ada.lock(article)?.claim.agent == linter)
        ada.ask(.release(article, agent: linter))
        #expect(ada.lock(article) == nil)
    }

    @Test(arguments: [false, true])
    func `an agent leaves its lock to the user who has opened the article`(inSession: Bool) throws {
        let session = SessionID(high: 2, low: 2)
        ada.ask(.openSession(session, agent: linter))
        ada.ask(
            .claim(article, inSession ? ClaimDetails(session: session) : details, offline: false))
        openInVim()
        let lock = try #require(ada.lock(article)?.claim)
        #expect(ada.ask(.give(article, grace.member, agent: linter)) == .refused(lock, .exclusive))
        ada.ask(inSession ? .endSession(session) : .release(article, agent: linter))
        cluster.run(.seconds(1))
        #expect(grace.lock(article).map { $0.claim.id == lock.id && $0.claim.agent == nil } == true)
        ada.ask(.endSession(vim))
        #expect(ada.lock(article) == nil)
    }

    @Test func `an agent's release does not end a reservation that the user has made since`() {
        ada.ask(.claim(article, details, offline: false))
        ada.reserve(article)
        ada.ask(.release(article, agent: linter))
        #expect(ada.lock(article).map { $0.claim.isReserved && $0.claim.agent == nil } == true)
    }

    @Test func `an agent's answer does not give the user's lock away`() throws {
        ada.claim(article)
        cluster.run(.seconds(1))
        grace.ask(for: article, within: .seconds(60))
        cluster.run(.seconds(1))
        let lock = try #require(ada.lock(article)?.claim)
        let answer = Command.answer(article, to: nil, nil, nil, agent: linter)
        #expect(ada.ask(answer) == .refused(lock, .exclusive))
    }

    @Test func `an agent's hand-over is refused if the user opens the article during its save`() {
        ada.ask(.claim(article, details, offline: false))
        ada.report(.unsaved, of: article)
        ada.dispatch(.command(RequestID(9_999), .give(article, grace.member, agent: linter)))
        openInVim()
        cluster.run(.seconds(7))
        #expect(ada.yields == 1 && ada.holds(article))
    }
}
