import BylineClient
import TestSupport
import Testing

@Suite(.long) struct CrashTests {
    private let office: TestOffice
    private let ada, grace, linus: TestDaemon

    init() async throws {
        office = try await TestOffice("Ada", "Grace", "Linus")
        ada = office.ada
        grace = office.grace
        linus = office.linus
        try await ada.hold("story")
    }

    @Test func `a crashed holder's lock can be claimed only after the grace period`() async throws {
        await ada.crash()
        await office.advance(by: .seconds(6))
        #expect(try await grace.sees(ada) == .gone)
        #expect(try await grace.claim("story").outcome == .refused)
        await office.advance(by: .seconds(15))
        #expect(try await office.values { try await $0.lock(of: "story")?.state } == [.orphaned])
        #expect(linus.events(.orphaned).count == 1)
        #expect(try await grace.claim("story").outcome == .held)
        #expect(try await linus.holder(of: "story") == "Grace")
    }

    @Test(arguments: [true, false])
    func `a holder who returns within the grace period keeps her lock`(isCrash: Bool) async throws {
        let token = try await ada.lock(of: "story")?.token
        try await ada.restart(isCrash: isCrash)
        #expect(try await office.agree(that: "Ada", holds: "story").token == token)
        #expect(try await grace.claim("story").outcome == .refused)
        #expect(grace.events(.orphaned).isEmpty)
        try await office.agree()
    }

    @Test func `a holder who returns too late is notified of the loss until she has seen it`()
        async throws
    {
        await ada.crash()
        await office.advance(by: .seconds(21))
        #expect(try await grace.claim("story").outcome == .held)
        try await ada.start()
        await office.advance(by: .seconds(5))
        #expect(try await ada.replayed(.lost).map(\.by?.editor) == ["Grace"])
        try await ada.restart()
        #expect(try await ada.json("notices --keep", as: [Event].self).map(\.article) == ["story"])
        #expect(try await ada.json("notices", as: [Event].self).map(\.by?.editor) == ["Grace"])
        for restarts in [false, true] {
            if restarts { try await ada.restart() }
            await office.advance(by: .seconds(2))
            #expect(try await ada.replayed(.lost).isEmpty)
        }
        #expect(ada.events(.lost).count == 1)
        #expect(try await ada.notices.isEmpty)
        try await office.agree(that: "Grace", holds: "story")
    }

    @Test func `a session's claims end ten seconds after a restart if it does not return`()
        async throws
    {
        let session = try await ada.openSession()
        try await ada.claim("essay") { $0.session = session.id }
        try await ada.restart(isCrash: true)
        await office.advance(by: .seconds(9))
        #expect(try await ada.holder(of: "essay") == "Ada")
        await office.advance(by: .seconds(2))
        #expect(
            try await office.values { try await $0.client.locks().map(\.article) } == [["story"]])
    }
}
