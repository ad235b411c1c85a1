import BylineClient
import Foundation
import Synchronization
import SystemAccess
import SystemPackage
import TestSupport
import Testing

@testable import DocumentIO

/// The watcher looks only when a test lets it, which forces the order of events.
@Suite(.long) struct WatcherRaceTests {
    private let story = "Articles/story.md"
    private let office: TestOffice

    init() async throws { office = try await TestOffice("Ada", "Grace", hasRealDate: true) }

    @Test(arguments: [false, true])
    func `a write right after a claim is recorded, even if the lock has ended`(releases: Bool)
        async throws
    {
        let desk = try await TestDesk(office.ada)
        _ = try await office.ada.client.perform(.claim, story)
        try FilePath(desk.root + "/story.md").overwrite(with: Array("Two.".utf8))
        if releases { try await office.ada.release(story) }
        await office.watch(desk)
        #expect(
            try await office.grace.client.revisions(of: story).last?.revision
                == Array("Two.".utf8).revision)
        #expect(try await office.grace.holder(of: story) == (releases ? nil : "Ada"))
        #expect(desk.alerts.isEmpty)
    }

    @Test func `a claim without a write records no save`() async throws {
        let desk = try await TestDesk(office.ada)
        try await office.ada.claim(story)
        await office.watch(desk)
        #expect(try await office.grace.client.revisions(of: story).last == nil)
    }

    @Test(
        arguments: [false, true],
        ["echo Two. >> story.md", "sed -i s/One/Two/ story.md; sleep 0.02"])
    func `the lock follows a file that is saved and moved between two scans`(
        polls: Bool, save: String
    ) async throws {
        let desk = try await TestDesk(office.ada, .copy, polls: polls)
        try await office.ada.claim(story)
        await office.watch(desk)
        try desk.sh(save + "; mv story.md lead.md")
        await office.watch(desk)
        #expect(try await office.grace.client.locks().map(\.article) == ["Articles/lead.md"])
        #expect(desk.alerts.isEmpty)
    }

    @Test(arguments: [false, true])
    func `a renamed file is reserved only if it was reserved before`(reserves: Bool) async throws {
        let desk = try await TestDesk(office.ada, .copy)
        _ = try await office.ada.client.perform(.claim, story, LockRequest(reserve: reserves))
        await office.watch(desk)
        try desk.sh("mv story.md lead.md")
        await office.watch(desk)
        let locks = try await office.grace.client.locks()
        #expect(locks.map(\.article) == ["Articles/lead.md"])
        #expect(locks.map(\.reserved) == [reserves ? true : nil])
    }

    @Test func `a file that is renamed before it is opened keeps its lifetime`() async throws {
        let desk = try await TestDesk(office.ada, .copy)
        _ = try await office.ada.client.perform(.take, story)
        await office.watch(desk)
        try desk.sh("mv story.md lead.md")
        await office.watch(desk)
        let locks = try await office.ada.client.locks()
        #expect(locks.map(\.article) == ["Articles/lead.md"] && locks[0].untilOpened == true)
    }

    @Test func `polling does not take a new file for the one that was deleted`() async throws {
        let desk = try await TestDesk(office.ada, .copy, polls: true)
        try await office.ada.claim(story)
        await office.watch(desk)
        try desk.sh("rm story.md; echo Other. > lead.md")
        await office.watch(desk)
        #expect(try await office.grace.client.locks().map(\.article) == [story])
        #expect(desk.alerts.map(\.name) == [.fileChanged])
    }

    @Test(arguments: [true, false])
    func `a reader that loads a held file while the watcher pauses is warned once`(
        hasSeenLock: Bool
    ) async throws {
        let desk = try await TestDesk(office.ada)
        try await office.grace.claim(story)
        if hasSeenLock { await desk.look() }
        let reader = try desk.launch("viewer", "story.md")
        defer { withExtendedLifetime(reader) {} }
        try desk.sh("cat story.md")
        await office.advance(by: .seconds(8))
        await office.watch(desk)
        #expect(desk.alerts.map(\.name) == [.fileHeld])
        await office.advance(by: .seconds(21))
        try desk.sh("cat story.md")
        await office.watch(desk)
        #expect(desk.alerts.count == 1)
    }

    @Test func `a watcher that pauses at its shutdown still releases a closed document`()
        async throws
    {
        let pauses = Mutex(false)
        let desk = try await TestDesk(office.ada) { [time = office.world.time] _ in
            if pauses.withLock({ exchange(&$0, with: false) }) { time.skip(.seconds(3)) }
        }
        let emacs = try desk.launch("emacs")
        try desk.sh("ln -s $(id -un)@$(uname -n).\(emacs.child.pid) '.#story.md'")
        await office.watch(desk)
        try #require(try await office.grace.holder(of: story) == "Ada")
        emacs.child.send(SIGKILL)
        _ = await emacs.child.end()
        // The warning about the inner folder is logged at the end of the next pass.
        try desk.sh("rm '.#story.md'; mkdir old; cp .byline old")
        await office.advance(by: .seconds(1))
        pauses.withLock { $0 = true }
        await desk.finish()
        await office.settle()
        #expect(try await office.grace.lock(of: story) == nil)
    }
}
