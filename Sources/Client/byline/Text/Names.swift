internal import ArgumentParser
internal import BylineClient
internal import FoundationEssentials
internal import Vocabulary

struct NameOptions: ParsableArguments {
    @Option(
        name: .long,
        help: ArgumentHelp("Your name, as colleagues will see it.", valueName: "editor"))
    var name: String

    @Option(
        name: .long,
        help: ArgumentHelp(
            "This machine's name. Default: its host name.", valueName: "name"))
    var device: String?

    func names(isAgent: Bool = false) throws(Obstacle) -> Names {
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
