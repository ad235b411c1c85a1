import BylineClient
import Foundation
import LocalAPI
import TestSupport
import Testing

/// Tests `byline edit` against a real server with a fake newsroom.
@Suite struct EditCommandTests {
    private func edit(_ arguments: String..., home: String) async throws -> Command.Outcome {
        try await Command.run(["edit"] + arguments, home: home)
    }

    @Test
    func `the command's exit status and streams pass through, and its environment has the lock`()
        async throws
    {
        try await TestServer.run { server async throws in
            let script = "echo $BYLINE_ARTICLE $BYLINE_TOKEN $BYLINE_CLAIM $BYLINE_HOLDER; exit 7"
            let result = try await edit("budget", "--", "sh", "-c", script, home: server.home)
            #expect(result.status == 7)
            #expect(result.output == "budget 4711 4711-aa Ada\n")
            #expect(result.errors.isEmpty)
            let killed = try await edit(
                "budget", "--", "sh", "-c", "kill -KILL $$", home: server.home)
            #expect(killed.status == 128 + SIGKILL)
        }
    }

    @Test func `a command that leaves a process behind gets a warning`() async throws {
        try await TestServer.run { server async throws in
            let script = "setsid tail -f --pid=$PPID /dev/null >/dev/null 2>&1 &"
            let result = try await edit("budget", "--", "sh", "-c", script, home: server.home)
            #expect(result.status == 0)
            #expect(result.errors.contains("sh returned at once"), "\(result)")
            #expect(try await edit("budget", "--", "true", home: server.home).errors.isEmpty)
        }
    }

    @Test(arguments: [("code", "--wait"), ("gvim", "--nofork"), ("kate", "--block")])
    func `the warning names a known editor's wait flag`(name: String, flag: String) async throws {
        try await TestServer.run { server async throws in
            let editor = "\(server.home)/\(name)"
            try FileManager.default.createSymbolicLink(
                atPath: editor, withDestinationPath: "/bin/true")
            let result = try await edit("budget", "--", editor, "a.md", home: server.home)
            #expect(result.errors.contains("add \(flag), as in"), "\(result)")
            #expect(try await edit("budget", "--", editor, flag, home: server.home).errors.isEmpty)
        }
    }

    @Test func `the command does not run if someone else holds the article`() async throws {
        try await TestServer.run { server async throws in
            let refused = try await edit("mayor", "-n", "--", "echo", "ran", home: server.home)
            #expect(refused.status == 3)
            #expect(refused.errors.contains("Grace"))
            #expect(refused.output.isEmpty)
            let late = try await edit(
                "mayor", "-w", "0.5s", "--", "echo", "ran", home: server.home)
            #expect(late.status == 3 && late.output.isEmpty)
            let chosen = try await edit(
                "mayor", "-w", "1", "-E", "0", "--", "echo", "ran", home: server.home)
            #expect(chosen.status == 0)
            #expect(chosen.output.isEmpty && chosen.errors.contains("number 1 in line"))
        }
    }

    @Test func `a missing command exits with 127, and a non-executable one with 126`()
        async throws
    {
        try await TestServer.run { server async throws in
            let missing = try await edit("budget", "--", "no-such-command", home: server.home)
            #expect(missing.status == 127)
            #expect(missing.errors.contains("no-such-command"))
            let directory = try await edit("budget", "--", server.home, home: server.home)
            #expect(directory.status == 126)
        }
    }

    @Test(arguments: [SIGTERM, SIGHUP, SIGINT, SIGQUIT])
    func `signals are forwarded to the command`(signal: Int32) async throws {
        try await TestServer.run { server async throws in
            let script = """
                trap 'echo heard; exit 9' \(signal)
                kill -\(signal) $PPID
                while :; do sleep 0.05; done
                """
            let result = try await edit("budget", "--", "sh", "-c", script, home: server.home)
            #expect(result.status == 9)
            #expect(result.output == "heard\n")
        }
    }

    @Test func `the command starts with the default signal dispositions`() async throws {
        try await TestServer.run { server async throws in
            let result = try await edit(
                "budget", "--", "sh", "-c", "grep SigIgn /proc/self/status", home: server.home)
            let mask = result.output.split(whereSeparator: \.isWhitespace).last
                .flatMap { UInt64($0, radix: 16) }
            // Ignores signals 32 and up, which include the thread library's own.
            #expect(mask.map { $0 & 0x7fff_ffff } == 0, "\(result.output)")
        }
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
        let result = try await edit(
            "budget", "--", "echo", "ran", home: TestServer.freshHome())
        #expect(result.status == 5)
        #expect(result.output.isEmpty && result.errors.contains("no daemon answers"))
    }
}
