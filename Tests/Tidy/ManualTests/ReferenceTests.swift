import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

/// The reference pages of the manual describe the real programs completely.
@Suite struct ReferenceTests {
    private func page(_ name: String) throws -> [String] {
        let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("../../../Sources/Documentation/reference/\(name).md")
        return try String(contentsOf: file, encoding: .utf8).components(separatedBy: "\n")
    }

    private func output(of program: String, _ arguments: String...) throws -> String {
        try Command.run([Command.executable(program).path] + arguments)
    }

    /// The names that `pattern` finds, under the last heading before each.
    private func groups(
        in lines: [String], heading: Regex<(Substring, Substring)>,
        pattern: Regex<(Substring, Substring)>
    ) -> [String: Set<Substring>] {
        var group = String?.none
        var found = [String: Set<Substring>]()
        for line in lines {
            if let match = line.wholeMatch(of: heading) { group = match.1.lowercased() }
            if let group, let match = line.prefixMatch(of: pattern), match.1 != "help" {
                found[group, default: []].insert(match.1)
            }
        }
        return found
    }

    @Test func `help lists the commands in the groups of the Commands page`() throws {
        let help = try output(of: "byline", "help", "--all").components(separatedBy: "\n")
        let listed = groups(
            in: help, heading: /([A-Z-]+) SUBCOMMANDS:/, pattern: /\s{2}([a-z]+)[\s,]/)
        let documented = groups(
            in: try page("Commands"), heading: /## (.*)/, pattern: /\| `byline ([a-z]+)/)
        #expect(listed.keys.sorted() == ["administration", "everyday", "hand-over", "integration"])
        for (group, commands) in listed { #expect(documented[group] == commands, "\(group)") }
        #expect(!help.contains("SUBCOMMANDS:"), "every command is in a group")
    }

    @Test(arguments: [["byline", "folder"], ["byline", "peers"], ["bylined"]])
    func `the Commands page has every subcommand`(command: [String]) throws {
        let help = try Command.run(
            [Command.executable(command[0]).path] + command.dropFirst() + ["--help"])
        let names = groups(
            in: help.components(separatedBy: "\n"), heading: /(SUBCOMMANDS):/,
            pattern: /\s{2}([a-z]+)\s/)
        let text = try page("Commands").joined(separator: "\n")
        for name in try #require(names["subcommands"]) {
            #expect(text.contains("`\(command.joined(separator: " ")) \(name)"))
        }
    }

    @Test func `every option of the daemon is documented as a setting or as an exception`() throws {
        let home = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID())")
        let json = try output(of: "bylined", "settings", "--home", home.path)
        let settings = try APICoding.decode([Setting].self, from: Data(json.utf8)).map(\.name)
        let options = try output(of: "bylined", "--help").matches(of: /\n\s{2}--([a-z-]+)/)
            .map { String($0.1) }.filter { $0 != "version" }
        #expect(options.sorted() == (settings + ["home", "record"]).sorted())

        let rows = try page("Settings").filter { $0.hasPrefix("| `") }
        for name in ["home", "record"] { #expect(rows.contains { $0.hasPrefix("| `--\(name)") }) }
    }

    /// Runs `scripts/reference` on the programs of this build.
    private func generate(_ arguments: String...) async throws -> (isSuccess: Bool, errors: String)
    {
        let script = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("../../../scripts/reference").path
        let programs = Command.executable().deletingLastPathComponent().path
        let outcome = try await Command([script, "--bin", programs] + arguments).result()
        return (outcome.status == 0, outcome.errors)
    }

    @Test func `the generated pages match the help and the API description`() async throws {
        let check = try await generate("--check")
        #expect(check.isSuccess, "\(check.errors)")
    }

    @Test func `the check names a stale page, and leaves it unchanged`() async throws {
        let pages = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID())")
        try FileManager.default.createDirectory(at: pages, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: pages) }
        let written = try await generate("--pages", pages.path)
        try #require(written.isSuccess, "\(written.errors)")
        let routes = pages.appendingPathComponent("Routes.md")
        try "# Routes\n".write(to: routes, atomically: true, encoding: .utf8)

        let check = try await generate("--pages", pages.path, "--check")
        #expect(!check.isSuccess)
        #expect(check.errors.contains("Routes.md is out of date"))
        #expect(!check.errors.contains("Commands.md is out of date"))
        #expect(try String(contentsOf: routes, encoding: .utf8) == "# Routes\n")
    }
}
