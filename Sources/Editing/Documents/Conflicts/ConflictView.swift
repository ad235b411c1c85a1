package import BylineClient

/// A conflict, divided into the file's current text and the rivals (the texts that compete with
/// it).
package struct ConflictView: Sendable {
    package let article: String
    /// The file's text. Its revision is nil if that is unknown.
    package let current: ConflictText
    /// The texts that the editor must resolve, her own first.
    package private(set) var rivals: [ConflictText] = []
    /// All listed texts except the file's.
    private let others: [ConflictText]
    private let conflict: OpenConflict
    private let graph: SaveGraph
    private let saves: [Revision]

    /// - Parameters:
    ///   - revision: the file's current revision.
    ///   - saves: the article's recorded saves.
    package init(_ conflict: OpenConflict, revision: String?, saves: [Revision]) {
        let graph = conflict.graph(with: saves)
        var texts = conflict.texts
        for index in texts.indices { texts[index].extendLineage(from: graph) }
        var current = ConflictText(revision, among: saves)
        current.extendLineage(from: graph)
        if let listed = texts.first(where: { $0.revision == revision }), revision != nil {
            current.learn(from: listed)
        }
        for text in texts { current.inherit(from: text) }
        current.file = nil
        current.origin = current.origin ?? .article

        article = conflict.article
        self.conflict = conflict
        self.graph = graph
        self.saves = saves
        self.current = current
        others = texts.filter { $0.key != revision && !conflict.endedTexts.contains($0.key) }
        let open = others.filter(isRival)
        // If a script overwrites a text, the recorded saves show the new text as based on it, and
        // no rival remains. List the overwritten text anyway: it must still be merged or discarded.
        let all = open.isEmpty ? others.suffix(1) : open
        rivals = all.filter(\.isOwn) + all.filter { !$0.isOwn }
    }

    // MARK: Which texts are rivals

    private func isRival(_ text: ConflictText) -> Bool {
        if text.file != nil { return !isContinuedByItsAuthor(text) }
        return !text.isOnlyTheFile && !hasSuccessor(text) && !isFileEditedUnseen
    }

    /// Whether the author of a text in a conflict file has since saved a text based on it.
    ///
    /// For example, Syncthing moves Grace's text into a conflict file, and she saves again from the
    /// same window. Her new text includes the displaced one, so only the new one is a rival.
    private func isContinuedByItsAuthor(_ text: ConflictText) -> Bool {
        text.author != nil
            && (others + [current]).contains { later in
                later.author == text.author && later.ancestors.contains(text.key)
                    && !text.ancestors.contains(later.key)
            }
    }

    /// Whether another text of the conflict was made from this one, and so replaces it as a rival.
    ///
    /// A save that has overwritten a text is recorded as made from it, so only its own author
    /// continues a text that is marked as undone.
    private func hasSuccessor(_ text: ConflictText) -> Bool {
        let isUndone = conflict.undoneTexts.contains(text.key)
        return (others + [current]).contains { later in
            let mayContinue = !isUndone || later.author == text.author
            return mayContinue && conflict.hasLed(text, to: later)
        }
    }

    /// Whether an unrecorded save has changed the file. The file is then assumed to continue the
    /// only listed text that has no conflict file.
    ///
    /// For example, Ada's text is in the file, and Grace's in a conflict file. A program without a
    /// marker then changes the file. It probably began with Ada's text, which is therefore no
    /// rival.
    private var isFileEditedUnseen: Bool {
        current.lineage == nil && others.count == conflict.texts.count
            && others.count { $0.file == nil } == 1
    }

    // MARK: Resolving a rival

    /// The revision of the last save that both the file and a rival descend from.
    ///
    /// Returns nil if the recorded saves name the rival itself as the base. The texts would then
    /// not compete, so the record is wrong, and a merge would drop all the rival's changes.
    package func base(of rival: ConflictText) -> String? {
        guard let base = graph.commonBase(of: current.key, and: rival.key), base != rival.key else {
            return nil
        }
        // Both sides have changed the article. So if the file equals the base, an unrecorded save
        // has undone something, and a merge could bring that back.
        guard base != current.key else { return nil }
        // A save that has overwritten the base is recorded as made from it, but was not. A merge
        // would take the base's lost changes for that editor's own edit, and undo them again.
        guard !conflict.undoneTexts.contains(base) else { return nil }
        let sides = [(text: current, other: rival), (text: rival, other: current)]
        return sides.contains { mayHaveCut(from: $0.text, since: base, by: $0.other) } ? nil : base
    }

    /// Whether the other text's author may have had a part of this text, and removed it unrecorded.
    ///
    /// For example, Ada saves A, and then B with one more sentence. She cuts that sentence without
    /// a claim, which gives A again, and edits on. Grace edits B. The records name A as the base,
    /// so a merge would take the sentence for Grace's, and put it back.
    private func mayHaveCut(from text: ConflictText, since base: String, by other: ConflictText)
        -> Bool
    {
        // The known ancestors can end before the base, at a revision that was saved twice.
        let between = text.ancestors.prefix { $0 != base }
        if (between + [text.key]).contains(where: conflict.undoneTexts.contains) { return true }
        // The text's own author may have gone back to an earlier one, unless she has redone it.
        let last = saves.last { [$0.revision, $0.base].contains(text.key) }
        if let last, text.ancestors.contains(last.revision) { return true }
        guard text.ancestors.contains(base) else { return false }
        return saves.contains { between.contains($0.revision) && TextAuthor($0.by) == other.author }
    }

    /// Returns a rival's position in the list, such as "1 of 2"; nil if it is the only rival.
    package func position(of rival: ConflictText, in words: Wording = .terminal) -> String? {
        guard rivals.count > 1, let index = rivals.firstIndex(where: { $0.key == rival.key }) else {
            return nil
        }
        return words.t(
            "{number} of {total}", ["number": "\(index + 1)", "total": "\(rivals.count)"])
    }

    /// The result of discarding a rival, or of merging it with the file's text into a new revision.
    package func resolution(of rival: ConflictText, into result: String? = nil, at time: Timestamp)
        -> Resolution
    {
        let merged = result == nil ? nil : rival.key
        let result = result ?? current.revision
        let remaining = rivals.map(\.key).filter { $0 != rival.key }
        let fileLine = ([current.key] + current.ancestors).filter { !$0.isEmpty && $0 != rival.key }
        let rivalLine = [rival.key] + rival.ancestors.prefix { !fileLine.contains($0) }
        // Resolving the last rival also resolves every other listed text.
        let rest = others.filter { remaining.isEmpty && !rivalLine.contains($0.key) }
        let ended = rivalLine + rest.filter { $0.file != nil }.map(\.key)
        let continued =
            fileLine + rest.map(\.key).filter { !fileLine.contains($0) }
            + rivalLine.filter { $0 == result }

        return Resolution(
            article: article, ended: ended.filter { !remaining.contains($0) && $0 != result },
            continued: continued.filter { !remaining.contains($0) }, result: result, at: time,
            merged: merged)
    }

    /// The texts whose conflict files a merge makes obsolete: the rival, and earlier texts of the
    /// two authors.
    package func textsEnded(byMerging rival: ConflictText, _ resolution: Resolution)
        -> [ConflictText]
    {
        [rival]
            + others.filter {
                $0.file != nil && $0.key != rival.key && resolution.ended.contains($0.key)
            }
    }

    /// Whether a revision is one of the conflict's texts.
    func lists(_ revision: String) -> Bool { conflict.texts.contains { $0.revision == revision } }
}

extension OpenConflict {
    /// Whether `later` is known to be made from `text`.
    ///
    /// The recorded ancestry is not trusted if `later` has a different author, who also has an
    /// unrelated text in the conflict. For example, if Grace saves over Ada's text in a program
    /// without a marker, Ada's text is wrongly recorded as the base.
    func hasLed(_ text: ConflictText, to later: ConflictText) -> Bool {
        // Data stored before 0.12.0 can list a text among its own ancestors.
        guard text.key != later.key else { return false }
        let hasOtherStart = texts.contains {
            $0.author == later.author && $0.author != text.author && $0.key != later.key
                && !$0.isOnlyTheFile && !later.ancestors.contains($0.key)
        }
        return later.ancestors.contains(text.key) && !hasOtherStart
    }
}
