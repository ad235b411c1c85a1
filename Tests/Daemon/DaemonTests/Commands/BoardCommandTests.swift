import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

/// `byline board`, with and without a desktop.
@Suite(.long, .timeLimit(.minutes(3))) struct BoardCommandTests {
    /// Runs `byline board` in a shell, after the shell commands in `settings`.
    private static func run(
        _ settings: String, home: String
    ) async throws -> Command.Outcome {
        try await Command(["board"], home: home, script: settings + #"; exec "$0" "$@""#).result()
    }

    /// Returns a directory with an `xdg-open` script that runs `body`.
    private static func opener(_ body: String) throws -> String {
        let directory = TestServer.freshHome()
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true)
        let path = directory + "/xdg-open"
        try Data("#!/bin/sh\n\(body)\n".utf8).write(to: URL(fileURLWithPath: path))
        try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: path)
        return directory
    }

    @Test func `--print prints only the link, and --json adds its expiry`() async throws {
        let ada = try await TestDaemon.withBoard()
        let browser = try Browser(of: ada.board)
        let printed = try await ada.command("board", "--print")
        #expect(printed.status == 0 && printed.errors.isEmpty)
        let url = try #require(printed.output.split(separator: "\n").first.map(String.init))
        #expect(printed.output == url + "\n")
        #expect(try await browser.redeem(try Browser.code(of: url)).status == 200)
        let json = try await ada.command("board", "--json")
        let link = try json.decoded(BoardLink.self)
        #expect(link.expires > Timestamp(Date()))
        #expect(try await browser.redeem(try Browser.code(of: link.url)).status == 200)
    }

    @Test(.timed, arguments: ["DISPLAY=:7", "WAYLAND_DISPLAY=wayland-0"])
    func `on a desktop, the link opens in the browser`(desktop: String) async throws {
        let ada = try await TestDaemon.withBoard()
        let browser = try Browser(of: ada.board)
        let tools = try Self.opener(#"printf %s "$1" > "${0%/*}/opened""#)
        defer { try? FileManager.default.removeItem(atPath: tools) }
        let result = try await Self.run(
            "export \(desktop) PATH=\(tools):/usr/bin:/bin", home: ada.home.state)
        #expect(result.status == 0 && result.errors.isEmpty, "\(result)")
        let opened = try String(contentsOfFile: tools + "/opened", encoding: .utf8)
        let code = try Browser.code(of: opened)
        #expect(!result.output.contains(code))
        #expect(try await browser.redeem(code).status == 200)
    }

    @Test(.timed)
    func `if no browser can be opened, the link is printed with the reason`() async throws {
        let failing = try Self.opener("exit 3")
        defer { try? FileManager.default.removeItem(atPath: failing) }
        let ada = try await TestDaemon.withBoard()
        let browser = try Browser(of: ada.board)
        for (settings, reason) in [
            ("export PATH=/usr/bin:/bin", "no desktop was found"),
            ("export DISPLAY= PATH=/usr/bin:/bin", "no desktop was found"),
            ("export DISPLAY=:7 PATH=/nowhere", "xdg-open is not installed"),
            ("export DISPLAY=:7 PATH=\(failing)", "could not open"),
        ] {
            let result = try await Self.run(settings, home: ada.home.state)
            #expect(result.status == 0)
            #expect(result.errors.contains(reason), "\(settings): \(result)")
            let url = result.output.trimmingCharacters(in: .newlines)
            #expect(try await browser.redeem(try Browser.code(of: url)).status == 200)
        }
    }

    @Test func `if the board is disabled, the command says so`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let result = try await ada.command("board", "--print")
        #expect(result.status == 1 && result.output.isEmpty)
        #expect(result.errors.contains("--no-board"))
    }
}
