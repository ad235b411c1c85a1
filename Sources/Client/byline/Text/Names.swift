internal import ArgumentParser
internal import BylineClient
internal import FoundationEssentials
internal import Glibc
internal import Vocabulary

struct NameOptions: ParsableArguments {
    @Option(
        name: .long,
        help: ArgumentHelp(
            "Your name, as colleagues will see it. Default: ask.", valueName: "editor"))
    var name: String?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "This machine's name. Default: its host name.", valueName: "name"))
    var device: String?

    /// The full name of this user's account, or else the login name.
    static var account: String {
        guard let entry = getpwuid(geteuid())?.pointee else { return "Editor" }
        let full = entry.pw_gecos.map { String(cString: $0).prefix { $0 != "," } } ?? ""
        return full.isEmpty ? String(cString: entry.pw_name) : String(full)
    }

    /// What to do if the words after `--name` look like one name without quotes; otherwise nil.
    static var quotingAdvice: String? {
        let words = CommandLine.arguments.drop { $0 != "--name" }.dropFirst()
            .prefix { !$0.hasPrefix("-") && !$0.contains(where: \.isNumber) }
        guard words.count > 1 else { return nil }
        let name = words.joined(separator: " ").withoutControls
        return "a name of several words needs quotes: --name \"\(name)\""
    }

    private func askForName() throws(Obstacle) -> String {
        guard let answer = Prompt.ask("Your name, as colleagues will see it [\(Self.account)]:")
        else { throw Obstacle("your name is missing; add --name \"YOUR NAME\"") }
        return answer.isEmpty ? Self.account : answer
    }

    func names(isAgent: Bool = false) throws(Obstacle) -> Names {
        let name = if let name { name } else { try askForName() }
        let host = ProcessInfo.processInfo.hostName.prefix { $0 != "." }
        return Names(
            editor: try Self.checked(name, "the editor's name"),
            device: try Self.checked(device ?? String(host), "the device's name"),
            isAgent: isAgent)
    }

    /// Validates a name and trims the whitespace around it.
    static func checked(_ typed: String, _ what: String) throws(Obstacle) -> Text {
        let name = try Text(
            typed: typed.trimmed, what, limit: VocabularyLimits.nameBytes)
        guard !ConfusableSkeleton(name).isBlank else {
            throw Obstacle("\(what) has no visible characters; choose another")
        }
        return name
    }
}

extension String {
    /// The string without leading and trailing whitespace.
    fileprivate var trimmed: String {
        var rest = self[...]
        while rest.first?.isWhitespace == true { rest.removeFirst() }
        while rest.last?.isWhitespace == true { rest.removeLast() }
        return String(rest)
    }
}

extension Text {
    /// Creates text from user input in normal form C, so that both encodings of "é" are equal.
    init(typed: String, _ what: String, limit: Int) throws(Obstacle) {
        do {
            try self.init(typed.normalFormC, limit: limit)
        } catch {
            throw Obstacle("\(what) \(error)")
        }
    }
}
