package import BylineClient

/// The competing texts of one article, until a person has resolved each of them.
package struct OpenConflict: Codable, Hashable, Sendable {
    package let article: String
    package private(set) var texts: [ConflictText] = []
    /// The keys of texts removed from ``texts``, so that a repeated message does not add them
    /// again.
    private var resolved: [String] = []
    /// The resolved texts that were merged or discarded. Nil in data stored before 0.10.0.
    private var ended: [String]? = []
    // Ancestry and merges are kept after the conflict closes, because a later conflict may need
    // them to find its base. Both are nil in data stored before 0.11.0.
    private var storedAncestry: Ancestry?
    private var storedMerges: [Merge]?
    /// The revision and author of each text that is or was part of the conflict.
    private var authors: [ConflictText]?
    /// The stamp of each member's latest ``ChangeMessage``. Nil in data stored before 0.12.0.
    private var noticeStamps: [String: UInt64]?
    /// The stored value of ``undoneTexts``, which is nil in data stored before 0.17.0.
    private var undone: [String]?

    package init(of article: String) { self.article = article }

    package var isOpen: Bool { !texts.isEmpty }
    package var endedTexts: [String] { ended ?? resolved }
    package var merges: [Merge] { storedMerges ?? [] }

    /// The revisions of the texts that are not this editor's. A text without an author may be hers
    /// if it is listed only because the file had it beside a conflict file.
    package var othersRevisions: [String] {
        texts.filter { text in
            let mayBeOwn = text.isOnlyTheFile && text.author == nil
            return !text.isOwn && !mayBeOwn
        }.compactMap(\.revision)
    }

    /// The revisions of the texts whose changes an editor may have removed again.
    ///
    /// The daemon's records do not show such a removal if her save of a known revision was dropped,
    /// or if her watcher missed the text.
    var undoneTexts: [String] { undone ?? [] }

    private var ancestry: Ancestry {
        storedAncestry ?? texts.reduce(into: Ancestry()) { $0.add(line: [$1.key] + $1.ancestors) }
    }

    /// The author of a text that is, or was, part of this conflict.
    package func author(of revision: String) -> TextAuthor? {
        ((authors ?? []) + texts).last { $0.revision == revision && $0.author != nil }?.author
    }

    /// Builds the graph from the conflict's stored ancestry and the daemon's recorded saves.
    func graph(with saves: [Revision]) -> SaveGraph {
        var all = ancestry
        all.add(Ancestry(saves))
        return SaveGraph(all, merges: merges)
    }

    /// The revisions that a comparison or a merge may need.
    package var neededRevisions: [String] {
        let shared = texts.flatMap(\.ancestors).filter { revision in
            texts.count { $0.ancestors.contains(revision) } > 1
        }
        let graph = graph(with: [])
        let bases = texts.flatMap { one in
            texts.compactMap { graph.commonBase(of: one.key, and: $0.key) }
        }
        return texts.compactMap(\.revision) + bases + shared + texts.compactMap(\.lineage?.last)
    }

    package func text(now: Timestamp) -> String {
        let labels = texts.map { $0.label(now: now) + ($0.file.map { " in \($0)" } ?? "") }
        return "\(article) has a conflict between \(labels.joined(separator: " and ")). "
            + "Resolve it with `byline merge` or `byline compare`"
    }

    // MARK: New texts

    /// Adds competing texts. An author's later text replaces the earlier text that it continues.
    package mutating func add(_ new: [ConflictText]) {
        let displaced = new.filter { $0.file != nil }
        let isPast = { [self] (text: ConflictText) in
            resolved.contains(text.key) && !texts.contains { $0.key == text.key }
        }
        if displaced.isEmpty {
            let others = new.filter { !isPast($0) }
            let isRepeated = others.allSatisfy { text in texts.contains { $0.key == text.key } }
            guard !isRepeated || others.count == new.count else { return }
        } else {
            guard !displaced.allSatisfy({ endedTexts.contains($0.key) }) else { return }
        }
        remember(new)
        let earlier = texts
        let replaceable = earlier.map(\.key).filter { key in
            displaced.isEmpty || !new.contains { $0.key == key }
        }
        let hasNewSave = new.contains { text in
            !text.ancestors.isEmpty && !earlier.contains { $0.key == text.key }
        }
        for text in new {
            // A text without known ancestors may not continue its author's earlier text. For
            // example, Grace's script changes the file, Ada saves over that, and the script runs
            // again. The script's second text was made from Ada's, and lacks the changes of its
            // first.
            let mayStartAgain = hasNewSave && displaced.isEmpty && text.ancestors.isEmpty
            add(text, replacing: mayStartAgain ? [] : replaceable)
        }
        guard !displaced.isEmpty else { return }
        // The sync tool has moved the article's former text into a conflict file, so its old entry
        // in the list is obsolete.
        let former = earlier.filter { old in
            old.isOnlyTheFile && !new.contains { $0.key == old.key }
        }
        for text in former { removeUnlessOverwritten(text, by: new) }
    }

    /// Removes the article's former text from the list, unless a save has overwritten it.
    ///
    /// For example, a sync tool replaces Grace's text with Ada's, and Grace saves again from her
    /// open window. No file has Ada's text now, so the list must keep it.
    private mutating func removeUnlessOverwritten(_ former: ConflictText, by new: [ConflictText]) {
        guard let index = texts.firstIndex(of: former) else { return }
        let isOverwritten = new.contains { current in
            current.file == nil && !current.ancestors.contains(former.key)
                && current.author != former.author
                && new.contains { $0.file != nil && current.ancestors.contains($0.key) }
        }
        if isOverwritten { texts[index].isBesideFile = nil } else { texts.remove(at: index) }
    }

    /// Stores the texts' ancestry and authors, because the daemon keeps only the latest saves.
    private mutating func remember(_ new: [ConflictText]) {
        var all = ancestry
        for text in new {
            if let records = text.ancestry {
                all.add(records)
            } else {
                all.add(line: [text.key] + text.ancestors)
            }
        }
        all.trim(
            keeping: (texts + new + (authors ?? []).suffix(DocumentLimits.recentTexts)).map(\.key))
        storedAncestry = all
        let named = (texts + new).filter { $0.author != nil }.map {
            ConflictText($0.revision, author: $0.author)
        }
        authors = Self.limited((authors ?? []) + named, to: DocumentLimits.lineage)
    }

    package mutating func markUndone(_ revisions: [String]) {
        let new = revisions.filter { !undoneTexts.contains($0) }
        if !new.isEmpty { undone = Self.limited(undoneTexts + new, to: DocumentLimits.recentTexts) }
    }

    /// Records a merge. Call this before writing the merged file, so that the watcher recognizes
    /// the new text.
    package mutating func record(_ merge: Merge, by author: TextAuthor) {
        var result = ConflictText(merge.result, author: author)
        result.lineage = [merge.file]
        remember(merge.result == merge.file ? [] : [result])
        storedMerges = Self.limited(merges + [merge], to: DocumentLimits.merges)
    }

    private mutating func add(_ text: ConflictText, replacing replaceable: [String]) {
        if let index = texts.firstIndex(where: { $0.key == text.key }) {
            return texts[index].learn(from: text)
        }
        var text = text
        text.ancestry = nil
        text.author = text.author ?? author(of: text.key)
        for old in texts { text.inherit(from: old) }
        let siblings = texts.indices.filter {
            replaceable.contains(texts[$0].key) && areOneLine(texts[$0], text)
        }
        // If the new text's ancestors are unknown, assume that it continues its author's latest
        // text.
        let sibling = text.ancestors.isEmpty ? siblings.last : siblings.first
        guard let sibling else { return texts.append(text) }
        let old = texts[sibling]
        if isEarlier(text, than: old) {
            guard text.file == nil else { return texts.append(text) }
            texts[sibling].inherit(from: text)
            forget([text.key])
        } else if old.file == nil {
            if !old.isOnlyTheFile { text.isBesideFile = nil }
            texts[sibling] = text
            forget([old.key])
        } else {
            texts.append(text)
        }
    }

    /// Whether one text continues the other. Two texts by the same author are assumed to do so,
    /// unless the later text's lineage shows a different base.
    private func areOneLine(_ one: ConflictText, _ other: ConflictText) -> Bool {
        guard one.hasSameSource(as: other) else { return false }
        let (first, last) = isEarlier(other, than: one) ? (other, one) : (one, other)
        if last.ancestors.contains(first.key) { return true }
        // Two texts of unknown origin, such as a script's, are unrelated if somebody has saved over
        // the first text in between.
        let wasOverwritten = texts.contains {
            !$0.ancestors.isEmpty && !$0.ancestors.contains(first.key) && isEarlier(first, than: $0)
        }
        let hasUnknownOrigin = last.ancestors.isEmpty && last.author == nil
        if hasUnknownOrigin, wasOverwritten { return false }
        // A merged text is an ancestor of the merge, although no lineage lists it.
        let starts = first.ancestors + merges.filter { $0.result == first.key }.map(\.other)
        let hasDifferentBase = last.ancestors.contains { revision in
            starts.contains(revision) || texts.contains { $0.key == revision }
        }
        return !hasDifferentBase
    }

    private func isEarlier(_ text: ConflictText, than other: ConflictText) -> Bool {
        if text.ancestors.contains(other.key) { return false }
        if other.ancestors.contains(text.key) { return true }
        guard let time = text.at, let otherTime = other.at else { return false }
        return time < otherTime
    }

    // MARK: Other machines

    /// The ancestry of this editor's texts, to send to colleagues; nil if she has nothing to
    /// tell them.
    package var report: AncestryReport? {
        let own = texts.filter(\.isOwn).map { text in
            var bare = ConflictText(text.revision)
            bare.lineage = text.lineage.map { Array($0.prefix(1)) }
            return bare
        }
        let hasCut = isOpen && undone != nil
        guard !own.isEmpty || hasCut else { return nil }
        return AncestryReport(article: article, texts: own, ancestry: ancestry, undone: undone)
    }

    /// Records a member's ``ChangeMessage`` by its Lamport stamp, and returns whether it is new.
    ///
    /// A restarted daemon delivers the last day's messages again. For example, Grace has
    /// overwritten Ada's text twice. A repeated first message would make Grace's first text look
    /// like her latest, and so remove her second text from the list.
    package mutating func recordNotice(stamp: UInt64, from member: String) -> Bool {
        var stamps = noticeStamps ?? [:]
        if let latest = stamps[member], stamp <= latest { return false }
        stamps[member] = stamp
        noticeStamps = stamps
        return true
    }

    /// Stores the save history that a colleague has sent, without opening a conflict. Reported
    /// texts that have no known author are attributed to the sender.
    package mutating func apply(_ report: AncestryReport, by sender: TextAuthor) {
        markUndone(report.undone ?? [])
        remember(
            report.texts.map { text in
                var named = ConflictText(text.revision, author: author(of: text.key) ?? sender)
                named.ancestry = report.ancestry
                return named
            })
        for index in texts.indices where texts[index].author == nil {
            texts[index].author = author(of: texts[index].key)
        }
    }

    // MARK: Removing texts

    /// Removes from the conflict each text whose conflict file has been deleted.
    package mutating func keepFiles(where exists: (ConflictText) -> Bool) {
        let gone = texts.filter { $0.file != nil && !exists($0) }
        guard !gone.isEmpty else { return }
        end(gone.map(\.key))
        closeUnlessDisputed()
    }

    /// Records that a person has merged or discarded a text, here or on another machine.
    package mutating func apply(_ resolution: Resolution, by author: TextAuthor) {
        if let merge = resolution.merge { record(merge, by: author) }
        end(resolution.ended)
        let isContinued = { (text: ConflictText) in
            resolution.continued.contains(text.key) && text.key != resolution.result
        }
        if texts.contains(where: isContinued), let revision = resolution.result {
            var result = ConflictText(revision, author: author, at: resolution.at)
            result.lineage = resolution.continued.filter { $0 != revision }
            result.isBesideFile = texts.filter(isContinued).allSatisfy(\.isOnlyTheFile) ? true : nil
            texts.removeAll(where: isContinued)
            if let index = texts.firstIndex(where: { $0.key == revision }) {
                if !result.isOnlyTheFile { texts[index].isBesideFile = nil }
            } else {
                texts.append(result)
            }
        }
        forget(resolution.continued)
        var file = ConflictText(resolution.result, author: author, at: resolution.at)
        file.lineage = resolution.continued.filter { $0 != resolution.result }
        closeUnlessDisputed(with: file)
    }

    /// After a rename, moves the texts to the conflict stored under the article's new name.
    ///
    /// - Parameter directory: the article's directory before the rename.
    package mutating func move(to other: inout OpenConflict, from directory: String) {
        other.end(endedTexts)
        other.forget(resolved)
        other.storedAncestry = other.ancestry
        other.storedAncestry?.add(ancestry)
        other.markUndone(undoneTexts)
        other.storedMerges = Self.limited(other.merges + merges, to: DocumentLimits.merges)
        other.authors = Self.limited(
            (other.authors ?? []) + (authors ?? []), to: DocumentLimits.lineage)
        for var text in texts where !other.endedTexts.contains(text.key) {
            if text.file != nil { text.directory = text.directory ?? directory }
            other.add(text, replacing: [])
        }
        if other.texts.count < 2 { other.close() }
        close()
    }

    /// Closes the conflict unless at least two texts still compete.
    ///
    /// - Parameter file: the article's text, which counts even if it is not listed yet. For
    ///   example, Ada discards the first of two rivals. The other one still competes with her file.
    private mutating func closeUnlessDisputed(with file: ConflictText? = nil) {
        if let file, hasLastRival(of: file) {
            if let index = texts.firstIndex(where: { $0.key == file.key }) {
                texts[index].isBesideFile = nil
            } else {
                texts.append(file)
            }
        }
        let lines = texts.filter { text in
            !text.isOnlyTheFile && !texts.contains { hasLed(text, to: $0) }
        }
        let hasDisplacedRival = texts.count >= 2 && texts.contains { $0.file != nil }
        let isDisputed = lines.count >= 2 || hasDisplacedRival
        if !isDisputed { close() }
    }

    /// Whether exactly one rival of the file's text is left, which would be lost from view if the
    /// conflict closed.
    ///
    /// It is false if the list has both the file's text and a conflict file, because those keep the
    /// conflict open anyway.
    private func hasLastRival(of file: ConflictText) -> Bool {
        let others = texts.filter { $0.key != file.key }
        guard file.revision != nil, others.count == 1, let rival = others.first else {
            return false
        }
        if rival.file != nil, texts.count > 1 { return false }
        return !rival.isOnlyTheFile && !rival.ancestors.contains(file.key)
    }

    package mutating func close() { forget(exchange(&texts, with: []).map(\.key)) }

    private mutating func end(_ keys: [String]) {
        texts.removeAll { keys.contains($0.key) }
        ended = Self.limited(endedTexts + keys)
        forget(keys)
    }

    private mutating func forget(_ keys: [String]) {
        ended = endedTexts
        resolved = Self.limited(resolved + keys)
    }

    /// Removes duplicates, and returns at most the last `count` items.
    private static func limited<Item: Hashable>(
        _ items: [Item], to count: Int = DocumentLimits.resolvedTexts
    ) -> [Item] {
        var seen: Set<Item> = []
        return items.filter { seen.insert($0).inserted }.suffix(count)
    }
}
