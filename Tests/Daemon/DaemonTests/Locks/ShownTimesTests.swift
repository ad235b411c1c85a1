import BylineClient
import TestSupport
import Testing

/// The times and notes that are only shown, and decide nothing.
@Suite(.long, .timeLimit(.minutes(3))) struct ShownTimesTests {
    private func promise(on machine: TestDaemon) async throws -> Timestamp? {
        try await machine.lock(of: "budget")?.line.first?.expectedAt
    }

    @Test(arguments: ["time", "decline", "unwait"])
    func `only the holder and the asker see a promised time, until it ends`(end: String)
        async throws
    {
        let office = try await TestOffice("Ada", "Grace", "Max")
        try await office.grace.hold("budget")
        try await office.ada.byline("ask budget")
        try await office.grace.byline("answer budget --in 2m", saying: "need 2 more minutes")
        for machine in [office.ada, office.grace] {
            let time = try #require(try await promise(on: machine))
            #expect((119_000...120_000).contains(time.milliseconds - office.now.milliseconds))
        }
        #expect(try await promise(on: office.max) == nil)
        switch end {
        case "time": await office.advance(by: .seconds(121))
        case "decline":
            try await office.ada.byline("ask budget")
            try await office.grace.byline("answer budget --decline")
        default:
            try await office.ada.byline("unwait budget")
            try await office.ada.byline("ask budget")
        }
        #expect(try await promise(on: office.ada) == nil)
        #expect(try await promise(on: office.grace) == nil)
    }

    @Test func `a colleague is not last seen before a claim that somebody else passed on`()
        async throws
    {
        let office = try await TestOffice("Ada", "Grace", "Max")
        await office.ada.stop()
        await office.advance(by: .seconds(300))
        let lock = try await office.max.claim("derby") { $0.reserve = true }.lock
        await office.max.shutDown()
        await office.advance(by: .seconds(30))
        try await office.ada.start()
        await office.advance(by: .seconds(30))
        let seen = try #require(try await office.ada.presence(of: office.max)?.lastHeard)
        #expect(try seen >= #require(lock).since)
    }

    @Test func `a note is cleared on a linked machine whose clock is behind`() async throws {
        let office = try await TestOffice("Ada", "Grace")
        let desktop = try await office.join("Ada")
        try await office.ada.byline("devices --add host-3")
        try await desktop.byline("devices --add host-1")
        office.ada.setClock(aheadBy: .seconds(600))
        try await office.ada.byline("away at lunch")
        await office.advance(by: .seconds(180))
        try await office.grace.byline("who", saying: "away: \"at lunch\"")
        try await desktop.byline("", saying: "You have an away note: \"at lunch\"")
        try await desktop.byline("away --clear")
        #expect(try await office.grace.client.presence().allSatisfy { $0.away == nil })
    }
}
