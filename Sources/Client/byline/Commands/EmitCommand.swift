internal import ArgumentParser
internal import BylineClient
internal import FoundationEssentials
internal import Vocabulary

struct EmitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "emit",
        abstract: "Broadcast an action to every member's applications.",
        discussion: """
            An action has a type and an optional JSON payload of at most 16 KiB. Every member's \
            programs and pages that subscribe to the newsroom receive each action once, in the \
            order in which you emitted them. A member who was offline receives the actions of the \
            last day, up to 1,000. Numbers arrive exactly as you wrote them.

            `byline watch` shows actions. Types that begin with byline/ are reserved.

            EXAMPLES
              byline emit cms/published '{"article": "budget-2025"}'
              byline emit cms/flagged - < flag.json
              byline emit desk/lunch
            """)

    @Argument(help: "The action's type: your application's name and an event, as in cms/published.")
    var type: String

    @Argument(
        help: ArgumentHelp("The payload; `-` reads it from standard input.", valueName: "json"))
    var payload: String?

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let payload = try payload.map(value)
        let id = try await daemon.home.ask { client in
            guard let payload else { return try await client.emit(type) }
            return try await client.emit(type, payload)
        }
        let remedy = "the action was still emitted"
        if daemon.json { return try Output.json(EmittedID(id: id), orElse: remedy) }
        try Output.lines(["Emitted \(type)."], orElse: remedy)
    }

    private func value(of text: String) throws(Failure) -> JSONText {
        let data = text == "-" ? try Data.standardInput(with: "the payload") : Data(text.utf8)
        do {
            return try JSONText(checking: data)
        } catch {
            var problem = error
            var step = "correct it"
            switch error {
            case .tooDeep:
                problem = .tooDeep(limit: VocabularyLimits.actionDepth)
                step = "flatten it"
            case .loneSurrogate: step = "remove it"
            case .notUTF8: step = "convert it, as with `iconv`"
            case _ where text != "-":
                step =
                    "quote it for the shell, as in '{\"article\": \"budget\"}', or for a string "
                    + "'\"budget\"'"
            default: break
            }
            throw Failure(.usage, "the payload \(problem.cause); \(step)")
        }
    }
}
