internal import ArgumentParser
internal import BylineClient
internal import FoundationEssentials
internal import Glibc

struct EmitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "emit",
        abstract: "Tell the applications of all members an action.",
        discussion: """
            An action has a type, and a payload in JSON if it needs one. Every member's programs \
            and pages that follow the newsroom get it: once, and in the order of your actions. \
            Whoever is away gets those of the last day, up to 1,000. An action has at most 16 KiB \
            of JSON. Numbers arrive exactly as you wrote them.

            `byline watch` shows actions. Types that begin with byline/ are the newsroom's own.

            EXAMPLES
              byline emit cms/published '{"article": "budget-2025"}'
              byline emit cms/flagged - < flag.json
              byline emit desk/lunch
            """)

    @Argument(help: "What it is: your application's name, and what happened.")
    var type: String

    @Argument(
        help: ArgumentHelp("What it says; `-` reads it from standard input.", valueName: "json"))
    var payload: String?

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let content = ActionContent(payload: try payload.map(value))
        let id = try await daemon.home.ask { try await $0.emit(type, content) }
        let remedy = "it was emitted all the same"
        if daemon.json { return try Output.json(EmittedID(id: id), orElse: remedy) }
        try Output.lines(["Emitted \(type)."], orElse: remedy)
    }

    private func value(of text: String) throws(Failure) -> JSONValue {
        do {
            let data = text == "-" ? try Data(contentsOf: STDIN_FILENO) : Data(text.utf8)
            return try APICoding.decodeVerbatim(JSONValue.self, from: data)
        } catch {
            throw Failure(
                .usage,
                "the payload is not JSON; quote it for the shell, as in "
                    + "'{\"article\": \"budget\"}', and a text as in '\"budget\"'")
        }
    }
}
