internal import ArgumentParser
internal import BylineClient
internal import Foundation

/// What the daemon runs with: the command line goes before the environment, that before the file,
/// and that before the default. Of an option that may be repeated, the first of these has all
/// values.
struct Settings {
    /// The words of the command line.
    let typed: [String]
    /// What the environment and the file add to the command line.
    private(set) var arguments: [String] = []
    /// Each option's value, and where it comes from.
    private(set) var all: [Setting] = []

    /// Puts together what holds beside the `typed` words.
    ///
    /// - Throws: ``Obstacle`` for an unknown name or a wrong value, with its place.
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
                all.append(Setting(option.name, option.usualValue, from: "default"))
            }
        }
    }

    /// The settings of a home, by default with this process's command line and environment.
    static func effective(
        at home: HomeLocation, beside typed: [String] = Array(CommandLine.arguments.dropFirst()),
        environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws -> Settings {
        var file: SettingsFile?
        // A file that is there and cannot be read is no reason to run with other settings.
        if FileManager.default.fileExists(atPath: home.settings) {
            guard let text = try? String(contentsOfFile: home.settings, encoding: .utf8) else {
                throw Obstacle("\(home.settings) is no text that you may read; mend or remove it")
            }
            file = try SettingsFile(text, at: home.settings)
        }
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
        all.append(Setting(option.name, values.joined(separator: ", "), from: origin))
    }
}
