import APITestSupport
import BylineClient
import TestSupport
import Testing

@testable import LocalAPI

/// Tests terminal output and the first-run overview.
@Suite(.long, .timeLimit(.minutes(3))) struct TerminalCommandTests {
    /// Runs `byline` on an 80-column terminal, and returns its output once `isEnough` accepts it.
    private func shown(
        _ arguments: [String], _ server: TestServer, until isEnough: @Sendable (String) -> Bool
    ) async throws -> String {
        let terminal = try PseudoTerminal()
        try terminal.resize(lines: 24, columns: 80)
        let command = Command(arguments, home: server.home, output: terminal.user)
        async let outcome = command.result()
        var text = ""
        try await eventually("byline \(arguments) shows it", within: .generous) {
            text += terminal.read()
            return isEnough(text)
        }
        #expect(try await outcome.status == 0)
        return text
    }

    @Test func `byline who fits 80 columns with 60 members`() async throws {
        let members = (1...60).map { number in
            let name = number == 7 ? "גדעון" : number == 8 ? "編集長" : "Editor \(number)"
            return Sample.presence(
                Holder(
                    member: "\(number)", editor: name, device: "workstation-\(number)",
                    isSelf: number == 60),
                editing: ["a-long-article-\(number)", "another-one-\(number)"])
        }
        let route = Route(.presence) { _, _ in members }
        let text = try await TestServer.run(routes: [route]) { server in
            try await shown(["who"], server) { $0.count(where: \.isNewline) >= 61 }
        }
        let plain = text.replacing(/\u{1B}\[[0-9;]*m/, with: "")
        let lines = plain.split(whereSeparator: \.isNewline)
        #expect(lines.count == 61, "each member has one line")
        let widest = lines.map { $0.replacing("\u{200E}", with: "").count }.max() ?? 0
        #expect((50...80).contains(widest), "\(plain)")
        #expect(lines[1].hasPrefix("Editor 60 (you)"))
        #expect(plain.contains("גדעון\u{200E}"), "digits after it stay in their column")
    }

    @Test func `watch shows live changes, and leaves lost locks on the screen when it exits`()
        async throws
    {
        let (ada, grace) = try await TestOffice.pair()
        let terminal = try PseudoTerminal()
        try terminal.resize(lines: 24, columns: 80)
        let command = Command(["watch"], home: ada.home.state, output: terminal.user)
        async let watched = command.result()
        var text = ""
        try await eventually("the locks are shown", within: .generous) {
            text += terminal.read()
            return text.contains("mayor") && text.contains("Grace")
        }
        try await ada.claim("budget")
        try await ada.lose("essay", to: grace)
        try await eventually("it shows what changed", within: .generous) {
            text += terminal.read()
            return text.contains("budget") && text.contains("You lost essay")
        }
        command.interrupt()
        #expect(try await watched.status == 0)
        text += terminal.read()
        let left = try #require(text.split(separator: "\u{1B}[?1049l").last)
        #expect(left.contains("You lost essay"))
    }

    @Test(.timed)
    func `byline without a command shows the next step or an overview`() async throws {
        let nowhere = try await Command.run([], home: TestServer.freshHome())
        #expect(nowhere.status == 0)
        #expect(nowhere.output.contains("byline join") && nowhere.output.contains("byline init"))
        let (ada, grace) = try await TestOffice.pair()
        try await ada.claim("budget")
        try await grace.perform(.ask, "budget")
        try await ada.lose("essay", to: grace)
        try await ada.claim("ferry")
        try await eventually("Grace knows of it") {
            try await grace.client.lock(of: "ferry") != nil
        }
        try await grace.perform(.ask, "ferry") { $0.agent = "linter" }
        try await grace.claim("mayor")
        try await eventually("Ada knows of it") { try await ada.client.lock(of: "mayor") != nil }
        let text = try await ada.command().output
        #expect(text.contains(/Example\n\d\d:\d\d: Grace would like budget/), "\(text)")
        #expect(text.contains(/\d\d:\d\d: You lost essay: Grace.* took over/), "\(text)")
        #expect(text.contains(/mayor +Grace/) && text.contains(/budget +you/))
        #expect(text.contains("\n\nGrace  active\n\nARTICLE"), "\(text)")
        #expect(text.contains(/\d: the agent linter of Grace would like ferry/), "\(text)")
        #expect(try await ada.client.notices().count == 1)
    }

    @Test func `byline without a command fits 24 lines, with your own locks first`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        for number in 1...8 { try await ada.lose("essay-\(number)", to: grace) }
        for number in 1...30 { try await grace.claim("article-\(number)") }
        try await ada.claim("zoo")
        try await eventually("Ada knows them all") { try await ada.client.locks().count == 32 }
        let terminal = try PseudoTerminal()
        try terminal.resize(lines: 24, columns: 80)
        _ = try await Command([], home: ada.home.state, output: terminal.user).result()
        let text = terminal.read().replacing(/\e\[\d*m/, with: "").replacing("\r\n", with: "\n")
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        #expect(lines.reduce(0) { $0 + max(1, ($1.count + 79) / 80) } <= 24, "\(text)")
        #expect(text.contains(/ARTICLE.*\nzoo +you/), "\(text)")
        #expect(text.contains(/and \d\d more: see `byline locks`/), "\(text)")
        let piped = try await ada.command().output
        #expect(piped.ranges(of: "\narticle-").count == 30 && !piped.contains("more: see"))
    }

    @Test func `a version mismatch warning names both versions`() async throws {
        let (ada, _) = try await TestOffice.pair()
        try await ada.serve(version: "9.8.7") { server in
            let who = try await Command.run(["who"], home: server.home)
            #expect(who.status == 0)
            #expect(who.errors.contains("9.8.7") && who.errors.contains(Version.current))
            #expect(who.errors.contains("byline daemon restart"))
        }
        #expect(try await ada.command("who").errors.isEmpty)
    }

    @Test(.timed)
    func `prompt prints the held articles, and nothing without a daemon`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        #expect(try await ada.command("prompt").output.isEmpty)
        try await ada.claim("budget")
        try await grace.perform(.ask, "budget")
        try await ada.claim("essay")
        // The command has a short timeout, so it may print nothing on a busy machine.
        try await eventually("the prompt is complete") {
            try await ada.command("prompt").output == "budget +1 ?1\n"
        }
        let none = try await Command.run(["prompt"], home: TestServer.freshHome())
        #expect(none.status == 0 && none.output.isEmpty && none.errors.isEmpty)
    }
}
