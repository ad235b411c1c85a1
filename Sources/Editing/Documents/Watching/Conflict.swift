package import BylineClient
internal import FileFacts

/// A file in which a sync tool has put one of two competing texts.
package struct ConflictFile: Hashable, Sendable {
    package let name: String
    /// The revision of the conflict file's text; nil if the file cannot be read.
    package let revision: String?
    package var modified: Timestamp?

    package init(name: String, revision: String?) {
        self.name = name
        self.revision = revision
    }
}

/// A sync tool's conflict: the article and a conflict file have texts of which neither was made
/// from the other. It lasts until somebody removes the conflict file.
package struct Conflict: Hashable, Sendable {
    /// Who is known to have saved a text.
    package enum Author: Hashable, Sendable {
        case thisEditor, unknown
        case other(Holder)

        fileprivate var stored: TextAuthor? {
            switch self {
            case .thisEditor: .thisEditor
            case .other(let author): TextAuthor(author)
            case .unknown: nil
            }
        }
    }

    package let file: ConflictFile
    /// The authors of the text in the conflict file, and of the one under the article's name.
    package let displaced: Author
    package let current: Author
    /// The text under the article's name, and the one in the conflict file.
    let texts: [ConflictText]

    func description(_ words: Wording) -> String {
        let first = current == .unknown ? words.t("one version") : texts[0].label(words)
        // Translators: Another text, in the sentence about a sync conflict.
        let second = displaced == .unknown ? words.t("another") : texts[1].label(words)
        return words.t(
            "{article} has a sync conflict: it has {first}, and {file} beside it has {second}.",
            ["first": first, "file": file.name, "second": second])
    }
}

extension WatcherRole {
    /// Tells the editor of each conflict that involves this editor's text or an open file.
    mutating func reportConflicts() -> Progress {
        guard let status = file.status else { return .done }
        let files = status.conflictFiles
        alerts.forgetConflictFiles(except: files.map(\.name))
        guard !files.isEmpty else {
            writes.replaceConflicts(with: [])
            return .done
        }
        guard writes.change == nil, articleView.isLive else { return .done }
        guard file.lookUp() == .done else { return .waiting }
        let competing = files.filter { other in
            let otherRevision = other.revision ?? ""
            return file.metadata != nil && otherRevision != revision
        }
        let earlier = writes.replaceConflicts(with: competing.map { conflict(with: $0, status) })
        for conflict in writes.conflicts where !earlier.contains(conflict) {
            file.emit(.storeConflict(conflict.texts))
        }
        for conflict in writes.conflicts where concernsEditor(conflict, status) {
            let isMerged = status.mergedRevisions.contains(conflict.file.revision ?? "")
            if !isMerged, alerts.markReported(.conflictFile(conflict.file.name)) {
                file.alert(.conflict(conflict))
            }
        }
        return .done
    }

    private func concernsEditor(_ conflict: Conflict, _ status: FileScan) -> Bool {
        let authors = [conflict.displaced, conflict.current]
        let mayBeAuthor = authors.contains(.unknown) && status.mayHaveUnseenSave
        return authors.contains(.thisEditor) || mayBeAuthor || !own.programs.isEmpty
    }

    private func conflict(with other: ConflictFile, _ status: FileScan) -> Conflict {
        let displaced = author(of: other.revision, status)
        let current = author(of: revision, status)
        var texts = [revision, other.revision].map {
            ConflictText($0, among: file.recordedSaves)
        }
        texts[0].author = current.stored
        texts[0].isBesideFile = true
        texts[0].at = file.metadata.map { Timestamp(since1970: $0.modified) }
        texts[1].author = displaced.stored
        texts[1].at = other.modified
        texts[1].file = other.name
        return Conflict(file: other, displaced: displaced, current: current, texts: texts)
    }

    private func author(of revision: String?, _ status: FileScan) -> Conflict.Author {
        guard let revision else { return .unknown }
        if status.ownRevisions.contains(revision) { return .thisEditor }
        guard let save = file.recordedSaves.first(where: { $0.revision == revision }) else {
            return .unknown
        }
        return save.by.isSelf ? .thisEditor : .other(save.by)
    }
}
