import BylineClient
import Synchronization
import TestSupport
import Testing

/// What a machine says when another one announces that it has left for a new newsroom.
@Suite(.long, .timeLimit(.minutes(3))) struct MoveWarningTests {
    private func announceMove(to machine: TestDaemon) {
        let warning = DaemonWarning(.colleaguesMoved, "they may have moved")
        machine.networkWarnings.withLock { $0 = [warning] }
    }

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
        announceMove(to: laptop)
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

    @Test func `a machine that hears a colleague only mentions the move`() async throws {
        let office = try await TestOffice("Ada", "Linus")
        announceMove(to: office.ada)
        #expect(try await office.ada.claim("lead").warning == nil)
        await office.advance(by: .seconds(5))
        let status = try await office.ada.client.status()
        #expect(status.warningDetails?.map(\.code) == [.moveAnnounced])
        #expect(status.protection?.state == .protected && notifications(of: office.ada) == 0)
    }
}
