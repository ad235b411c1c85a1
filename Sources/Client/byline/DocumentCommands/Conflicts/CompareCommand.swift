internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import EditorActions
internal import FoundationEssentials
internal import Languages
internal import SystemAccess
internal import SystemPackage

struct CompareCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "compare",
        abstract: "Compare a file with another version in LibreOffice.",
        discussion: """
            Opens a copy of the file in Writer or Calc, and runs Compare Document on it. If the \
            other version belongs to a conflict, you hold the article until you close that window. \
            The article changes only when you press "Use this text" in that window.

            EXAMPLES
              byline compare budget.odt
              byline compare budget.odt 1a2b3c4d
            """)

    @OptionGroup var texts: TextArguments
    @OptionGroup var home: HomeOption

    /// The program behind the window starts this command again, to hold and replace the article.
    @Flag(name: .long, help: .private)
    var resolver = false

    func run() async throws {
        if resolver { return try await serveWindow() }
        try Output.write(await texts.pair(in: home.location()).compare())
    }

    private struct Line: Codable {
        var mayUse: Bool?
        var reason, use, used, refused: String?

        func send() throws { _ = try Output.writeStreamLine(Output.compact(self)) }
    }

    /// Answers the window in lines of JSON, until it closes or its text is used.
    private func serveWindow() async throws {
        Language.current =
            .named(ProcessInfo.processInfo.environment["BYLINE_LANGUAGE"]) ?? .english
        do {
            let conflict = try await LocalConflict.required(texts.file.file, in: home.location())
            try await home.ask { _ in
                try await ConflictEdit.holding(conflict, rival: conflict.rival(texts.other), answer)
            }
        } catch {
            let words = Wording.editor
            let reason = words.join([words.t("You can only look."), Problem(error).editorText])
            try Line(mayUse: false, reason: reason).send()
        }
    }

    private func answer(for edit: ConflictEdit) async throws {
        await edit.report(.possiblyUnsaved)
        try Line(mayUse: true).send()
        while let line = await Prompt.line(),
            let path = try APICoding.decode(Line.self, from: Data(line.utf8)).use
        {
            do {
                try Line(used: await edit.accept(FilePath(path).read(), in: .editor)).send()
                break
            } catch {
                await edit.report(.possiblyUnsaved)
                try Line(refused: Problem(error).editorText).send()
            }
        }
        await edit.report(.unchanged)
    }
}
