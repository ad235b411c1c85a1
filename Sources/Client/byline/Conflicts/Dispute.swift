internal import BylineClient
internal import DocumentIO
internal import Documents

/// An open conflict, with the place of each text on this machine.
struct Dispute {
    enum Place: String, Encodable { case file, conflictFile, version, colleague }

    let entry: ConflictStore.Entry
    /// The article's file; nil while its folder is unavailable.
    let path: String?
    private(set) var rivalry: Rivalry
    private let saves: [Revision]
    private let home: HomeLocation

    var article: String { entry.conflict.article }

    /// The conflicts of a home, the newest first. Without a watcher, only the daemon knows a fork.
    static func all(in home: HomeLocation, of article: String? = nil) async throws -> [Self] {
        let (store, client) = (ConflictStore(in: home.state), DaemonClient(socketPath: home.socket))
        for notice in (try? await client.notices()) ?? [] { store.note(notice) }
        guard !store.all.isEmpty else { return [] }
        await store.synchronize(through: client)
        let folders = try FolderSettings.load(from: home).folders.compactMap(\.folder)
        let away = folders.filter { !$0.isAvailable }
        var found: [Self] = []
        for var entry in store.all where article ?? entry.conflict.article == entry.conflict.article
        {
            let name = entry.conflict.article
            var (path, revision) = (String?.none, String?.none)
            if !away.contains(where: { $0.remainder(of: name) != nil }) {
                path = entry.path ?? folders.lazy.compactMap { $0.path(ofArticle: name) }.first
                entry.path = path
                entry = try store.endDeletedTexts(of: entry)
                revision = path.flatMap { VersionStore.content(of: $0, isIdle: false) }?.revision
            }
            let list = try? await client.revisions(of: name)
            let saves = list?.saves ?? []
            let rivalry = Rivalry(
                entry.conflict, revision: revision ?? list?.last?.revision, saves: saves)
            guard !rivalry.rivals.isEmpty else { continue }
            found.append(Self(entry: entry, path: path, rivalry: rivalry, saves: saves, home: home))
        }
        return found
    }

    /// The conflict of a file or an article; nil if it has none.
    static func named(_ argument: String, in home: HomeLocation) async throws -> Self? {
        if let found = try await all(in: home, of: argument).first { return found }
        let article =
            try FolderFile.named(argument, in: home)?.article
            ?? (try? ArticleName.normalized(argument))
        guard let article, article != argument else { return nil }
        return try await all(in: home, of: article).first
    }

    static func required(_ argument: String, in home: HomeLocation) async throws -> Self {
        guard let found = try await named(argument, in: home) else {
            throw Failure(
                .other, "\(argument) has no open conflict; `byline conflicts` lists those that have"
            )
        }
        return found
    }

    /// Takes note of the revision that the file has now.
    mutating func follow(_ revision: String) {
        rivalry = Rivalry(entry.conflict, revision: revision, saves: saves)
    }

    // MARK: Its texts

    /// The text that an argument names by its revision or its conflict file.
    func rival(matching argument: String) -> ConflictText? {
        let matches = rivalry.rivals.filter {
            !argument.isEmpty && $0.key.hasPrefix(argument) || $0.file == argument
                || entry.conflictFile(of: $0) == Path.resolved(argument)
        }
        return matches.count == 1 ? matches[0] : nil
    }

    /// The text that an argument names, or else the next one that is on this machine.
    func rival(_ argument: String?) throws(Failure) -> ConflictText {
        let next = rivalry.rivals.first { place(of: $0).path != nil } ?? rivalry.rivals.first
        guard let found = argument.map(rival(matching:)) ?? next else {
            throw Failure(
                .other,
                "\"\(argument ?? "")\" is no text of the conflict of \(article); "
                    + "`byline conflicts` lists them")
        }
        return found
    }

    func place(of text: ConflictText) -> (kind: Place, path: String?) {
        if text.file != nil { return (.conflictFile, entry.conflictFile(of: text)) }
        if text.revision == rivalry.current.revision { return (.file, path) }
        return version(text.revision).map { (.version, $0) } ?? (.colleague, nil)
    }

    /// The path of a kept version.
    func version(_ revision: String?) -> String? {
        VersionStore(in: home.state).versions(of: article).last { $0.revision == revision }?.path
    }

    /// Such as "1 of 2"; nil for the only text that is left.
    func position(of rival: ConflictText) -> String? {
        guard rivalry.rivals.count > 1, let index = rivalry.rivals.firstIndex(of: rival) else {
            return nil
        }
        return "\(index + 1) of \(rivalry.rivals.count)"
    }

    func sides(with rival: ConflictText) throws(Failure) -> (file: TextFile, other: TextFile) {
        guard let path else { throw TextPair.unavailable(article) }
        guard let other = place(of: rival).path else {
            throw Failure(
                .other,
                "\(rival.label(now: .now)) of \(article) is not on this machine; wait until it has "
                    + "been synced, or ask its author for a copy")
        }
        return (
            TextFile(path: path, label: rivalry.current.label(now: .now)),
            TextFile(path: other, label: rival.label(now: .now))
        )
    }

    /// Ends a text, and returns a sentence about those that remain; nil if none does.
    ///
    /// - Parameter result: the revision into which it was merged.
    func resolve(_ rival: ConflictText, into result: String? = nil) async throws -> String? {
        let (store, client) = (ConflictStore(in: home.state), DaemonClient(socketPath: home.socket))
        // She cannot have seen a text that is only on a colleague's machine.
        let entry = try store.resolve(
            rivalry.resolution(of: rival, into: result, at: .now),
            isShared: result != nil || place(of: rival).path != nil)
        await store.synchronize(through: client)
        let others = rivalry.rivals.filter { $0.key != rival.key }.map { $0.label(now: .now) }
        guard entry.conflict.isOpen, !others.isEmpty else { return nil }
        let text = "\(article) still has a conflict with \(Phrases.list(others))".withoutControls
        var alert = FileAlert(.fileChanged, article: article, text: text)
        alert.conflict = true
        try? await client.alert(alert)
        return text
    }
}
