import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

@testable import LocalAPI

/// Notices stay until they are seen, and no longer.
@Suite(.long, .timeLimit(.minutes(3))) struct NoticesCommandTests {
    private let ada, grace: TestDaemon

    init() async throws {
        (ada, grace) = try await TestOffice.pair()
        try await ada.lose("essay", "poem", to: grace)
    }

    @Test func `byline notices shows each once, and again with --keep`() async throws {
        for _ in 1...2 {
            let kept = try await ada.command("notices", "--keep")
            #expect(kept.status == 0)
            #expect(kept.output.contains("You lost essay: Grace took over"))
            #expect(kept.output.contains("You lost poem: Grace took over"))
        }
        let shown = try await ada.command("notices", "--json")
        #expect(try shown.decoded([Event].self).map(\.article) == ["essay", "poem"])
        let again = try await ada.command("notices")
        #expect(again.output == "You have seen all your notices.\n")
    }

    @Test func `byline notices shows a colleague's answer to a request, and marks it as seen`()
        async throws
    {
        try await ada.perform(.ask, "mayor")
        try await grace.perform(.answer, "mayor") { $0.answer = .decline }
        let shown = try await ada.command("notices")
        #expect(shown.output.contains("Grace declined"), "\(shown)")
        #expect(try await ada.client.notices().isEmpty)
    }

    @Test(arguments: [true, false])
    func `byline watch --plain prints a lost lock without marking its notice as seen`(
        isTerminal: Bool
    ) async throws {
        let terminal = try PseudoTerminal()
        let path = ada.home.state + "/output"
        try Data().write(to: URL(fileURLWithPath: path))
        let command = Command(
            ["watch", "--plain"], home: ada.home.state,
            output: isTerminal ? terminal.user : FileHandle(forWritingAtPath: path))
        async let watched = command.result()
        var text = ""
        try await eventually("both are printed", within: .generous) {
            text += try terminal.read() + String(contentsOfFile: path, encoding: .utf8)
            return text.contains("You lost essay") && text.contains("You lost poem")
        }
        command.interrupt()
        #expect(try await watched.status == 0)
        #expect(try await ada.client.notices().map(\.article) == ["essay", "poem"])
    }

    @Test func `the live view keeps notices on top until Enter is pressed`() async throws {
        let terminal = try PseudoTerminal()
        try terminal.resize(lines: 24, columns: 80)
        let command = Command(
            ["watch"], home: ada.home.state, input: terminal.user, output: terminal.user)
        let readers = try ada.hub.count
        async let watched = command.result()
        try await eventually("it listens", within: .generous) { try ada.hub.count > readers }
        for number in 1...30 { try ada.hub.publish(Event(.line, "event \(number)")) }
        var text = ""
        // A read can end in the middle of a screen.
        try await eventually("one screen has the last event and the notice", within: .generous) {
            text += terminal.read()
            return text.split(separator: "\u{1B}[H").contains { screen in
                ["Event 30", "You lost essay", "Press Enter"].allSatisfy(screen.contains)
            }
        }
        #expect(try await ada.client.notices().count == 2)
        try await eventually("Enter marks them as seen", within: .generous) {
            _ = terminal.read()
            try terminal.type("\n")
            return try await ada.client.notices().isEmpty
        }
        command.interrupt()
        #expect(try await watched.status == 0)
    }
}
