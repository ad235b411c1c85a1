internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import Documents
internal import FoundationEssentials

struct CompareCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "compare",
        abstract: "Compare a file with another text in LibreOffice.",
        discussion: """
            Opens Compare Document on a copy, in Writer or Calc. For a text of a conflict, you \
            hold the article until you close that window, and its button Use this text replaces \
            the article. Nothing else changes a file.

            EXAMPLES
              byline compare budget.odt
              byline compare budget.odt 1a2b3c4d
            """)

    @OptionGroup var texts: TextPair
    @OptionGroup var home: HomeOption

    /// The program behind the window starts this command again, to hold and replace the article.
    @Flag(name: .long, help: .private)
    var resolver = false

    func run() async throws {
        let location = try home.location()
        let found = try await texts.sides(in: location)
        var options = ["--article", found.article ?? found.file.label]
        if let (dispute, rival) = found.conflict {
            if resolver { return try await resolve(rival, of: dispute, in: location) }
            let command =
                [Files.target(of: "/proc/self/exe") ?? "byline", "compare", "--resolver"]
                + (location.named == nil ? [] : ["--home", location.state])
                + ["--", dispute.article, rival.key]
            options += ["--resolver", try Output.compact(command)]
            options += dispute.position(of: rival).map { ["--position", $0] } ?? []
        }
        guard !resolver else { throw Failure(.other, "the conflict has just ended") }
        throw ExitCode(
            try await PythonRun().run("office_compare", options, [found.file, found.other]))
    }

    /// Answers the window in lines of JSON, until it closes or its text is used.
    private func resolve(_ rival: ConflictText, of dispute: Dispute, in location: HomeLocation)
        async throws
    {
        struct Line: Codable {
            var mayUse: Bool?
            var reason, use, used, refused: String?
        }
        func say(_ line: Line) throws { _ = try Output.writeStreamLine(Output.compact(line)) }
        func cause(_ error: any Error) -> String { (error as? Failure)?.message ?? "\(error)" }
        do {
            _ = try await home.ask { client in
                try await SessionKeeper(client: client).run { session, _, _ in
                    let edit = try await ConflictEdit(
                        dispute, rival: rival, in: session, home: location, client: client)
                    await edit.report(.possiblyUnsaved)
                    try say(Line(mayUse: true))
                    while let text = await Prompt.line(),
                        let path = try APICoding.decode(Line.self, from: Data(text.utf8)).use
                    {
                        do {
                            try say(Line(used: try await edit.accept(path).asSentence))
                            break
                        } catch {
                            await edit.report(.possiblyUnsaved)
                            try say(Line(refused: cause(error).withoutControls.asSentence))
                        }
                    }
                    await edit.report(.unchanged)
                    return 0
                }
            }
        } catch {
            try say(Line(mayUse: false, reason: "you can only look: \(cause(error))"))
        }
    }
}
