import BylineClient
import Newsroom
import Node
import Replication
import TestSupport
import Testing

@testable import NewsroomAPI

/// What Ada is told about an article whose holder is gone.
@Suite(.long, .timeLimit(.minutes(3))) struct GoneHolderTests {
    private let office: TestOffice
    private let ada, grace, linus: TestDaemon

    init() async throws {
        office = try await TestOffice("Ada", "Grace", "Linus")
        ada = office.ada
        grace = office.grace
        linus = office.linus
        try await grace.hold("ferry")
    }

    private func crash() async throws {
        await grace.crash()
        try await office.advance(until: "she is gone") { try await ada.sees(grace) == .gone }
    }

    @Test func `a refused claim says when the article can be claimed, and that time is right`()
        async throws
    {
        #expect(try await !ada.claim("ferry").holderGone)
        try await crash()
        await office.advance(by: .seconds(5))
        let refused = try await ada.command("claim", "ferry")
        #expect(refused.status == 3 && !refused.errors.contains("ask"), "\(refused)")
        #expect(refused.errors.contains("holds ferry, but is offline. Anyone may claim it in 10 s"))
        let message = refused.errors.prefix { $0 != "\n" }
        for name in ["Grace", "ferry"] { #expect(message.ranges(of: name).count == 1) }
        let editorText = try await ada.claim("ferry").editorText ?? ""
        #expect(editorText.contains("but is offline. Anyone may claim it in 10 s."))
        try await ada.byline("why ferry", saying: "is offline. Anyone may claim it in 10 s")
        await office.advance(by: .seconds(9))
        #expect(try await ada.claim("ferry").outcome == .refused)
        await office.advance(by: .milliseconds(1_200))
        try await ada.hold("ferry")
    }

    @Test func `an asker is told that the article passes to her, and the next that it does not`()
        async throws
    {
        try await crash()
        let asked = try await ada.byline(
            "ask ferry", saying: "is offline. It passes to you in 15 s")
        #expect(!asked.contains("to answer"))
        let refused = try await linus.claim("ferry").text
        #expect(refused.contains("It passes to Ada, who is next in line, in 15 s"))
        try await office.agree(that: "Ada", holds: "ferry", within: .seconds(17))
    }

    @Test func `a wait that times out still says that the holder is gone`() {
        var refusal = LockAnswer(.refused, "", lock: nil, refusal: .heldByOther)
        refusal.holderGone = true
        #expect(refusal.afterTimeout.holderGone == true)
    }

    @Test func `a file that she has claimed by hand counts as possibly unsaved`() async throws {
        await linus.run?.newsroom.node.dispatch(
            .command(RequestID(.max), .setFolders([try Text("Articles", limit: 8)], nil)))
        await office.advance(by: .seconds(1))
        try await grace.hold("Articles/ferry.md")
        #expect(try await ada.lock(of: "Articles/ferry.md")?.changes == nil)
        try await crash()
        for _ in ["before the lock is orphaned", "and after"] {
            let answer = try await ada.claim("Articles/ferry.md")
            #expect(answer.outcome == .refused && answer.lock?.changes?.state == .possiblyUnsaved)
            #expect(answer.editorText?.contains("If you take the article over now") == true)
            await office.advance(by: .seconds(20))
        }
    }

    @Test func `no time is promised while there are unsaved changes`() async throws {
        try await grace.byline("unsaved ferry")
        try await crash()
        for _ in ["before the lock is orphaned", "and after"] {
            for answer in [try await ada.claim("ferry"), try await ada.perform(.ask, "ferry")] {
                #expect(answer.text.contains("Grace has unsaved changes in ferry (on host-2"))
                #expect(answer.editorText?.contains("If you take the article over now") == true)
            }
            try await ada.byline(
                "why ferry", saying: "unsaved changes. You can wait, or take it over")
            await office.advance(by: .seconds(20))
        }
    }

    @Test func `the first editor in learns that a lock is only last known`() async throws {
        for machine in [ada, grace, linus] { await machine.shutDown() }
        try await ada.boot()
        try await office.advance(until: "she is alone") {
            try await ada.status.connectivity == .alone
        }
        try await ada.byline("why ferry", saying: "alone in the office, so that may have changed")
    }

    @Test func `the events unverified and verified name the holder of a colleague's lock`()
        async throws
    {
        let lock = try await ada.lock(of: "ferry")
        for name in [EventName.unverified, .verified] {
            let text = Event.change(name, of: "ferry", lock: lock).text
            #expect(text.contains(/that Grace on host-2 (still )?holds ferry/))
        }
    }
}
