import BylineClient
import TestSupport
import Testing

/// Presses the buttons of the bar about a colleague's file, through the real language server.
@Suite(.long, .timeLimit(.minutes(10))) struct BarButtonTests {
    private struct Button: Codable {
        let title, command: String
        var arguments: [String]
    }

    private struct Bar: Decodable {
        let message: String
        let actions: [Button]
    }

    private struct State: Decodable { let bars: [Bar] }
    private struct Shown: Decodable { let message: String }

    private struct Window {
        let office: TestOffice
        let desk: TestDesk
        let editor: TestEditor

        init(in situation: Situation) async throws {
            office = try await situation.makeOffice(hasRealDate: true)
            desk = try await TestDesk(office.ada, files: ["budget.md"])
            editor = TestEditor(opening: "budget.md", at: desk, showsStates: true)
        }

        /// Waits for a bar with these words or this button.
        @discardableResult
        func bar(with words: String) async throws -> Bar {
            func matches(_ bar: Bar) -> Bool {
                bar.message.contains(words) || bar.actions.contains { $0.title == words }
            }
            let state = try await editor.receive(State.self) { $0.bars.contains(where: matches) }
            return try #require(state.bars.first(where: matches))
        }

        func button(_ title: String) async throws -> Button {
            try #require(try await bar(with: title).actions.first { $0.title == title })
        }

        func awaitOwnLock() async throws {
            try await eventually("Ada holds it", within: .generous) {
                try await office.ada.holder(of: Situation.article) == "Ada"
            }
        }
    }

    @Test(arguments: Situation.allCases.filter { $0.row?.buttons.isEmpty == false })
    func `each button succeeds, or says what to do in this window`(situation: Situation)
        async throws
    {
        for title in situation.row?.buttons ?? [] {
            let window = try await Window(in: situation)
            let button = try await window.button(title)
            window.editor.execute(button)
            switch (title, situation) {
            case ("Ask", _): try await window.bar(with: "You asked for it")
            case ("Wait", _): try await window.bar(with: "Stop waiting")
            case (_, .minority):
                let bar = try await window.bar(with: "no time to save")
                #expect(bar.actions.map(\.title) == ["Withdraw"])
                window.editor.execute(bar.actions[0])
                try await window.bar(with: "Take over anyway")
                #expect(try await window.office.ada.status.pending.isEmpty)
            case (_, .justStarted):
                try await window.editor.receive(Shown.self) { $0.message.contains("it again") }
                window.editor.execute(button)
                try await window.awaitOwnLock()
            default: try await window.awaitOwnLock()
            }
            await window.editor.kill()
        }
    }

    @Test func `a take-over without the third argument is refused once, and then succeeds`()
        async throws
    {
        let window = try await Window(in: .firstIn)
        var plain = try await window.button("Take over anyway")
        plain.arguments.removeLast()
        window.editor.execute(plain)
        try await window.editor.receive(Shown.self) { $0.message.contains("may still hold") }
        #expect(try await window.office.ada.holder(of: Situation.article) == "Grace")
        window.editor.execute(plain)
        try await window.awaitOwnLock()
        await window.editor.kill()
    }

    @Test func `when the holder arrives, the warning ends, and its button takes nothing`()
        async throws
    {
        let window = try await Window(in: .firstIn)
        let anyway = try await window.button("Take over anyway")
        try await window.office.grace.boot()
        await window.office.advance(by: .seconds(20))
        try await window.bar(with: "has had this document")
        window.editor.execute(anyway)
        try await window.editor.receive(Shown.self) { $0.message.contains("out of date") }
        #expect(try await window.office.ada.holder(of: Situation.article) == "Grace")
        await window.editor.kill()
    }

    @Test func `on a removed machine, an old button gets the daemon's sentence`() async throws {
        let window = try await Window(in: .allIsWell)
        let take = try await window.button("Take over")
        try await window.office.grace.byline("remove Ada --yes")
        await window.office.advance(by: .seconds(3))
        #expect(try await window.bar(with: "no longer in the newsroom").actions.isEmpty)
        window.editor.execute(take)
        try await window.editor.receive(Shown.self) { $0.message.contains("a new invitation") }
        await window.editor.kill()
    }
}
