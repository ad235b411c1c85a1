import BylineClient
import TestSupport
import Testing

/// Work that grows with the stored data is done in parts, and a stall is reported.
@Suite(.long, .timeLimit(.minutes(3))) struct BulkTests {
    private func claim(_ count: Int, on machine: TestDaemon, in session: String?) async throws {
        for start in stride(from: 0, to: count, by: 16) {
            let request = BatchRequest((start..<start + 16).map { "article-\($0)" }) {
                $0.session = session
                $0.note = String(repeating: "n", count: 256)
            }
            _ = try await machine.request { try await $0.claimAll(request) }
        }
    }

    @Test(arguments: [true, false])
    func `a session's many claims all end with it`(isKilled: Bool) async throws {
        let office = try await TestOffice("Ada", "Grace")
        let session = try await office.ada.openSession()
        try await claim(144, on: office.ada, in: session.id)
        if isKilled {
            await session.drop()
        } else {
            #expect(try await office.ada.client.endSession(session.id).count == 144)
        }
        try await office.advance(until: "all are free", within: .seconds(12)) {
            try await office.grace.client.locks().isEmpty
        }
    }

    @Test func `a colleague who was away gets a large frame whole`() async throws {
        let office = try await TestOffice("Ada", "Grace")
        await office.grace.stop()
        try await claim(320, on: office.ada, in: nil)
        try await office.grace.start()
        try await office.agree()
        #expect(try await office.grace.client.locks().count == 320)
    }

    @Test func `a loop that was held for over a second is counted`() async throws {
        let office = try await TestOffice("Ada")
        #expect(try await office.ada.http("GET /metrics").contains("byline_loop_stalls_total 0"))
        office.world.time.skip(.milliseconds(1_100))
        await office.advance(by: .seconds(10))
        #expect(try await office.ada.http("GET /metrics").contains("byline_loop_stalls_total 1"))
    }
}
