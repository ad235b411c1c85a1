internal import ArgumentParser
internal import BylineClient
internal import FoundationEssentials
internal import TypedNames
internal import Vocabulary

/// The `--desk` option, which limits a list to one desk.
struct DeskOption: ParsableArguments {
    @Option(name: .long, help: ArgumentHelp("Show only this desk's articles.", valueName: "desk"))
    var desk: String?

    var normalized: String? {
        get throws(Obstacle) {
            guard let desk else { return nil }
            return try Text(typed: desk, "the desk's name", limit: VocabularyLimits.deskBytes)
                .description
        }
    }
}

/// The `--verbose` option, which adds the details of the protocol to a command's text.
struct VerboseOption: ParsableArguments {
    @Flag(name: .long, help: "Also show details such as tokens, keys and machines.")
    var verbose = false
}

/// The `--agent` option, which identifies the caller as a program instead of a person.
struct AgentOption: ParsableArguments {
    @Option(
        name: .long,
        help: ArgumentHelp(
            "The name of the agent, a program that edits by itself. "
                + "Default: $BYLINE_AGENT; without it, the caller is a person.",
            valueName: "name"))
    var agent: String?

    var name: String? { Self.name(agent) }

    /// Returns the name from the option or, without it, from the environment.
    static func name(_ option: String?) -> String? {
        let name = option ?? ProcessInfo.processInfo.environment["BYLINE_AGENT"] ?? ""
        return name.isEmpty ? nil : name
    }
}

struct RevisionOption: ParsableArguments {
    @Option(
        name: .long,
        help: ArgumentHelp(
            "The revision of your copy. Warns if a different revision was saved last.",
            valueName: "revision"))
    var revision: String?
}

struct ClaimOptions: ParsableArguments {
    @Option(name: .long, help: "The desk (section), such as sports.")
    var desk: String?

    @Option(name: .long, help: "The headline.")
    var title: String?

    @Option(name: .long, help: "A note for your colleagues.")
    var note: String?

    @Flag(name: .long, help: "Claim an absent holder's article even if you are offline.")
    var offline = false

    @OptionGroup var revision: RevisionOption
    @OptionGroup var agent: AgentOption

    /// The request to claim the article, or to wait for it, with these options.
    var request: LockRequest {
        LockRequest(
            desk: desk, title: title, note: note, agent: agent.name, revision: revision.revision,
            offline: offline)
    }
}

struct ArticleArgument: ParsableArguments {
    static let help = ArgumentHelp(
        "The article's id, 1 to 256 bytes, or the path of a file in a folder. "
            + "Write `--` before an id that begins with a dash.")

    @Argument(help: help, completion: .articles)
    var article: String
}

/// An article, and the command to run while it is held or viewed.
struct CommandArguments: ParsableArguments {
    @Argument(
        help: "The article's id or path. It cannot begin with a dash here.",
        completion: .articles)
    var article: String

    @Argument(
        parsing: .postTerminator,
        help: ArgumentHelp("The command to run, after `--`.", valueName: "command"))
    var command: [String] = []
}
