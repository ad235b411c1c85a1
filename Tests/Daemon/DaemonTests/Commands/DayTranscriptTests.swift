import BylineClient
import Foundation
import TestSupport
import Testing

/// Runs the everyday commands through one day on a terminal of 80 columns, and compares all output
/// with day.txt. After a deliberate change, run it with `BYLINE_RECORD=1`, and read the diff.
@Suite(.long, .timeLimit(.minutes(10))) final class DayTranscriptTests {
    private let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .appendingPathComponent("day.txt")
    private let office: TestOffice
    private var transcript = ""

    init() async throws { office = try await TestOffice("Ada", "Grace", "Max") }

    @Test func `a day reads as recorded`() async throws {
        try await morning()
        try await requests()
        try await takeovers()
        try await offlineColleague()
        try await offlineUser()
        try await evening()
        if ProcessInfo.processInfo.environment["BYLINE_RECORD"] != nil {
            try transcript.write(to: file, atomically: true, encoding: .utf8)
        }
        let expected = try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
        let changes = Array(transcript.split(separator: "\n").difference(from: expected))
        #expect(changes.isEmpty)
        #expect(!transcript.contains(/orphaned|unverified|gone|cut off|out of reach/))
    }

    private func morning() async throws {
        heading("Everybody starts work.")
        try await run(office.ada, "", "claim council --title 'Council votes on the harbour'")
        try await run(office.grace, "claim budget --title 'Council passes the budget'")
        try await run(office.grace, "claim obituary", "unsaved budget")
        try await run(office.max, "claim ferry", "claim derby --reserve", "away at the stadium", "")
        try await run(office.ada, "who", "locks", "why council", "why budget", "why weather")
        try await run(
            office.ada, "check council", "check budget", "release budget", "prompt", "status")
    }

    private func requests() async throws {
        heading("Ada asks Grace for two articles.")
        let watch = office.ada.spawn("watch", "--plain")
        try await watch.prints("Online")
        try await run(office.ada, "claim budget", "ask budget 'I need five minutes'")
        try await run(office.max, "ask budget --agent linter", "unwait budget")
        try await run(office.grace, "", "answer budget --in 20m", "why budget")
        try await run(office.ada, "ask obituary")
        try await run(office.grace, "answer obituary --decline", "saved budget")
        try await run(office.ada, "", "notices")
        try await run(office.grace, "release budget")
        try await run(office.ada, "notices", "give budget Grace --note 'check the figures'")
        try await run(office.grace, "notices")
        try await watch.prints("You gave budget to Grace")
        let watched = try await watch.result(interrupting: true).output
        transcript += "Ada$ byline watch --plain  # meanwhile\n" + fixed(watched) + "\n"
    }

    private func takeovers() async throws {
        heading("Ada takes an article over, and Grace takes it back.")
        try await run(office.ada, "take obituary", "take obituary --yes --reason deadline")
        try await run(office.grace, "notices", "why obituary", "undo obituary")
        try await run(office.ada, "notices", "history obituary")
        heading("An agent works for Ada.")
        try await run(office.ada, "claim weather --agent linter", "check weather")
        try await run(office.ada, "release weather --agent linter")
    }

    private func offlineColleague() async throws {
        heading("Max's laptop loses the network.")
        try await run(office.max, "claim letters", "unsaved letters", "away back at five")
        await office.max.unplug()
        await office.advance(by: .seconds(60))
        try await run(office.ada, "who", "locks", "why ferry", "why letters", "why derby")
        try await run(office.ada, "claim letters", "claim derby", "ask ferry", "claim ferry")
    }

    private func offlineUser() async throws {
        heading("Max is still offline.")
        try await run(office.max, "", "who", "why letters", "check letters", "prompt", "status")
        try await run(office.max, "claim election", "claim budget")
        heading("Max is connected again.")
        await office.max.plugIn()
        await office.advance(by: .seconds(30))
        try await run(office.max, "notices", "why ferry", "locks")
    }

    private func evening() async throws {
        heading("The others go home.")
        try await run(office.grace, "release --all")
        try await run(office.max, "saved letters", "release letters election")
        for machine in [office.grace, office.max] { await machine.shutDown() }
        await office.advance(by: .seconds(60))
        try await run(office.ada, "", "why council", "history", "release --all", "undo")
    }

    private func heading(_ text: String) { transcript += "# \(text)\n\n" }

    private func run(_ machine: TestDaemon, _ commands: String...) async throws {
        for arguments in commands {
            let typed = "\(machine.editor)$ byline \(arguments)"
            transcript += typed.trimmingCharacters(in: .whitespaces) + "\n"
            transcript += try await output(of: arguments, on: machine) + "\n"
        }
    }

    /// Returns what a command prints on a terminal.
    private func output(of arguments: String, on machine: TestDaemon) async throws -> String {
        let terminal = try PseudoTerminal()
        try terminal.resize(lines: 40, columns: 80)
        let program = Programs.directory.appendingPathComponent("byline").path
        // In this time zone it is about noon, so that no time needs a date.
        let hour = office.now.milliseconds / 3_600_000 % 24
        let command = Command(
            ["timeout", "120", "bash", "--norc", "-c", "exec \"$0\" 2>&1 " + arguments, program],
            environment: [
                "BYLINE_HOME": machine.home.state, "HOME": office.world.directory,
                "PATH": "/usr/bin:/bin", "NO_COLOR": "1", "TZ": "UTC\(hour - 12)",
            ], output: terminal.user)
        _ = try await machine.request { _ in try await command.result() }
        return fixed(terminal.read().replacing("\r\n", with: "\n"))
    }

    /// Replaces the times of day, the tokens and the version, which differ between runs.
    private func fixed(_ text: String) -> String {
        text.replacing(/\d\d:\d\d(:\d\d)?/, with: "09:41")
            .replacing(/token is \d+/, with: "token is 12")
            .replacing(Version.current, with: "VERSION")
    }
}
