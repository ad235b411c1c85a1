import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

/// Tests the messages for usage errors.
@Suite(.long, .timeLimit(.minutes(3))) struct UsageCommandTests {
    @Test(
        arguments: [
            ("rm x", "rm", "release"), ("help nonsense", "nonsense", nil),
            ("relase budget", "relase", "release"), ("help clam", "clam", "claim"),
            ("unlock budget", "unlock", "release"), ("hist", "hist", "history"),
            ("lock", "lock", "claim"), ("xyzzy --all", "xyzzy", nil),
            ("version", "version", "--version"), ("presence", "presence", "who"),
        ] as [(String, String, String?)])
    func `an unknown command is rejected, with a suggestion if one is close`(
        line: String, word: String, meant: String?
    ) async throws {
        let said = try await Command.run(
            line.split(separator: " ").map(String.init), home: "/nowhere")
        #expect(said.status == 64 && said.output.isEmpty, "\(said)")
        #expect(said.errors.hasPrefix("byline: there is no command \"\(word)\"; "), "\(said)")
        #expect(said.errors.contains("did you mean") == (meant != nil), "\(said)")
        if let meant { #expect(said.errors.contains("`byline \(meant)`"), "\(said)") }
    }

    @Test func `general help and help for a command exit with 0`() async throws {
        for words in [["help"], ["help", "claim"], ["claim", "--help"], ["--help"]] {
            let said = try await Command.run(words, home: "/nowhere")
            #expect(said.status == 0 && said.errors.isEmpty, "\(words): \(said)")
            #expect(said.output.contains("USAGE: byline"), "\(words): \(said)")
        }
    }

    @Test func `the first help fits one screen, and names every command`() async throws {
        let short = try await Command.run(["--help"], home: "/nowhere").output
        let lines = short.split(separator: "\n", omittingEmptySubsequences: false)
        #expect(lines.count <= 45 && lines.allSatisfy { $0.count <= 80 }, "\(short)")
        let full = try await Command.run(["help", "--all"], home: "/nowhere").output
        let listed = try #require(full.split(separator: "SUBCOMMANDS:", maxSplits: 1).last)
        let names = listed.matches(of: /\n\s{2}([a-z]+)\s{3}/).map(\.1)
        let words = Set(short.split { !$0.isLetter })
        #expect(names.count > 50 && names.filter { !words.contains($0) } == [])
        #expect(full.contains("EXIT STATUS"))
    }

    @Test(
        arguments: [
            ("1.5h", 5_400), ("90m", 5_400), ("1h30m", 5_400), ("5400s", 5_400), ("1w", 604_800),
            (".5h", 1_800), ("0.5d", 43_200),
        ] as [(String, Int)])
    func `every command parses durations the same way`(length: String, seconds: Int) async throws {
        let (ada, _) = try await TestOffice.pair()
        let expiry = Timestamp(milliseconds: ada.world.time.wall + Int64(seconds) * 1_000)
        let invited = try await ada.command("invite", "--expires", length)
        #expect(try await ada.client.invites().map(\.expires) == [expiry], "\(invited)")
        for words in [
            ["claim", "budget", "--wait", length], ["history", "--since", length],
            ["take", "budget", "--wait", length],
        ] {
            let said = try await ada.command(words)
            #expect(said.status == 0, "\(words): \(said)")
        }
    }

    @Test(arguments: ["soon", "h", "1.2.3h", "-1h", "1e3s", "1h30", "", "0x10s", "1 hx", "inf"])
    func `an invalid duration exits with 64`(length: String) async throws {
        for words in [["claim", "a", "--wait=\(length)"], ["invite", "--expires=\(length)"]] {
            let said = try await Command.run(words, home: "/nowhere")
            #expect(said.status == 64, "\(words): \(said)")
        }
    }

    @Test func `without a daemon, commands exit with 5 and say how to start one`()
        async throws
    {
        let home = TestServer.freshHome()
        for arguments in [
            ["who"], ["locks"], ["members"], ["status"], ["watch"], ["invite"], ["claim", "a"],
            ["release", "a"], ["take", "a", "--yes"],
        ] {
            let result = try await Command.run(arguments, home: home)
            #expect(result.status == 5)
            #expect(result.output.isEmpty)
            #expect(result.errors.hasPrefix("byline: join a newsroom with `byline join"))
            #expect(result.errors.contains("no daemon answers at \(home)/byline.sock"))
            #expect(result.errors.contains("bylined --home \(home)"))
        }
    }

    @Test(arguments: ["", "a\nb", "a\u{7F}", String(repeating: "a", count: 257)])
    func `a bad article id exits with 64`(article: String) async throws {
        for command in ["claim", "release", "take"] {
            let result = try await Command.run([command, article], home: "/nowhere")
            #expect(result.status == 64)
            #expect(result.errors.contains("article id"))
        }
    }

    @Test(arguments: [String(repeating: "a", count: 256), "straße/50% & more?"])
    func `a long or unusual article id is accepted`(article: String) async throws {
        let (ada, _) = try await TestOffice.pair()
        let claim = try await ada.command("claim", article, "--json")
        #expect(try claim.decoded(LockAnswer.self).lock?.article == article)
    }

    @Test(arguments: ["--no-such-flag", "claim", "join"])
    func `an unknown option or a missing argument exits with 64`(word: String) async throws {
        let result = try await Command.run([word], home: "/nowhere")
        #expect(result.status == 64 && !result.errors.isEmpty)
    }

    @Test func `bytes that are not UTF-8 exit with 64 and name the argument`() async throws {
        let script = #"exec "$0" claim "$(printf 'a\377b')""#
        let result = try await Command([], home: "/nowhere", script: script).result()
        #expect(result.status == 64)
        #expect(result.errors.contains("argument 2, \"a\u{FFFD}b\", is not UTF-8"))
    }

    @Test func `a home that is too long exits with 64`() async throws {
        let home = "/tmp/" + String(repeating: "a", count: 100)
        let result = try await Command.run(["who"], home: home)
        #expect(result.status == 64)
        #expect(result.errors.contains("107"))
    }

    @Test(arguments: ["check", "claim", "guard"])
    func `an article with a dash and an h does not pass for a call for help`(command: String)
        async throws
    {
        let said = try await Command.run([command, "-photo.md"], home: "/nowhere")
        #expect(said.status == 64 && said.errors.contains("after `--`"), "\(said)")
        #expect(try await Command.run([command, "-h"], home: "/nowhere").status == 0)
    }

    @Test(
        .enabled(if: geteuid() == 0, "needs root"), arguments: [["join", "-"], ["init", "Times"]])
    func `sudo does not make root a member`(words: [String]) async throws {
        let home = TestServer.freshHome()
        let said = try await Command(
            [Command.executable().path] + words, environment: ["HOME": home, "SUDO_UID": "1000"]
        ).result()
        #expect(said.status == 64 && said.errors.contains("without sudo"), "\(said)")
        #expect(access(home + "/.local", F_OK) != 0)
    }
}
