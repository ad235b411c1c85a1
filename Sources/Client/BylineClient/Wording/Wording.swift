internal import FoundationEssentials

/// Writes messages about one article from codes and fields.
///
/// At a terminal, a message has full names, and its clauses form one sentence. For an editor, it
/// has short names, and each clause is a sentence.
package struct Wording: Sendable {
    /// What the message calls the article.
    package let article: String
    package let now: Timestamp
    /// The editor of each member, by the member's full name; nil for a terminal.
    private let editors: [String: String]?

    package static var terminal: Wording {
        Wording(terminalAbout: "", now: Timestamp(milliseconds: 0))
    }

    package init(terminalAbout article: String, now: Timestamp) {
        self.article = article
        self.now = now
        editors = nil
    }

    /// The wording for an editor.
    ///
    /// - Parameter folders: the names of the newsroom's folders. If there is only one, the article
    ///   is named without it.
    package init(
        about article: String, members: [(editor: String, device: String)] = [],
        folders: Set<String> = [], now: Timestamp? = nil
    ) {
        let prefix = folders.count == 1 ? folders.joined() + "/" : ""
        self.article = article.hasPrefix(prefix) ? String(article.dropFirst(prefix.count)) : article
        self.now = now ?? Timestamp(Date())
        editors = Dictionary(members.map { ("\($0.editor) on \($0.device)", $0.editor) }) {
            first, _ in first
        }
    }

    /// For an editor, a machine is named only if its editor has two.
    package func name(ofMember fullName: String) -> String {
        guard let editor = editors?[fullName], editors?.count(where: { $0.value == editor }) == 1
        else { return fullName }
        return editor
    }

    package func name(_ holder: Holder?) -> String {
        holder.map { $0.description(callingMember: name(ofMember: "\($0.editor) on \($0.device)")) }
            ?? "someone"
    }

    package func time(_ time: Timestamp) -> String { time.minute(now: now) }

    /// Makes one message of clauses that have no initial capital and no final period.
    package func join(_ clauses: [String?]) -> String {
        let clauses = clauses.compactMap(\.self)
        guard editors != nil else { return clauses.joined(separator: "; ") }
        // A file's name keeps its case.
        return clauses.map { clause in
            let beginsWithName = [" ", ":"].contains { clause.hasPrefix(article + $0) }
            return beginsWithName ? clause + "." : clause.asSentence
        }
        .joined(separator: " ").withoutControls
    }

    /// Formats a duration, such as "30 s", "20 min" or "2 h".
    package static func length(seconds count: Int) -> String {
        switch count {
        case ..<120: "\(count) s"
        case ..<7_200: "\(count / 60) min"
        default: "\(count / 3_600) h"
        }
    }
}
