package import BylineClient

/// A conflict as seen from the text that the file has now.
package struct Rivalry: Sendable {
    package let article: String
    /// The file's text. Its revision is nil if that is unknown.
    package let current: ConflictText
    /// The texts that have not led to it, in the order in which the editor gets them.
    package let rivals: [ConflictText]
    /// The other listed texts.
    private let earlier: [ConflictText]

    /// - Parameters:
    ///   - revision: that of the file.
    ///   - saves: the article's recorded saves.
    package init(_ conflict: OpenConflict, revision: String?, saves: [Revision]) {
        var current = ConflictText(revision, among: saves)
        if let listed = conflict.texts.first(where: { $0.revision == revision }), revision != nil {
            current.learn(from: listed)
        }
        for text in conflict.texts { current.inherit(from: text) }
        (current.file, current.name) = (nil, current.name ?? "the article's text")
        let others = conflict.texts.filter {
            $0.key != revision && !conflict.endedTexts.contains($0.key)
        }
        let isUnexplained = current.lineage == nil && others.count == conflict.texts.count
        let open = others.filter { text in
            guard text.file == nil else { return true }
            // Whatever has changed the file unseen has started from the text that was in it.
            let wasInFile = isUnexplained && others.count { $0.file == nil } == 1
            return !text.isOnlyTheFile && !wasInFile
                && !(others + [current]).contains { conflict.hasLed(text, to: $0) }
        }
        // A text that was overwritten stays a rival if the overwrite was made from it.
        let rivals = open.isEmpty ? others.suffix(1) : open
        self.rivals = rivals.filter(\.isOwn) + rivals.filter { !$0.isOwn }
        (article, self.current) = (conflict.article, current)
        earlier = others.filter { !rivals.contains($0) }
    }

    /// The last revision that both the file and a rival are known to be made from.
    package func base(of rival: ConflictText) -> String? {
        let line = [current.key] + current.ancestors
        return line.contains(rival.key) ? nil : rival.ancestors.first(where: line.contains)
    }

    /// What follows if a rival is discarded, or merged with the file's text into a new revision.
    package func resolution(of rival: ConflictText, into result: String? = nil, at time: Timestamp)
        -> Resolution
    {
        let others = rivals.filter { $0 != rival }.map(\.key)
        let line = ([current.key] + current.ancestors).filter { !$0.isEmpty && $0 != rival.key }
        let ended = [rival.key] + rival.ancestors.prefix { !line.contains($0) }
        // With the last rival, all texts have led to the result.
        let rest = others.isEmpty ? earlier.map(\.key).filter { !line.contains($0) } : []
        let result = result ?? current.revision
        return Resolution(
            article: article, ended: ended.filter { !others.contains($0) && $0 != result },
            continued: (line + rest + ended.filter { $0 == result }).filter {
                !others.contains($0)
            }, result: result, at: time)
    }
}

extension OpenConflict {
    /// Whether a text is known to be made from another one. A program that is not seen may have
    /// saved its own text over a colleague's, and that looks the same.
    func hasLed(_ text: ConflictText, to later: ConflictText) -> Bool {
        later.ancestors.contains(text.key)
            && !texts.contains {
                $0.author == later.author && $0.author != text.author && $0.key != later.key
                    && !$0.isOnlyTheFile && !later.ancestors.contains($0.key)
            }
    }
}
