import Foundation
import LocalAPI
import TestSupport
import Testing

/// Tests the messages for usage errors.
@Suite(.timeLimit(.minutes(1))) struct UsageTests {
    @Test(
        arguments: [
            ("rm x", "rm", "release"), ("help nonsense", "nonsense", nil),
            ("relase budget", "relase", "release"), ("help clam", "clam", "claim"),
            ("unlock budget", "unlock", "release"), ("hist", "hist", "history"),
            ("lock", "lock", "claim"), ("xyzzy --json", "xyzzy", nil),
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

    @Test(
        arguments: [
            ("1.5h", 5_400), ("90m", 5_400), ("1h30m", 5_400), ("5400s", 5_400), ("1w", 604_800),
            (".5h", 1_800), ("0.5d", 43_200),
        ] as [(String, Int)])
    func `every command parses durations the same way`(length: String, seconds: Int) async throws {
        try await TestServer.run { server async throws in
            let invited = try await Command.run(["invite", "--expires", length], home: server.home)
            #expect(invited.output.contains("code-\(seconds)\n"), "\(invited)")
            for words in [
                ["claim", "budget", "--wait", length], ["history", "--since", length],
                ["take", "budget", "--wait", length],
            ] {
                let said = try await Command.run(words, home: server.home)
                #expect(said.status == 0, "\(words): \(said)")
            }
        }
    }

    @Test(arguments: ["soon", "h", "1.2.3h", "-1h", "1e3s", "1h30", "", "0x10s", "1 h", "inf"])
    func `an invalid duration exits with 64`(length: String) async throws {
        for words in [["claim", "a", "--wait=\(length)"], ["invite", "--expires=\(length)"]] {
            let said = try await Command.run(words, home: "/nowhere")
            #expect(said.status == 64, "\(words): \(said)")
        }
    }
}
