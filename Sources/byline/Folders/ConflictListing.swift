internal import BylineClient
internal import DocumentIO
internal import Documents

/// An open conflict, with the place of each text.
struct ConflictListing: Encodable {
    struct Text: Encodable {
        enum Place: String, Encodable { case file, conflictFile, version, colleague }

        let place: Place
        let path: String?
        let revision: String?
        let author: String?
        let at: Timestamp?
        let label: String

        private enum CodingKeys: CodingKey { case place, path, revision, author, at }
    }

    let article: String
    let text: String
    let texts: [Text]

    /// The conflicts of a home, the newest first. Without a watcher, only the daemon knows a fork.
    static func all(in home: HomeLocation, of article: String? = nil) async throws -> [Self] {
        let store = ConflictStore(in: home.state)
        for notice in (try? await DaemonClient(socketPath: home.socket).notices()) ?? [] {
            store.note(notice)
        }
        guard !store.all.isEmpty else { return [] }
        let folders = try FolderSettings.load(from: home).folders.compactMap(\.folder)
        let away = folders.filter { !$0.isAvailable }
        return try store.all.filter { article ?? $0.conflict.article == $0.conflict.article }
            .compactMap { stored, known in
                let isAway = away.contains { $0.remainder(of: stored.article) != nil }
                let path =
                    known
                    ?? (isAway
                        ? nil
                        : folders.lazy.compactMap { $0.path(ofArticle: stored.article) }.first)
                var (conflict, current) = (stored, String?.none)
                if let path, !isAway {
                    let directory = Path.split(path).directory
                    conflict = try store.update(stored.article) {
                        $0.keepFiles { !Files.isMissing(Path.join(directory, $0)) }
                    }
                    current = VersionStore.content(of: path, isIdle: false)?.revision
                }
                return conflict.isOpen ? Self(conflict, at: path, holding: current, in: home) : nil
            }
    }

    private init(
        _ conflict: OpenConflict, at path: String?, holding current: String?, in home: HomeLocation
    ) {
        let versions = VersionStore(in: home.state).versions(of: conflict.article)
        (article, text) = (conflict.article, conflict.text(now: .now))
        texts = conflict.texts.map { text in
            let (place, found): (Text.Place, String?) =
                if let name = text.file {
                    (.conflictFile, path.map { Path.join(Path.split($0).directory, name) })
                } else if text.revision == current {
                    (.file, path)
                } else if let version = versions.last(where: { $0.revision == text.revision }) {
                    (.version, version.path)
                } else {
                    (.colleague, nil)
                }
            return Text(
                place: place, path: found, revision: text.revision, author: text.author,
                at: text.at, label: text.label(now: .now))
        }
    }
}
