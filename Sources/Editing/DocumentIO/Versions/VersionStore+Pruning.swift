public import BylineClient
internal import Documents
internal import Glibc

extension VersionStore {
    /// Deletes what is too old or too much in a home, unless a running watcher does that, or the
    /// editor's limits cannot be read.
    public static func pruneUnlessWatched(at home: HomeLocation) {
        guard let lock = try? SingleInstanceLock(home: home),
            let settings = try? FolderSettings.load(from: home)
        else { return }
        withExtendedLifetime(lock) {
            VersionStore(in: home.state, limits: settings.versions).prune(sparing: [])
            DocumentNotes(in: home.state).prune()
        }
    }

    /// Deletes what is too old or too much, except what an open conflict needs.
    ///
    /// The articles share the room. For example, Ada saves a layout of 45 MiB until the room is
    /// full. Its own older versions then go, and the texts of other articles stay.
    ///
    /// - Parameter inUse: the digests of captured content that may still be kept.
    package func prune(sparing inUse: Set<String>, at now: Timestamp = .now) {
        var room = Double(limits.totalMiB) * 1_048_576
        var kept = Set<String>()
        var expired = Set<String>()
        let needed = Set(conflicts.all.flatMap(\.conflict.neededRevisions))
        let all = Files.names(in: articles).flatMap {
            Self.withShares(versions(in: Path.join(articles, $0)))
        }
        for (version, _) in all.sorted(by: { ($0.share, $1.version.at) < ($1.share, $0.version.at) }
        ) {
            let bytes = kept.contains(version.digest) ? 0 : Double(version.bytes)
            let days = Double(now.milliseconds - version.at.milliseconds) / 86_400_000
            let fits = bytes <= max(room, 0) && days <= Double(limits.days)
            if fits || needed.contains(version.revision) {
                room -= bytes
                kept.insert(version.digest)
            } else {
                unlink(version.path)
                // This fails unless the version was its article's last.
                rmdir(Path.split(version.path).directory)
                expired.insert(version.digest)
            }
        }
        for name in Files.names(in: objects) where !kept.contains(name) && !inUse.contains(name) {
            let object = Path.join(objects, name)
            if expired.contains(name) || !isBeingKept(object, at: now) { unlink(object) }
        }
    }

    /// Deletes captured content at once, unless it has become a version.
    package func discard(_ digest: String) {
        let object = Path.join(objects, digest)
        var status = stat()
        if stat(object, &status) == 0, status.st_nlink == 1 { unlink(object) }
    }

    /// Orders one article's versions by importance, and gives each the bytes that the article takes
    /// with it and all before it. A text that may exist nowhere else counts only in part.
    private static func withShares(_ versions: [Version]) -> [(version: Version, share: Int64)] {
        let newest = versions.reversed()
        var counted = Set<String>()
        var share = Int64(0)
        return (newest.filter(\.mayBeLastCopy) + newest.filter { !$0.mayBeLastCopy }).map {
            let bytes = $0.mayBeLastCopy ? $0.bytes / FolderLimits.lastCopyWeight : $0.bytes
            if counted.insert($0.digest).inserted { share += bytes }
            return ($0, share)
        }
    }

    /// Whether another process, such as `byline merge`, may be about to make an object a version.
    private func isBeingKept(_ object: String, at now: Timestamp) -> Bool {
        guard let written = FileMetadata(object)?.modified else { return false }
        return now.since1970 - written < FolderLimits.captureGrace
    }
}

extension VersionStore.Version {
    fileprivate var mayBeLastCopy: Bool { [.replaced, .conflicting, .unsaved].contains(reason) }
}
