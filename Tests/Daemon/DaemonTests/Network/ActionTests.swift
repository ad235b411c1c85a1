import BylineClient
import TestSupport
import Testing

@Suite(.long) struct ActionTests {
    private let office: TestOffice
    private let ada, grace: TestDaemon

    init() async throws {
        office = try await TestOffice("Ada", "Grace")
        ada = office.ada
        grace = office.grace
    }

    @Test func `each action is listed once and in order, also by a member who was offline`()
        async throws
    {
        for number in 0..<6 {
            if number == 3 { await grace.stop() }
            try await ada.byline("emit cms/count \(number)")
        }
        try await grace.start()
        try await grace.byline("emit chat/said 6")
        try await office.agree()
        for machine in office.machines {
            #expect(try await machine.client.actions().count == 7)
            #expect(
                try await machine.client.actions("chat/").map(\.content.payload) == [.integer(6)])
            let counts: [EmittedAction] = try await machine.client.actions("cms/")
            #expect(counts.compactMap(\.content.payload) == (0..<6).map(JSONValue.integer))
            #expect(counts.allSatisfy { $0.emission.by.editor == "Ada" && $0.emission.window })
        }
    }

    @Test func `the largest payload is delivered, and an error names the exceeded limit`()
        async throws
    {
        // The limit applies to the whole of `{"payload":"..."}`.
        let longest = String(repeating: "x", count: 16_384 - 14)
        let deep = String(repeating: "[", count: 33) + String(repeating: "]", count: 33)
        try await ada.byline("emit cms/text '\"\(longest)\"'")
        try await ada.byline("emit cms/text '\"\(longest)x\"'", exits: 1, saying: "16384")
        try await ada.byline("emit byline/locked 1", exits: 64, saying: "reserved for Byline")
        try await ada.byline("emit \(longest.prefix(129))", exits: 64, saying: "at most 128")
        try await ada.byline("emit deep '\(deep)'", exits: 64, saying: "32 levels")
        try await office.advance(until: "both have only the first", within: .seconds(10)) {
            try await office.values { try await $0.client.actions().map(\.type) } == [["cms/text"]]
        }
    }
}
