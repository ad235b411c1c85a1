internal import ArgumentParser
internal import BylineClient
internal import Foundation

/// The daemon's settings. In order of precedence, they come from the command line, the environment,
/// the file and the defaults. A repeatable option takes all its values from the first source that
/// sets it. An empty variable is ignored.
struct Settings {
    /// The command-line arguments.
    let typed: [String]
    /// The arguments that the environment and the file add to the command line.
    private(set) var arguments: [String] = []
    /// Each option's value, and where it comes from.
    private(set) var all: [Setting] = []

    /// Merges the environment and the file with the `typed` arguments.
    ///
    /// - Throws: ``Obstacle`` for an unknown name or an invalid value, with its location.
    init(
        beside typed: [String], file: SettingsFile?, environment: [String: String]
    ) throws {
        self.typed = typed
        let options = try DaemonOption.all()
        let names = options.map(\.name)
        for entry in file?.entries ?? [] where !names.contains(entry.name) {
            let guess = names.nearest(to: entry.name).map { "did you mean \($0)? " } ?? ""
            throw Obstacle(
                "\(entry.place): there is no setting \(entry.name); \(guess)"
                    + "`byline config` lists them all")
        }
        for option in options {
            let entry = file?.entries.first { $0.name == option.name }
            if let values = option.values(in: typed) {
                let value = values.joined(separator: ", ")
                all.append(Setting(option.name, value, from: "command line"))
            } else if let text = environment[option.variable], !text.isEmpty {
                let values = option.isRepeating ? text.split(separator: ",") : [text[...]]
                try add(values.map(String.init), of: option, from: "$\(option.variable)")
            } else if let entry {
                try add(entry.values, of: option, from: entry.place)
            } else {
                all.append(Setting(option.name, option.defaultValue, from: "default"))
            }
        }
    }

    /// Returns a home's settings, by default with this process's command line and environment.
    static func effective(
        at home: HomeLocation, beside typed: [String] = Array(CommandLine.arguments.dropFirst()),
        environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws -> Settings {
        let file = try SettingsFile(SettingsFile.text(at: home.settings), at: home.settings)
        return try Settings(beside: typed, file: file, environment: environment)
    }

    private mutating func add(
        _ values: [String], of option: DaemonOption, from origin: String
    ) throws(Obstacle) {
        let words: [String]
        do {
            words = try option.arguments(values)
            _ = try Bylined.parse(words)
        } catch {
            let cause = error as? Obstacle ?? Obstacle(Bylined.message(for: error))
            throw Obstacle("\(origin): \(cause)")
        }
        arguments += words
        let value = values.isEmpty ? option.defaultValue : values.joined(separator: ", ")
        all.append(Setting(option.name, value, from: origin))
    }
}
