package import BylineClient

/// A file in which a sync tool has put one of two competing texts.
package struct ConflictFile: Hashable, Sendable {
    package let name: String
    /// Nil if it cannot be read.
    package let revision: String?

    package init(name: String, revision: String?) { (self.name, self.revision) = (name, revision) }
}

/// Two texts of one article, of which neither was made from the other. It lasts until somebody
/// removes the conflict file.
package struct Conflict: Hashable, Sendable {
    /// Who is known to have saved a text.
    package enum Author: Hashable, Sendable {
        case thisEditor, unknown
        case other(Holder)

        fileprivate var text: String {
            switch self {
            case .thisEditor: "your text"
            case .other(let author): "the text of \(author)"
            case .unknown: "another text"
            }
        }
    }

    package let file: ConflictFile
    /// The authors of the text in the conflict file, and of the one under the article's name.
    package let displaced: Author
    package let current: Author

    func text(about article: String) -> String {
        let first = current == .unknown ? "one text" : current.text
        return "\(article) has a sync conflict: it has \(first), and "
            + "\(file.name) beside it has \(displaced.text); merge them, and delete that file"
    }
}

extension Document {
    /// Tells the editor of each conflict that involves her text, or a file that she has open.
    mutating func reportConflicts() -> Bool {
        let files = file.signs?.conflictFiles ?? []
        watch.toldConflicts.formIntersection(files.map(\.name))
        guard !files.isEmpty else {
            watch.conflicts = []
            return true
        }
        guard watch.change == nil, newsroom.isLive else { return true }
        guard lookUp() else { return false }
        watch.conflicts = files.filter { file.stamp != nil && ($0.revision ?? "") != revision }.map
        {
            Conflict(file: $0, displaced: author(of: $0.revision), current: author(of: revision))
        }
        for conflict in watch.conflicts
        where [conflict.displaced, conflict.current].contains(.thisEditor)
            || !watch.programs.isEmpty
        {
            if watch.toldConflicts.insert(conflict.file.name).inserted {
                alert(.conflict(conflict))
            }
        }
        return true
    }

    private func author(of revision: String?) -> Conflict.Author {
        guard let revision else { return .unknown }
        if file.signs?.ownRevisions.contains(revision) == true { return .thisEditor }
        guard let save = revisions?.saves?.first(where: { $0.revision == revision }) else {
            return .unknown
        }
        return save.by.isSelf ? .thisEditor : .other(save.by)
    }
}
