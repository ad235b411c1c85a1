internal import BylineClient

/// An article in a person's row.
struct ListedArticle {
    let id: String
    /// The words that warn of its unsaved changes.
    var warning: String?
    /// The agent that holds it.
    var agent: String?
    /// Whether the person only has it open.
    var isRead = false

    /// Returns text such as "budget (linter, unsaved)" or "reading ferry".
    fileprivate func text(naming name: String) -> String {
        let remarks = [agent, warning].compactMap(\.self).joined(separator: ", ")
        return (isRead ? "reading " : "") + name + (remarks.isEmpty ? "" : " (\(remarks))")
    }
}

extension Cell {
    /// A person's articles. A count replaces the later ones, as in "budget, +2 (1 unsaved)".
    static func articles(_ articles: [ListedArticle], among paths: ShortPaths) -> Cell {
        let all = articles.filter { $0.warning != nil } + articles.filter { $0.warning == nil }
        let whole = all.map { $0.text(naming: $0.id) }.joined(separator: ", ")
        return Cell(whole) { width, last in
            guard let first = all.first else { return nil }
            let texts = all.map { $0.text(naming: paths[$0.id]).withoutControls }
            func listing(_ count: Int) -> String {
                texts.prefix(count).joined(separator: ", ") + Self.count(of: all[count...])
            }
            guard last >= .laterArticles else { return listing(all.count) }
            var left = width + ", ".count
            let most = texts.prefix { text in
                left -= text.cells + ", ".count
                return left >= 0
            }.count
            if let count = (0..<most).last(where: { listing($0 + 1).cells <= width }) {
                return listing(count + 1)
            }
            let rest = Self.count(of: all.dropFirst())
            let room = width - (first.text(naming: "") + rest).cells
            let id = Cell.path(first.id, among: paths).fitted(to: room, upTo: last)
            return first.text(naming: id.text) + rest
        }
    }

    private static func count(of hidden: ArraySlice<ListedArticle>) -> String {
        guard !hidden.isEmpty else { return "" }
        // The articles with a warning come first.
        let warnings = Dictionary(grouping: hidden.prefix { $0.warning != nil }) {
            $0.warning ?? ""
        }
        .sorted { $0.key > $1.key }.map { "\($1.count) \($0)" }
        return ", +\(hidden.count)"
            + (warnings.isEmpty ? "" : " (\(warnings.joined(separator: ", ")))")
    }
}
