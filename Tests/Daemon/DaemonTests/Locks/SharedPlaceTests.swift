import BylineClient
import TestSupport
import Testing

/// Several programs on Grace's machine wait for the article that Ada holds.
@Suite(.long, .timeLimit(.minutes(3))) struct SharedPlaceTests {
    private let office: TestOffice
    private let ada, grace: TestDaemon

    init() async throws {
        office = try await TestOffice("Ada", "Grace")
        ada = office.ada
        grace = office.grace
        try await ada.hold("story")
    }

    private func giveUpAfterASecond() async throws {
        let script = try await TestWait(grace, for: "story") { $0.seconds = 1 }
        await office.advance(by: .seconds(2))
        #expect(try await script.end()?.outcome == .refused)
        await office.advance(by: .seconds(12))
    }

    @Test func `an editor keeps her place when her script gives up`() async throws {
        let editor = try await TestWait(grace, for: "story")
        try await giveUpAfterASecond()
        try await grace.perform(.wait, "story") { $0.seconds = 1 }
        await office.advance(by: .seconds(2))
        #expect(try await ada.line(for: "story") == ["Grace"])
        try await ada.release("story")
        try await office.agree(that: "Grace", holds: "story")
        #expect(try await editor.end()?.outcome == .held)
    }

    @Test(arguments: [true, false])
    func `an ask outlasts a script's wait, and a restart`(isScriptFirst: Bool) async throws {
        if isScriptFirst { try await grace.perform(.wait, "story") { $0.seconds = 1 } }
        try await grace.perform(.ask, "story") { $0.seconds = 600 }
        try await giveUpAfterASecond()
        try await grace.restart()
        try await office.agree()
        #expect(try await ada.lock(of: "story")?.line.map(\.asks) == [true])
    }

    @Test func `the place ends with its last waiter, whichever limit is the longer`() async throws {
        let brief = try await TestWait(grace, for: "story") { $0.seconds = 5 }
        let patient = try await TestWait(grace, for: "story") { $0.seconds = 20 }
        await office.advance(by: .seconds(10))
        #expect(try await brief.end()?.outcome == .refused)
        #expect(try await ada.line(for: "story") == ["Grace"])
        await office.advance(by: .seconds(12))
        #expect(try await patient.end()?.outcome == .refused)
        #expect(try await ada.line(for: "story") == [])
    }

    @Test func `a declined ask leaves another program in line`() async throws {
        try await grace.perform(.ask, "story")
        let editor = try await TestWait(grace, for: "story")
        try await ada.perform(.answer, "story") { $0.answer = .decline }
        #expect(try await ada.lock(of: "story")?.line.map(\.asks) == [false])
        try await grace.perform(.unwait, "story")
        #expect(try await editor.end()?.refusal == .notInLine)
    }

    @Test func `every waiting session owns the claim when the turn comes`() async throws {
        let sessions = [try await grace.openSession(), try await grace.openSession()]
        for session in sessions {
            try await grace.perform(.wait, "story") { $0.session = session.id }
        }
        try await ada.release("story")
        try await office.agree(that: "Grace", holds: "story")
        _ = try await grace.request { try await $0.endSession(sessions[0].id) }
        #expect(try await ada.holder(of: "story") == "Grace")
        _ = try await grace.request { try await $0.endSession(sessions[1].id) }
        #expect(try await ada.holder(of: "story") == nil)
    }
}
