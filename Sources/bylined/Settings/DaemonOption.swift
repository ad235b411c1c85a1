internal import ArgumentParser
internal import BylineClient
internal import Foundation

/// An option of the daemon that a variable or the file of settings may give as well.
struct DaemonOption: Decodable {
    private struct Tool: Decodable {
        let command: Command
    }

    private struct Command: Decodable {
        let arguments: [DaemonOption]
    }

    private struct Name: Decodable {
        let name: String
    }

    private enum Kind: String, Decodable { case positional, option, flag }

    private let kind: Kind
    private let preferredName: Name?
    private let defaultValue: String?
    private let abstract: String?
    /// Whether there may be several.
    let isRepeating: Bool

    /// Those that are no settings: which home is meant, and what is for one run.
    private static let excluded = ["home", "record", "help", "version"]

    /// All of them, as the parser knows them.
    static func all() throws -> [DaemonOption] {
        try APICoding.decode(Tool.self, from: Data(Bylined._dumpHelp().utf8))
            .command.arguments.filter { !excluded.contains($0.name) }
    }

    var name: String { preferredName?.name ?? "" }

    /// Such as `BYLINE_LOG_LEVEL`.
    var variable: String { "BYLINE_" + name.uppercased().replacing("-", with: "_") }

    /// What holds where nobody says anything: a value, or the words of the option's help.
    var usualValue: String {
        if let defaultValue { return defaultValue }
        guard kind == .option else { return "false" }
        let words = abstract?.split(separator: "Default: ").dropFirst().last ?? "none"
        return String(words.prefix { $0 != "." })
    }

    /// The words of a command line that say the same.
    func arguments(_ values: [String]) throws(Obstacle) -> [String] {
        if kind == .option {
            guard isRepeating || values.count == 1 else {
                throw Obstacle("\(name) has one value, and not \(values.count)")
            }
            return values.map { "--\(name)=\($0)" }
        }
        guard let value = values.first, values.count == 1, ["true", "false"].contains(value) else {
            throw Obstacle("\(name) is true or false")
        }
        return value == "true" ? ["--\(name)"] : []
    }

    /// The option's values in a valid command line; nil if it is not there.
    func values(in words: [String]) -> [String]? {
        let flag = "--\(name)"
        guard kind == .option else { return words.contains(flag) ? ["true"] : nil }
        let values = words.indices.compactMap { index -> String? in
            if words[index] == flag { return words.dropFirst(index + 1).first }
            guard words[index].hasPrefix(flag + "=") else { return nil }
            return String(words[index].dropFirst(flag.count + 1))
        }
        return values.isEmpty ? nil : isRepeating ? values : values.suffix(1)
    }
}
