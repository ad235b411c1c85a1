import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

/// Tests `byline edit` against real daemons.
@Suite(.long, .timeLimit(.minutes(3))) struct EditCommandTests {
    @Test
    func `the command's exit status and streams pass through, and its environment has the lock`()
        async throws
    {
        let (ada, _) = try await TestOffice.pair()
        let script = "echo $BYLINE_ARTICLE $BYLINE_TOKEN $BYLINE_CLAIM $BYLINE_HOLDER; exit 7"
        let result = try await ada.command("edit", "budget", "--", "sh", "-c", script)
        #expect(result.status == 7)
        let lock = try #require(ada.events(.claimed).last?.lock)
        #expect(result.output == "budget \(lock.token) \(lock.claim) Ada\n")
        #expect(result.errors.isEmpty)
        let killed = try await ada.command("edit", "budget", "--", "sh", "-c", "kill -KILL $$")
        #expect(killed.status == 128 + SIGKILL)
    }

    @Test func `a command that leaves a process behind gets a warning`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let script = "setsid tail -f --pid=$PPID /dev/null >/dev/null 2>&1 &"
        let result = try await ada.command("edit", "budget", "--", "sh", "-c", script)
        #expect(result.status == 0)
        #expect(result.errors.contains("sh returned at once"), "\(result)")
        #expect(try await ada.command("edit", "budget", "--", "true").errors.isEmpty)
    }

    @Test(arguments: [("code", "--wait"), ("gvim", "--nofork"), ("kate", "--block")])
    func `the warning names a known editor's wait flag`(name: String, flag: String) async throws {
        let (ada, _) = try await TestOffice.pair()
        let editor = "\(ada.home.state)/\(name)"
        try FileManager.default.createSymbolicLink(
            atPath: editor, withDestinationPath: "/bin/true")
        let result = try await ada.command("edit", "budget", "--", editor, "a.md")
        #expect(result.errors.contains("add \(flag), as in"), "\(result)")
        #expect(try await ada.command("edit", "budget", "--", editor, flag).errors.isEmpty)
    }

    @Test func `the command does not run if someone else holds the article`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let refused = try await ada.command("edit", "mayor", "-n", "--", "echo", "ran")
        #expect(refused.status == 3)
        #expect(refused.errors.contains("Grace"))
        #expect(refused.output.isEmpty)
        let brief = ada.spawn("edit", "mayor", "-w", "0.5s", "--", "echo", "ran")
        try await brief.prints("the time to wait is over", advancing: .seconds(1))
        let late = try await brief.result()
        #expect(late.status == 3 && late.output.isEmpty)
        let patient = ada.spawn("edit", "mayor", "-w", "30", "-E", "0", "--", "echo", "ran")
        try await patient.prints("in line")
        await ada.world.advance(by: .seconds(31))
        let chosen = try await patient.result()
        #expect(chosen.status == 0)
        #expect(chosen.output.isEmpty && chosen.errors.contains("number 1 in line"))
    }

    @Test func `a missing command exits with 127, and a non-executable one with 126`()
        async throws
    {
        let (ada, _) = try await TestOffice.pair()
        let missing = try await ada.command("edit", "budget", "--", "no-such-command")
        #expect(missing.status == 127)
        #expect(missing.errors.contains("no-such-command"))
        let directory = try await ada.command("edit", "budget", "--", ada.home.state)
        #expect(directory.status == 126)
    }

    @Test func `only a command that starts ends a lock that was taken over`() async throws {
        let (ada, _) = try await TestOffice.pair()
        try await ada.hold("mayor", by: .take)
        try await ada.byline("edit mayor -- no-such-command", exits: 127)
        #expect(try await ada.lock(of: "mayor")?.untilOpened == true)
        try await ada.byline("edit mayor -- true")
        #expect(try await ada.lock(of: "mayor") == nil)
    }

    @Test(arguments: [SIGTERM, SIGHUP, SIGINT, SIGQUIT])
    func `signals are forwarded to the command`(signal: Int32) async throws {
        let (ada, _) = try await TestOffice.pair()
        let script = """
            trap 'echo heard; exit 9' \(signal)
            kill -\(signal) $PPID
            while :; do sleep 0.05; done
            """
        let result = try await ada.command("edit", "budget", "--", "sh", "-c", script)
        #expect(result.status == 9)
        #expect(result.output == "heard\n")
    }

    @Test func `the command starts with the default signal dispositions`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let result = try await ada.command(
            "edit", "budget", "--", "sh", "-c", "grep SigIgn /proc/self/status")
        let mask = result.output.split(whereSeparator: \.isWhitespace).last
            .flatMap { UInt64($0, radix: 16) }
        // Ignores signals 32 and up, which include the thread library's own.
        #expect(mask.map { $0 & 0x7fff_ffff } == 0, "\(result.output)")
    }

    @Test(arguments: [
        ["budget"], ["budget", "--"], ["budget", "-n", "-w", "5s", "--", "true"],
        ["budget", "-w", "soon", "--", "true"], ["budget", "-E", "256", "--", "true"],
        ["budget", "--on-loss", "panic", "--", "true"], ["a\nb", "--", "true"],
    ])
    func `a usage error exits with 64 before any request`(arguments: [String]) async throws {
        let result = try await Command.run(["edit"] + arguments, home: "/nowhere")
        #expect(result.status == 64)
        #expect(!result.errors.isEmpty)
    }

    @Test func `without a daemon nothing runs`() async throws {
        let result = try await Command.run(
            ["edit", "budget", "--", "echo", "ran"], home: TestServer.freshHome())
        #expect(result.status == 5)
        #expect(result.output.isEmpty && result.errors.contains("no daemon answers"))
    }
}
