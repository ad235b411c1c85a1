internal import ArgumentParser
internal import BylineClient
internal import TypedNames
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

    /// The words after `--name` that may be parts of one name.
    static var wordsOfName: [String] {
        let following = CommandLine.arguments.drop { $0 != "--name" }.dropFirst()
        return Array(following.prefix { !$0.hasPrefix("-") && !$0.contains(where: \.isNumber) })
    }

    /// What to do if they look like one name without quotes; otherwise nil.
    static var quotingAdvice: String? {
        let words = wordsOfName
        guard words.count > 1 else { return nil }
        let name = words.joined(separator: " ").withoutControls
        return "a name of several words needs quotes: `--name \"\(name)\"`"
    }

    private func askForName() throws(Obstacle) -> String {
        guard
            let answer = Prompt.ask("Your name, as colleagues will see it [\(TypedName.account)]:")
        else { throw Obstacle("your name is missing; add --name \"YOUR NAME\"") }
        return answer.isEmpty ? TypedName.account : answer
    }

    /// - Parameter former: this machine in the newsroom that it leaves. Its names are the defaults.
    func names(isAgent: Bool = false, keeping former: Holder? = nil) throws(Obstacle) -> Names {
        let name = if let known = name ?? former?.editor { known } else { try askForName() }
        return try TypedName.names(
            editor: name, device: device ?? former?.device,
            isAgent: isAgent || former?.kind == .agent)
    }
}
