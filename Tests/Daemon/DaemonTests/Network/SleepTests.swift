import BylineClient
import TestSupport
import Testing

/// Nothing announces these sleeps: the daemon only sees that its clock has jumped.
@Suite(.long) struct SleepTests {
    private let office: TestOffice
    private let ada, grace, linus: TestDaemon

    init() async throws {
        office = try await TestOffice("Ada", "Grace", "Linus")
        ada = office.ada
        grace = office.grace
        linus = office.linus
    }

    @Test func `after a short sleep, a lock is unverified until a peer is reached`() async throws {
        let lock = try await ada.hold("story")
        await ada.suspend(isAnnounced: false)
        await office.advance(by: .seconds(8))
        #expect(try await office.values(on: [grace, linus]) { try await $0.sees(ada) } == [.gone])
        await ada.wake(isAnnounced: false)
        #expect(try await ada.check(under: lock) == .unverified)
        #expect(try await ada.lock(of: "story")?.state == .unverified)
        await ada.plugIn()
        try await office.agree(that: "Ada", holds: "story", within: .seconds(8))
        #expect(try await office.values { try await $0.check(under: lock) } == [.current])
        #expect(try await ada.notices.isEmpty)
    }

    @Test func `a machine that slept through a claim reports the loss and the winner once`()
        async throws
    {
        let lock = try await ada.hold("story")
        try await ada.hold("kept")
        await ada.suspend(isAnnounced: false)
        await office.advance(by: .seconds(21))
        #expect(try await grace.lock(of: "story")?.state == .orphaned)
        #expect(try await grace.claim("story").outcome == .held)
        await ada.wake(isAnnounced: false)
        #expect(try await ada.check(under: lock) != .current)
        await ada.plugIn(isNoticed: false)
        try await office.advance(by: .seconds(5), while: "she may not save") {
            try await ada.check(under: lock) != .current
        }
        let notices = try await ada.json("notices", as: [Event].self)
        #expect(notices.map { [$0.article, $0.by?.editor] } == [["story", "Grace"]])
        #expect(try await ada.notices.isEmpty)
        try await office.agree(that: "Ada", holds: "kept")
        try await office.agree(that: "Grace", holds: "story")
    }
}
