import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

/// A failed write to standard output is reported as an error, and never crashes the program.
@Suite(.long, .timeLimit(.minutes(3))) struct FailedOutputCommandTests {
    private static func full() throws -> FileHandle {
        try #require(FileHandle(forWritingAtPath: "/dev/full"))
    }

    @Test(arguments: [
        "who", "locks", "members", "status", "notices", "devices", "history", "watch", "invite",
        "claim budget", "take mayor --yes", "ask mayor", "unwait mayor",
        "check mayor --claim CLAIM", "who --json", "claim budget --json", "notices --json",
        "help", "--version",
    ])
    func `on a full disk every command exits with 74 and says why`(line: String) async throws {
        let (ada, grace) = try await TestOffice.pair()
        try await ada.lose("essay", "poem", to: grace)
        let claim = try #require(try await ada.perform(.wait, "mayor").lock).claim
        let words = line.replacing("CLAIM", with: claim).split(separator: " ").map(String.init)
        let said = try await Command(words, home: ada.home.state, output: try Self.full())
            .result()
        #expect(said.status == 74, "\(said)")
        #expect(
            said.errors.hasPrefix(
                "byline: standard output cannot be written: No space left on device; "),
            "\(said)")
        #expect(try await ada.client.notices().count == 2, "the notices are still unseen")
    }

    @Test func `if a one-time code cannot be printed, the error says how to get another`()
        async throws
    {
        let (ada, _) = try await TestOffice.pair()
        let invited = try await Command(["invite"], home: ada.home.state, output: try Self.full())
            .result()
        #expect(invited.errors.contains("create another with `byline invite`"), "\(invited)")
        let home = TestServer.freshHome()
        defer { try? FileManager.default.removeItem(atPath: home) }
        let founding = ["init", "Gazette", "--name", "Ada"]
        let founded = try await Command(founding, home: home, output: try Self.full()).result()
        #expect(founded.status == 74)
        #expect(founded.errors.contains("run `byline init` again, with --replace"))
        try FileManager.default.removeItem(atPath: home)
        // With discovery, it would ask this machine's network for other newsrooms.
        let script = #"BYLINE_DISCOVERY=off exec "$0" "$@""#
        let again = try await Command(founding, home: home, script: script).result()
        #expect(again.status == 0 && again.output.contains("recovery code"), "\(again)")
    }

    @Test func `notices written to a closed pipe or descriptor are not marked as seen`()
        async throws
    {
        let (ada, grace) = try await TestOffice.pair()
        try await ada.lose("essay", "poem", to: grace)
        let pipe = Pipe()
        try pipe.fileHandleForReading.close()
        let unread = try await Command(
            ["notices"], home: ada.home.state, output: pipe.fileHandleForWriting
        ).result()
        #expect(unread.status == 74 && unread.errors.contains("Broken pipe"), "\(unread)")
        let script = #""$0" notices >&-"#
        let closed = try await Command([], home: ada.home.state, script: script).result()
        #expect(closed.status == 74, "\(closed)")
        #expect(try await ada.client.notices().count == 2)
    }

    @Test func `watch exits when its reader does, without waiting for an event`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let script = #"{ "$0" watch; echo $? >&2; } | head -1"#
        let said = try await Command([], home: ada.home.state, script: script).result()
        #expect(said.output.contains("Held: mayor"))
        #expect(said.errors == "0\n")
    }

    @Test(arguments: ["2>&-", "2>/dev/full", ">&- 2>&-", "<&- >&- 2>&-"])
    func `a daemon that cannot print its startup error exits with 1`(
        streams: String
    ) async throws {
        let daemon = Command.executable("bylined").path
        let script = "'\(daemon)' \(streams); echo $?"
        let said = try await Command([], home: TestServer.freshHome(), script: script).result()
        #expect(said.output == "1\n", "\(said)")
    }

    @Test(arguments: ["--help", "--version", "help replay"])
    func `bylined exits with 74 if it cannot write its help or version`(line: String)
        async throws
    {
        let daemon = Command.executable("bylined").path
        let script = "'\(daemon)' \(line) >/dev/full; echo $?"
        let said = try await Command([], home: TestServer.freshHome(), script: script).result()
        #expect(said.output == "74\n", "\(said)")
        #expect(said.errors.contains("No space left on device"), "\(said)")
    }

    @Test func `output never goes to a connection that reuses a closed standard descriptor`()
        async throws
    {
        let (ada, _) = try await TestOffice.pair()
        let script = #""$0" claim budget <&- >&- 2>&-; echo $?"#
        let said = try await Command([], home: ada.home.state, script: script).result()
        #expect(said.output == "74\n", "\(said)")
        #expect(try await ada.lock(of: "budget")?.holder.isSelf == true)
    }
}
