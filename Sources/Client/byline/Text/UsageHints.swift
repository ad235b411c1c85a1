internal import BylineClient
internal import FileFacts
internal import SystemAccess

/// Names the command that was probably meant, where the typed one fails or does something else.
enum UsageHints {
    /// Returns the hint for arguments that the parser has refused.
    static func hint(for arguments: TypedArguments) -> String? {
        let words = arguments.words
        let operand = words.dropFirst().first.flatMap { $0.hasPrefix("-") ? nil : $0 }
        switch (arguments.command, operand) {
        case ("claim", _) where words.contains { ["--force", "-f", "--steal"].contains($0) }:
            return "to take an article from its holder, run `byline take \(quoted(operand))`"
        case ("status", let article?): return why(article)
        default: return nil
        }
    }

    static func why(_ article: String?) -> String {
        "to see who holds one article, run `byline why \(quoted(article))`"
    }

    /// Returns a remark for several articles that look like one name without its quotes.
    static func remark(aboutClaiming words: [String]) -> String? {
        let count = Set(words).count
        guard count > 1, !words.contains(where: { $0.contains(where: "-_./".contains) }) else {
            return nil
        }
        return "these are \(count) separate articles. For one article, run `byline claim "
            + "\(quoted(words.joined(separator: " ")))`"
    }

    /// Returns a remark for an away note that looks like the wish to remove the note.
    static func remark(aboutAwayNote note: String) -> String? {
        let words = ["off", "clear", "back", "no", "none", "false", "end", "stop"]
        guard words.contains(note.lowercased()) else { return nil }
        return "your note is now \"\(note)\". To remove it, run `byline away --clear`"
    }

    /// Returns whether a word is the name of a member, in any case.
    static func isMember(_ word: String, through client: DaemonClient) async -> Bool {
        let names = (try? await client.members())?.flatMap { [$0.editor, $0.device] } ?? []
        return names.contains { $0.lowercased() == word.lowercased() }
    }

    static func quoted(_ word: String?) -> String { word?.quotedForShell ?? "ARTICLE" }
}
