package import BylineClient

/// One competing text of a conflict, with its author, time, location and ancestors.
package struct ConflictText: Codable, Hashable, Sendable {
    private enum CodingKeys: String, CodingKey {
        case revision, localAuthor, at, file, directory, lineage, ancestry, origin, isBesideFile
        case authorName = "author"
        case storedTitle = "name"
    }

    package let revision: String?
    /// The ``author`` if that is a colleague, stored under the key that every version of Byline
    /// reads.
    private var authorName: String?
    /// The ``author`` if that is this editor or her agent.
    private var localAuthor: TextAuthor?
    package var at: Timestamp?
    /// The name of the sync tool's conflict file that contains this text.
    package var file: String?
    /// The conflict file's directory, if the article has since moved to another one.
    package var directory: String?
    /// The revisions of the text's known ancestors, nearest first.
    var lineage: [String]?
    /// The save records from which ``lineage`` was computed. They move to the ``OpenConflict`` when
    /// this text is added to it.
    var ancestry: Ancestry?
    var origin: TextOrigin?
    /// The text's English title, which records stored by versions up to 0.12.0 have instead of an
    /// ``origin``.
    private var storedTitle: String?
    /// Whether this text is in the conflict only because the article's file contained it when a
    /// sync tool created a conflict file.
    var isBesideFile: Bool?

    package init(_ revision: String?, author: TextAuthor? = nil, at: Timestamp? = nil) {
        self.revision = revision
        self.author = author
        self.at = at
    }

    package init(_ save: Revision) {
        self.init(save.revision, author: TextAuthor(save.by), at: save.at)
        lineage = save.base.map { [$0] }
        ancestry = Ancestry([save])
    }

    /// Creates the text with this revision, and takes its author and ancestors from the recorded
    /// saves.
    ///
    /// - Parameter base: the revision that the text was made from, if its save is not recorded.
    package init(_ revision: String?, madeFrom base: String? = nil, among saves: [Revision]) {
        self = saves.last { $0.revision == revision }.map(Self.init) ?? Self(revision)
        var ancestry = Ancestry(saves)
        if let revision, let base { ancestry.add(line: [revision, base]) }
        self.ancestry = ancestry
        lineage = nil
        extendLineage(from: SaveGraph(ancestry))
    }

    package var author: TextAuthor? {
        get { localAuthor ?? authorName.map(TextAuthor.init(stored:)) }
        set {
            authorName = nil
            localAuthor = nil
            if case .colleague(let name) = newValue {
                authorName = name
            } else {
                localAuthor = newValue
            }
        }
    }

    /// Whether both texts have the same author or, if neither has an author, the same origin.
    func hasSameSource(as other: Self) -> Bool {
        guard author == other.author else { return false }
        return author != nil || originTitle(.terminal) == other.originTitle(.terminal)
    }

    /// Identifies the text within its conflict.
    package var key: String { revision ?? file ?? "" }
    package var isOwn: Bool { author == .thisEditor }
    package var isOnlyTheFile: Bool { isBesideFile == true }
    var ancestors: [String] { lineage ?? [] }

    /// Returns the member who is the ``author``.
    package func member(among members: [Presence]) -> Presence? {
        members.first {
            $0.isSelf ? isOwn : author == .colleague(name: "\($0.editor) on \($0.device)")
        }
    }

    /// Returns the text's name for messages, such as "your version (09:12)".
    package func label(now: Timestamp) -> String { label(Wording(terminalAbout: "", now: now)) }

    package func label(_ wording: Wording) -> String {
        guard let at else { return title(wording) }
        return "\(title(wording)) (\(wording.time(at)))"
    }

    private func title(_ wording: Wording) -> String {
        if isOwn { return wording.t("your version") }
        if let name = author?.name(in: wording) {
            return wording.t("the version of {name}", ["name": name])
        }
        if let title = originTitle(wording) { return title }
        return file == nil
            ? wording.t("the article's current version") : wording.t("the replaced version")
    }

    private func originTitle(_ wording: Wording) -> String? {
        (storedTitle.flatMap(TextOrigin.init(stored:)) ?? origin)?.title(wording) ?? storedTitle
    }

    /// Fills in missing details from another record of the same text.
    mutating func learn(from other: Self) {
        author = author ?? other.author
        at = at ?? other.at
        if origin == nil, storedTitle == nil {
            origin = other.origin
            storedTitle = other.storedTitle
        }
        if other.file != nil {
            file = other.file
            directory = other.directory
        }
        if other.ancestors.count > ancestors.count { lineage = other.lineage }
        if !other.isOnlyTheFile { isBesideFile = nil }
    }

    /// Replaces this text's list of ancestors with the graph's, if the graph knows more of them.
    mutating func extendLineage(from graph: SaveGraph) {
        let found = graph.lineage(of: key)
        if found.count > ancestors.count { lineage = found }
    }

    /// If `earlier` is an ancestor of this text, appends its ancestors to this text's lineage.
    mutating func inherit(from earlier: Self) {
        guard let index = ancestors.firstIndex(of: earlier.key),
            index + earlier.ancestors.count >= ancestors.count
        else { return }
        let all = ancestors[...index] + earlier.ancestors
        // If the list is too long, keep the oldest ancestors: a common base is likely among them.
        lineage = Array(all.suffix(DocumentLimits.lineage))
    }
}

extension TrackedFile {
    /// Returns the conflict text for a revision, with the details of its recorded save if there is
    /// one.
    ///
    /// - Parameters:
    ///   - base: the revision that the text was made from, if a marker or a report has shown it.
    ///   - origin: names the text if its author is unknown.
    func text(
        _ revision: String?, by author: TextAuthor? = nil, from base: String? = nil,
        origin: TextOrigin? = nil
    ) -> ConflictText {
        let saves = recordedSaves + [lock?.lastRevision].compactMap(\.self)
        var text = ConflictText(revision, madeFrom: base, among: saves)
        text.author = text.author ?? author
        text.origin = origin
        text.at = text.at ?? Timestamp(since1970: now.wall)
        return text
    }

    /// Returns the conflict text for the holder's revision: the one that she opened, or saved last.
    func heldText(_ revision: String?) -> ConflictText {
        var text = text(revision, origin: lock.map { .held(by: TextAuthor($0.holder)) })
        if text.author == nil { text.at = lock?.since ?? text.at }
        return text
    }

    /// Stores two different texts as a conflict. Call it before alerting the editor to them.
    mutating func storeConflict(_ one: ConflictText, _ other: ConflictText) {
        guard one.revision != nil, other.revision != nil, one.revision != other.revision else {
            return
        }
        emit(.storeConflict([one, other]))
    }
}
