import BylineClient
import TestSupport
import Testing

/// An editor whose colleagues have not arrived yet, or have left.
@Suite(.long) struct AloneTests {
    private let office: TestOffice
    private let ada, grace, linus: TestDaemon

    init() async throws {
        office = try await TestOffice("Ada", "Grace", "Linus")
        ada = office.ada
        grace = office.grace
        linus = office.linus
    }

    private func save(_ revision: String, on machine: TestDaemon) async throws {
        try await machine.hold("story")
        #expect(try await machine.release("story") { $0.revision = revision }.outcome == .released)
    }

    private func check(revision: String) async throws -> CheckAnswer {
        try await ada.check("story") { $0.revision = revision }
    }

    @Test func `the first editor to arrive may not save if the setting alone is false`()
        async throws
    {
        for machine in office.machines { await machine.shutDown() }
        ada.worksAlone = false
        try await ada.boot()
        try await ada.hold("story")
        try await office.expect(ada, keeps: "story", .unverified, for: .seconds(10))
    }

    @Test func `a daemon that starts without a cable permits no save of a colleague's article`()
        async throws
    {
        await ada.shutDown()
        try await grace.hold("story")
        try await ada.start()
        #expect(try await ada.hold("story").state == .unverified)
        try await office.expect(ada, keeps: "story", .unverified, for: .seconds(10))
        let check = try await grace.check("story")
        #expect(check.outcome == .current && check.connectivity == .connected)
    }

    @Test func `a revision saved while this machine was off is accepted with a warning`()
        async throws
    {
        for revision in ["40", "41"] { try await save(revision, on: ada) }
        await ada.shutDown()
        try await save("42", on: grace)
        for machine in [grace, linus] { await machine.shutDown() }
        try await ada.boot()
        try await ada.byline("claim story --revision 42")
        try await office.expect(ada, checks: "story", as: .alone)
        let newer = try await ada.json("check story --revision 42", as: CheckAnswer.self)
        #expect(newer.connectivity == .alone && newer.warning?.contains("42") == true)
        #expect(try await check(revision: "40").outcome == .staleCopy)
        try await grace.boot()
        try await office.expect(ada, checks: "story", as: .connected)
        try await office.agree()
        let confirmed = try await check(revision: "42")
        #expect(confirmed.outcome == .current && confirmed.warning == nil)
    }

    @Test func `revisions, holders and last-seen times survive a shutdown of all machines`()
        async throws
    {
        try await save("41", on: ada)
        try await save("42", on: grace)
        try await grace.hold("essay")
        for machine in office.machines { await machine.shutDown() }
        try await ada.boot()
        #expect(try await ada.holder(of: "essay") == "Grace")
        #expect(try await !ada.byline("who", saying: "Grace").contains("never"))
        try await ada.hold("story")
        for arrival in [nil, linus, grace] {
            try await arrival?.boot()
            if arrival != nil { try await office.agree() }
            try await office.expect(ada, checks: "story", as: arrival == nil ? .alone : .connected)
            #expect(try await check(revision: "41").outcome == .staleCopy)
            let last = try await check(revision: "42")
            #expect(last.outcome == .current && last.warning == nil)
        }
    }

    @Test func `two colleagues who suspend together look like a partition unless they say so`()
        async throws
    {
        try await ada.hold("story")
        try await grace.hold("essay")
        for machine in [grace, linus] { await machine.suspend() }
        try await office.expect(ada, keeps: "story", .current, for: .seconds(10))
        #expect(try await ada.status.connectivity == .alone)
        #expect(try await ada.holder(of: "essay") == "Grace")
        for machine in [grace, linus] {
            await machine.wake()
            await machine.plugIn()
        }
        try await office.expect(grace, checks: "essay", as: .connected)
        try await office.agree()
        for machine in [grace, linus] { await machine.suspend(isAnnounced: false) }
        try await office.expect(ada, checks: "story", as: .cutOff, for: .seconds(4))
    }

    @Test func `with one colleague away, an editor can save after a restart and a logout`()
        async throws
    {
        await linus.shutDown()
        try await ada.restart()
        try await ada.hold("story")
        try await office.expect(ada, checks: "story", as: .connected)
        await grace.stop()
        try await office.expect(ada, checks: "story", as: .alone, for: .seconds(5))
    }
}
