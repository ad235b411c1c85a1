package import BylineClient
package import Documents
internal import FoundationEssentials
internal import Glibc

/// The conflicts that this editor's processes have learned of, in one file for each article.
package struct ConflictStore: Sendable {
    private struct Entry: Codable, Equatable {
        var conflict: OpenConflict
        /// The article's file, if a process has named it.
        var path: String?
    }

    private let directory: String

    package init(in home: String) { directory = Path.join(home, "versions/conflicts") }

    /// The open conflicts, the newest first.
    package var all: [(conflict: OpenConflict, path: String?)] {
        let time = { (entry: Entry) in
            entry.conflict.texts.compactMap(\.at?.milliseconds).max() ?? 0
        }
        return Files.names(in: directory).filter(FileName.isDocument).sorted().compactMap(entry)
            .filter(\.conflict.isOpen)
            .sorted { time($0) > time($1) }.map { ($0.conflict, $0.path) }
    }

    /// Changes whenever a conflict does.
    package var stamp: FileStamp? { FileStamp(directory) }

    package func isOpen(_ article: String) -> Bool {
        entry(article.shortHash)?.conflict.isOpen == true
    }

    /// The texts of an article's conflict that has been resolved.
    package func mergedRevisions(of article: String) -> [String] {
        entry(article.shortHash).flatMap { $0.conflict.isOpen ? nil : $0.conflict.resolved } ?? []
    }

    /// Changes an article's conflict, and returns the result.
    @discardableResult
    package func update(
        _ article: String, at path: String? = nil, _ change: (inout OpenConflict) -> Void
    ) throws(FolderError) -> OpenConflict {
        try Files.makeDirectory(directory)
        // The watcher, language servers and commands all write here.
        let lock = open(directory, O_RDONLY | O_CLOEXEC)
        defer { close(lock) }
        flock(lock, LOCK_EX)
        let old = entry(article.shortHash) ?? Entry(conflict: OpenConflict(of: article))
        var new = Entry(conflict: old.conflict, path: path ?? old.path)
        change(&new.conflict)
        if new != old, let json = try? APICoding.encode(new) {
            try Files.replace(
                Path.join(directory, article.shortHash), with: Array(json), mode: 0o600)
        }
        return new.conflict
    }

    /// Records the daemon's notice of two saves from one base.
    package func note(_ event: Event) {
        guard event.conflict == true, let article = event.article, let saves = event.saves else {
            return
        }
        _ = try? update(article) { $0.add(saves.map(OpenConflict.Text.init)) }
    }

    private func entry(_ name: String) -> Entry? {
        Files.text(of: Path.join(directory, name), limit: FolderLimits.settingsBytes)
            .flatMap { try? APICoding.decode(Entry.self, from: Data($0.utf8)) }
    }
}
