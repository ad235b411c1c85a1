internal import ArgumentParser
internal import BylineClient
internal import Foundation

/// A daemon option that can also be set by an environment variable or in the settings file.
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
    /// Whether the option can be repeated.
    let isRepeating: Bool

    /// The options that are not settings, because they select the home or apply to a single run.
    private static let excluded = ["home", "record", "help", "version"]

    /// Returns all options, read from the argument parser.
    static func all() throws -> [DaemonOption] {
        try APICoding.decode(Tool.self, from: Data(Bylined._dumpHelp().utf8))
            .command.arguments.filter { !excluded.contains($0.name) }
    }

    var name: String { preferredName?.name ?? "" }

    /// The environment variable, such as `BYLINE_LOG_LEVEL`.
    var variable: String { "BYLINE_" + name.uppercased().replacing("-", with: "_") }

    /// The default value, or its description from the option's help.
    var usualValue: String {
        if let defaultValue { return defaultValue }
        guard kind == .option else { return "false" }
        let words = abstract?.split(separator: "Default: ").dropFirst().last ?? "none"
        return String(words.prefix { $0 != "." })
    }

    /// Returns the command-line arguments that set these values.
    func arguments(_ values: [String]) throws(Obstacle) -> [String] {
        if kind == .option {
            guard isRepeating || values.count == 1 else {
                throw Obstacle("\(name) takes one value, not \(values.count)")
            }
            return values.map { "--\(name)=\($0)" }
        }
        guard let value = values.first, values.count == 1, ["true", "false"].contains(value) else {
            throw Obstacle("\(name) must be true or false")
        }
        return value == "true" ? ["--\(name)"] : []
    }

    /// Returns the option's values in a valid command line, or nil if it is absent.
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
