import APITestSupport
import Foundation
import TestSupport
import Testing

/// Tests the manual pages that `scripts/man` generates from the real programs.
@Suite struct ManPageTests {
    private let directory = FileManager.default.temporaryDirectory
        .appendingPathComponent("byline-man-\(UUID())")

    /// The package's directory.
    private static let root = URL(fileURLWithPath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()

    private struct Tool: Decodable {
        struct Command: Decodable {
            var commandName: String
            let abstract: String
            /// Whether the command appears in the help.
            let shouldDisplay: Bool
            let arguments: [Argument]?
            let subcommands: [Command]?

            /// The command and its subcommands, with their full names.
            var family: [Command] {
                [self]
                    + (subcommands ?? []).map { inner in
                        var inner = inner
                        inner.commandName = "\(commandName) \(inner.commandName)"
                        return inner
                    }
            }
        }

        struct Argument: Decodable {
            struct Name: Decodable {
                let kind: String
                let name: String
            }

            let names: [Name]?
            let shouldDisplay: Bool
            let valueName: String?
        }

        let command: Command
    }

    /// Runs a program, and returns its standard output and standard error.
    private func run(
        _ program: String, _ arguments: [String]
    ) async throws -> (said: Data, errors: Data) {
        let environment = ProcessInfo.processInfo.environment
            .merging(["LC_ALL": "C.UTF-8"]) { $1 }
        let outcome = try await Command([program] + arguments, environment: environment).result()
        #expect(outcome.status == 0, "\(program): \(outcome.errors)")
        return (Data(outcome.output.utf8), Data(outcome.errors.utf8))
    }

    private func page(_ program: String, _ section: Int) throws -> [String] {
        try String(
            contentsOf: directory.appendingPathComponent("man\(section)/\(program).\(section)"),
            encoding: .utf8
        ).components(separatedBy: "\n")
    }

    /// Returns the labels of an option or argument in a page.
    private func labels(_ argument: Tool.Argument) -> [String] {
        guard let names = argument.names else { return ["\\fI\(argument.valueName ?? "")\\fP"] }
        return names.map { name in
            let dashes = name.kind == "long" ? "\\-\\-" : "\\-"
            return "\\fB\(dashes)\(name.name.replacingOccurrences(of: "-", with: "\\-"))\\fP"
        }
    }

    @Test
    func `the pages list exactly the commands, have every option, and render without warnings`()
        async throws
    {
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: directory) }
        let built = Command.executable().deletingLastPathComponent().path
        _ = try await run(
            Self.root.appendingPathComponent("scripts/man").path,
            ["--bin", built, directory.path])
        for (program, section) in [("byline", 1), ("bylined", 8)] {
            let lines = try page(program, section)
            let tool = try JSONDecoder().decode(
                Tool.self, from: await run("\(built)/\(program)", ["--experimental-dump-help"]).said
            )
            let commands = (tool.command.subcommands ?? []).filter {
                $0.commandName != "help" && $0.shouldDisplay
            }.flatMap(\.family)
            #expect(!commands.isEmpty)
            #expect(
                lines.filter { $0.hasPrefix(".SS ") }
                    == commands.map { ".SS \"\(program) \($0.commandName)\"" })
            for command in commands {
                let start = try #require(
                    lines.firstIndex(of: ".SS \"\(program) \(command.commandName)\""))
                let rest = lines[(start + 1)...]
                let end = rest.firstIndex { $0.hasPrefix(".S") } ?? lines.endIndex
                for argument in command.arguments ?? [] where argument.shouldDisplay {
                    for label in labels(argument) where !Self.isCommon(label) {
                        #expect(rest[..<end].contains { $0.contains(label) }, "\(label)")
                    }
                }
            }
            for argument in tool.command.arguments ?? [] {
                for label in labels(argument) {
                    #expect(lines.contains { $0.contains(label) }, "\(label) of \(program)")
                }
            }
            // In Ubuntu's container images, `man` only prints a notice.
            let file = "\(directory.path)/man\(section)/\(program).\(section)"
            let read = try await run("groff", ["-man", "-Kutf8", "-Tutf8", "-wmac", file])
            #expect(read.errors.isEmpty, "\(String(decoding: read.errors, as: UTF8.self))")
            #expect(read.said.count > 3_000)
        }
        try expectExitStatuses()
    }

    /// Whether the option is documented once for all commands.
    private static func isCommon(_ label: String) -> Bool {
        ["help", "version"].contains { label.contains("-\($0)\\") } || label == "\\fB\\-h\\fP"
    }

    /// Expects that the page's EXIT STATUS section lists exactly the statuses in the source.
    private func expectExitStatuses() throws {
        let source = try String(
            contentsOf: Self.root.appendingPathComponent(
                "Sources/Client/byline/Daemon/Failure.swift"),
            encoding: .utf8)
        let codes = source.components(separatedBy: "\n")
            .filter { $0.hasPrefix("    case ") && $0.contains(" = ") }
            .compactMap { $0.components(separatedBy: " = ").last }
        #expect(codes.count >= 6)
        let lines = try page("byline", 1)
        let start = try #require(lines.firstIndex(of: ".SH EXIT STATUS"))
        let section = lines[(start + 1)...].prefix { !$0.hasPrefix(".SH") }
        let said = section.filter { $0.hasPrefix("\\fB") }.map { $0.dropFirst(3).dropLast(3) }
        #expect(said.map(String.init).sorted() == (codes + ["0"]).sorted())
    }
}
