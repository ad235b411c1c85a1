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
        guard let editors else { return clauses.joined(separator: "; ") }
        // The name of a file or an editor keeps its case.
        let names: [String] = [article] + Array(editors.values)
        let openings = names.flatMap { name -> [String] in ["\(name) ", "\(name):", "\(name)'"] }
        return clauses.map { clause in
            let beginsWithName = openings.contains { clause.hasPrefix($0) }
            return beginsWithName ? clause + "." : clause.asSentence
        }
        .joined(separator: " ").withoutControls
    }

    /// Tells an editor how much to cut from a request's field; nil if it fits into `limit` bytes.
    package static func excess(of text: String, in field: String, over limit: Int) -> String? {
        var (bytes, count) = (0, 0)
        for scalar in text.unicodeScalars {
            bytes += UTF8.width(scalar)
            if bytes > limit { count += 1 }
        }
        guard count > 0 else { return nil }
        let name = field == "title" ? "headline" : field
        let amount = count == 1 ? "one character" : "about \(count) characters"
        return "The \(name) is too long. Shorten it by \(amount)."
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
