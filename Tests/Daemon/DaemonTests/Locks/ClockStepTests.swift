import BylineClient
import TestSupport
import Testing

/// Grace's clock is wrong, and NTP corrects it.
@Suite(.long, .timeLimit(.minutes(3))) struct ClockStepTests {
    private static let errors: [Duration?] = [.seconds(-7_200), .seconds(7_200), nil]

    private let office: TestOffice
    private let ada, grace: TestDaemon

    init() async throws {
        office = try await TestOffice("Ada", "Grace")
        ada = office.ada
        grace = office.grace
        try await ada.hold("story")
    }

    /// - Parameter error: nil for a clock that starts in 1970.
    private func boot(withClockAheadBy error: Duration?) async throws {
        await grace.stop()
        grace.setClock(aheadBy: error ?? .milliseconds(30_000 - office.now.milliseconds))
        try await grace.start()
        await office.advance(by: .seconds(6))
    }

    @Test(arguments: errors)
    func `a wait and an ask keep their remaining time`(error: Duration?) async throws {
        try await ada.hold("essay")
        try await boot(withClockAheadBy: error)
        let wait = try await TestWait(grace, for: "story") { $0.seconds = 20 }
        try await grace.perform(.ask, "essay") { $0.seconds = 600 }
        grace.setClock(aheadBy: .zero)
        await office.advance(by: .seconds(15))
        #expect(try await ada.line(for: "story") == ["Grace"])
        await office.advance(by: .seconds(7))
        #expect(try await ada.line(for: "story") == [])
        #expect(try await wait.end()?.outcome == .refused)
        #expect(try await ada.lock(of: "essay")?.line.map(\.asks) == [true])
    }

    @Test(arguments: errors)
    func `a lock keeps its age on every machine, also after restarts`(error: Duration?) async throws
    {
        try await boot(withClockAheadBy: error)
        let claimed = office.now
        let token = try await grace.hold("budget").token
        grace.setClock(aheadBy: .zero)
        await office.advance(by: .seconds(3))
        for machine in [grace, ada] {
            #expect(try await machine.lock(of: "budget")?.since == claimed)
            try await machine.restart(isCrash: true)
            try await office.agree(that: "Grace", holds: "budget")
            let lock = try await machine.lock(of: "budget")
            #expect(lock?.since == claimed && lock?.token == token)
        }
        try await grace.release("budget")
        let history = try await ada.client.history(HistoryQuery(article: "budget"))
        #expect(history.tenures.map(\.since) == [claimed])
    }

    @Test func `a limit has run while the machine was off, although its clock then starts in 1970`()
        async throws
    {
        let since = try await grace.hold("budget").since
        try await grace.perform(.wait, "story") { $0.seconds = 5 }
        try await boot(withClockAheadBy: nil)
        grace.setClock(aheadBy: .zero)
        await office.advance(by: .seconds(3))
        #expect(try await ada.line(for: "story") == [])
        #expect(try await ada.lock(of: "budget")?.since == since)
    }
}
