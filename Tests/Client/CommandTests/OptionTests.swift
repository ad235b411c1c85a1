import ArgumentParser
import Foundation
import Testing

@testable import byline

/// No value is lost, wherever and however its option is written.
@Suite struct OptionTests {
    /// The parser's own description of a command.
    private struct Described: Decodable {
        struct Argument: Decodable {
            struct Name: Decodable { let kind, name: String }

            let kind: String
            let isOptional: Bool
            let names: [Name]?
            let valueName: String?
            let allValues: [String]?

            var longName: String? { names?.first { $0.kind == "long" }.map { "--" + $0.name } }
            var sample: String { allValues?.last ?? (valueName == "duration" ? "47s" : "47") }
        }

        let commandName: String
        let arguments: [Argument]?
        let subcommands: [Described]?

        func leaves(below path: [String]) -> [(path: [String], arguments: [Argument])] {
            (subcommands ?? []).filter { $0.commandName != "help" }.flatMap { command in
                let path = path + [command.commandName]
                return [(path, command.arguments ?? [])] + command.leaves(below: path)
            }
        }
    }

    private func commands() throws -> [(path: [String], arguments: [Described.Argument])] {
        struct Tool: Decodable { let command: Described }
        return try JSONDecoder().decode(Tool.self, from: Data(Byline._dumpHelp().utf8))
            .command.leaves(below: [])
    }

    /// Returns the parsed command with all its values, or else the error.
    private func parsed(_ words: [String]) throws -> String {
        let readings = try TypedArguments(words).readings()
        let results = readings.map { reading in Result { try Byline.parseAsRoot(reading) } }
        let command = results.lazy.compactMap { try? $0.get() }.first
        if let command { return String(describing: command) }
        guard case .failure(let error) = results[0] else { return "" }
        return Byline.message(for: error)
    }

    @Test func `every value arrives in both spellings, before and after the other arguments`()
        throws
    {
        var checked = 0
        for (path, arguments) in try commands() {
            let operands = arguments.filter { $0.kind == "positional" && !$0.isOptional }.map(
                \.sample)
            let flags = arguments.contains { $0.longName == "--json" } ? ["--json"] : []
            let others = operands + flags
            for option in arguments where option.kind == "option" {
                guard let name = option.longName else { continue }
                let apart = [name, option.sample]
                let joined = [name + "=" + option.sample]
                let expected = try parsed(path + others + apart)
                let between: [String] = operands + joined + flags
                let forms: [[String]] = [apart + others, joined + others, others + joined, between]
                for form in forms {
                    #expect(try parsed(path + form) == expected, "\(path + form)")
                }
                if expected.contains("47") { checked += 1 }
            }
        }
        #expect(checked > 80)
    }

    @Test func `every option that takes a duration takes it in several words`() throws {
        for (path, arguments) in try commands() {
            let operands = arguments.filter { $0.kind == "positional" && !$0.isOptional }.map(
                \.sample)
            for option in arguments where option.valueName?.hasPrefix("duration") == true {
                let name = try #require(option.longName)
                let expected = try parsed(path + operands + [name, "1 h 30 min"])
                #expect(
                    try parsed(path + [name, "1", "h", "30", "min"] + operands) == expected,
                    "\(name)")
            }
        }
    }

    @Test(arguments: [
        ("1min", 60), ("90 s", 90), ("1h30m", 5_400), ("2 hours", 7_200), ("1 day 2 hrs", 93_600),
        ("7", 7),
    ])
    func `a duration may have a word as its unit`(text: String, seconds: Int) {
        #expect(DurationArgument(argument: text)?.duration == .seconds(seconds))
    }

    @Test(arguments: [
        ("--json who", "who --json"),
        ("--home D --json folder list", "folder list --home D --json"),
        ("--home=D edit a -- vi --json", "edit a --home=D -- vi --json"),
        ("claim --wait 5 m", "claim m --wait 5s"),
    ])
    func `two spellings mean the same command`(typed: String, usual: String) throws {
        let words = [typed, usual].map { $0.split(separator: " ").map(String.init) }
        #expect(
            try parsed(words[0]).replacing("lacksUnit: true", with: "lacksUnit: false")
                == parsed(words[1]))
        #expect(try parsed(words[1]).contains("Command("))
    }

    @Test func `words that are read as one duration are reported`() throws {
        for (limit, joined) in [
            (["5", "minutes"], ["5 minutes"]), (["5 minutes"], []), (["5m"], []),
        ] {
            let typed = TypedArguments(["claim", "--wait"] + limit + ["agenda"])
            #expect(typed.joinedDurations(in: try typed.readings()[0]) == joined)
        }
    }

    @Test func `a duration can be given in years, up to ten`() {
        #expect(DurationArgument.duration("1y") == .seconds(365 * 86_400))
        #expect(DurationArgument.duration("10y") != nil && DurationArgument.duration("11y") == nil)
    }

    @Test func `a locale uses UTF-8 unless it says otherwise`() {
        let unicode = ["en_IN", "sr_RS@latin", "C.UTF-8", "de_DE.utf8", "ca_ES.UTF-8@valencia"]
        let others = ["C", "POSIX", "de_DE.ISO-8859-1", "ja_JP.eucJP"]
        #expect((unicode + others).filter(Terminal.usesUTF8) == unicode)
    }

    @Test func `folder id skips the parser only for plain paths`() {
        func paths(_ line: String) -> [String]? {
            FolderIDCommand(plain: line.split(separator: " ").map(String.init)[...])?.paths
        }
        #expect(paths("folder id a b") == ["a", "b"] && paths("folder id -- -a") == ["-a"])
        #expect(paths("folder id a --help") == nil && paths("folder add a b") == nil)
    }

    @Test func `an article that is named twice counts once`() {
        #expect(UsageHints.remark(aboutClaiming: ["d", "d"]) == nil)
        #expect(UsageHints.remark(aboutClaiming: ["a", "b", "a"])?.contains("2 separate") == true)
    }
}
