import BylineClient
import TestSupport
import Testing

/// What a machine says when another one announces that it has left for a new newsroom.
@Suite(.long, .timeLimit(.minutes(3))) struct MoveWarningTests {
    private func notifications(of machine: TestDaemon) -> Int {
        machine.events.count { $0.name == .unprotected }
    }

    @Test func `her linked machine silences nothing, and she is notified once when she works`()
        async throws
    {
        let office = try await TestOffice("Noor", "Noor")
        let laptop = office.machines[0]
        let desktop = office.machines[1]
        try await laptop.byline("devices --add host-2")
        try await desktop.byline("devices --add host-1")
        await laptop.hearOfMove()
        await office.advance(by: .seconds(5))
        #expect(try await laptop.client.status().protection?.code == .colleaguesMoved)
        #expect(notifications(of: laptop) == 0)
        for article in ["lead", "weather"] {
            let warning = try await laptop.claim(article).warning
            #expect(warning?.contains("may have moved") == true)
            await office.advance(by: .seconds(5))
        }
        #expect(notifications(of: laptop) == 1)
        try await laptop.byline("why lead", saying: "may have moved")
        try await laptop.byline("check lead")
    }

    @Test func `a machine that was left behind permits no save`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        try await ada.hold("lead")
        await grace.shutDown()
        await ada.hearOfMove()
        await ada.world.advance(by: .seconds(6))
        try await ada.byline("check lead", exits: 6, saying: "may have moved", "--dismiss-move")
        #expect(try await ada.status.warningDetails?.map(\.code) == [.colleaguesMoved])
    }

    @Test func `a machine that hears a colleague only mentions the move`() async throws {
        let office = try await TestOffice("Ada", "Linus")
        await office.ada.hearOfMove()
        #expect(try await office.ada.claim("lead").warning == nil)
        await office.advance(by: .seconds(5))
        let status = try await office.ada.client.status()
        #expect(status.warningDetails?.map(\.code) == [.moveAnnounced])
        #expect(status.protection?.state == .protected && notifications(of: office.ada) == 0)
    }
}
