package import BylineClient

/// The competing texts of one article, until a person has merged them.
package struct OpenConflict: Codable, Hashable, Sendable {
    /// One of the texts, with what is known of it.
    package struct Text: Codable, Hashable, Sendable {
        package let revision: String?
        /// "you", or a colleague's names.
        package var author: String?
        package var at: Timestamp?
        /// The name of the sync tool's conflict file that has it.
        package var file: String?

        init(_ revision: String?, author: String?, at: Timestamp?) {
            (self.revision, self.author, self.at) = (revision, author, at)
        }

        package init(_ save: Revision) {
            self.init(save.revision, author: "\(save.by)", at: save.at)
        }

        /// Such as "your text of 09:12".
        package func label(now: Timestamp) -> String {
            let name =
                author.map { $0 == Self.you ? "your text" : "the text of \($0)" } ?? "another text"
            return name + (at.map { " (\($0.minute(now: now)))" } ?? "")
        }

        package static let you = "you"
        fileprivate var key: String { revision ?? file ?? "" }
    }

    package let article: String
    package private(set) var texts: [Text] = []
    /// The texts that have been merged. Their notices may come again.
    package private(set) var resolved: [String] = []

    package init(of article: String) { self.article = article }

    package var isOpen: Bool { !texts.isEmpty }

    package func text(now: Timestamp) -> String {
        let labels = texts.map { $0.label(now: now) + ($0.file.map { " in \($0)" } ?? "") }
        let end =
            texts.contains { $0.file != nil }
            ? "delete the conflict file" : "run `byline conflicts --resolved`"
        return
            "\(article) has a conflict between \(labels.joined(separator: " and ")); "
            + "merge them, and \(end)"
    }

    /// Adds texts that compete. Of each author, only the last one counts.
    package mutating func add(_ new: [Text]) {
        let displaced = new.filter { $0.file != nil }
        guard !(displaced.isEmpty ? new : displaced).allSatisfy({ resolved.contains($0.key) })
        else { return }
        let earlier = texts
        for var text in new {
            if let index = texts.firstIndex(where: { $0.key == text.key }) {
                let old = texts[index]
                (text.author, text.at, text.file) = (
                    old.author ?? text.author, old.at ?? text.at, text.file ?? old.file
                )
                texts[index] = text
            } else if let index = texts.firstIndex(where: { old in
                old.author == text.author && earlier.contains(old)
                    && !new.contains { $0.key == old.key }
                    && (old.file == nil || text.file == nil && displaced.isEmpty)
            }) {
                let isOlder = text.at.flatMap { time in texts[index].at.map { time < $0 } } == true
                let stays = texts[index].file != nil || isOlder && text.file == nil
                resolved.append(stays ? text.key : exchange(&texts[index], with: text).key)
            } else {
                texts.append(text)
            }
        }
        resolved = resolved.suffix(DocumentLimits.resolvedTexts)
    }

    /// Drops the texts whose conflict file has gone, and ends the conflict with the last one.
    package mutating func keepFiles(where exists: (String) -> Bool) {
        let gone = texts.filter { $0.file.map(exists) == false }
        guard !gone.isEmpty else { return }
        guard texts.count(where: { $0.file != nil }) > gone.count else { return resolve() }
        resolved += gone.map(\.key)
        texts.removeAll(where: gone.contains)
    }

    package mutating func resolve() { resolved += exchange(&texts, with: []).map(\.key) }
}

extension Document {
    /// A text of the file, with its recorded save if there is one.
    func text(_ revision: String?, by author: String? = nil) -> OpenConflict.Text {
        ((revisions?.saves ?? []) + [lock?.lastRevision].compactMap(\.self)).last {
            $0.revision == revision
        }.map(OpenConflict.Text.init)
            ?? .init(revision, author: author, at: Timestamp(since1970: now.wall))
    }

    /// Records two texts that compete, right before their alert.
    mutating func noteConflict(_ one: OpenConflict.Text, _ other: OpenConflict.Text) {
        guard one.revision != nil, other.revision != nil, one.revision != other.revision else {
            return
        }
        emit(.storeConflict([one, other]))
    }
}
