public import BylineClient
internal import Crypto
public import Documents
internal import Glibc

/// This editor's private copies of files.
///
/// `objects/HASH` holds each distinct content once. A version is a hard link to its object, named
/// `articles/ARTICLE-KEY/TIME-REASON-HASH`, so there is no index that could be damaged. The name of
/// a save that was made without a lock or a marker ends in `-free`. A copy's execute bits record
/// the ``Readers`` of its file.
public struct VersionStore: Sendable {
    public struct Version: Encodable, Hashable, Sendable {
        /// Its revision, by which `byline restore` names it.
        public let revision: String
        /// When it was kept.
        public let at: Timestamp
        /// Why it was kept.
        public let reason: VersionReason
        public let bytes: Int64
        /// The author of a text that was part of a conflict, or of a merge.
        package var author: String?
        /// True if that author is this editor.
        package var own: Bool?
        /// True if it is the result of a merge.
        package var merged: Bool?
        package let digest: String
        package let path: String
        /// Whether it was saved while the article was free, by a program without a marker.
        package let isFree: Bool
        /// The fewest readers that a file with this text has had.
        let readers: Readers

        private enum CodingKeys: CodingKey { case revision, at, reason, bytes, author, own, merged }
    }

    let objects: String
    private let articles: String
    /// Has an empty file for each object that the watcher must discard once it does not need it.
    let deletions: String
    let conflicts: ConflictStore
    package var limits: VersionLimits

    public init(in home: String, limits: VersionLimits? = nil) {
        objects = Path.join(home, "versions/objects")
        articles = Path.join(home, "versions/articles")
        deletions = Path.join(home, "versions/deletions")
        conflicts = ConflictStore(in: home)
        self.limits = limits ?? VersionLimits()
    }

    /// An article's versions, the oldest first.
    public func versions(of article: String) -> [Version] { versions(in: directory(of: article)) }

    /// Reads a document without copying it; nil if that fails.
    ///
    /// - Parameter isIdle: see ``Files/stream(document:isIdle:limit:_:)``.
    package static func content(of path: String, isIdle: Bool) -> FileContent? {
        (try? hash(path, isIdle: isIdle, copyingTo: nil)).map { FileContent(digest: $0.digest) }
    }

    /// The revision of a document's first bytes, or of all if it has fewer.
    package static func revision(ofFirst count: Int64, in path: String) -> String? {
        var hasher = SHA256()
        let isRead: Void? = try? Files.stream(document: path, limit: Int(count)) {
            hasher.update(bufferPointer: $0)
        }
        return isRead.map { FileContent(digest: hasher.finalize().hexadecimal).revision }
    }

    /// Reads a document that may be opened at any time. Its bytes are nil if there are too many.
    package static func bytes(of path: String, limit: Int) -> (digest: String, bytes: [UInt8]?)? {
        var hasher = SHA256()
        var bytes = Optional([UInt8]())
        let isRead: Void? = try? Files.stream(document: path) { part in
            hasher.update(bufferPointer: part)
            if bytes?.count ?? 0 > limit { bytes = nil } else { bytes?.append(contentsOf: part) }
        }
        return isRead.map { (hasher.finalize().hexadecimal, bytes) }
    }

    /// Keeps text that a program has supplied.
    ///
    /// - Parameter readers: those of its file.
    package func keep(
        text bytes: [UInt8], of article: String, because reason: VersionReason, readers: Readers
    ) throws(FolderError) {
        let digest = SHA256.hash(data: bytes).hexadecimal
        let last = versions(of: article).last
        if let last, last.digest == digest { readers.restrict(copy: last.path) }
        guard last?.digest != digest || reason == .saved && last?.reason != .saved else { return }
        let directory = directory(of: article)
        try Files.makeDirectory(directory)
        let order = max(Timestamp.now.milliseconds, (last?.at.milliseconds ?? 0) + 1)
        // Write the version directly. A file in `objects` could be pruned by the watcher's process
        // before it is linked.
        let path = Path.join(directory, "\(order)-\(reason)-\(digest)")
        try Files.create(path, mode: 0o400) { file in
            fchmod(file, readers.modeOfCopy) == 0
                && bytes.withUnsafeBytes { Files.write($0, to: file) } && fsync(file) == 0
        }
    }

    /// Reads a file, and copies it unless it is too large. The copy lasts if ``keep`` is called.
    package func capture(_ path: String, size: Int64, isIdle: Bool = false) throws(FolderError)
        -> FileContent
    {
        var digest: String?
        do throws(FolderError) {
            guard Double(size) <= Double(limits.fileMiB) * 1_048_576 else {
                throw FolderError(
                    "it is larger than \(limits.fileMiB) MiB",
                    command: "raise the limit with `byline folder add --keep-file-mib`")
            }
            let metadata = FileMetadata(path)
            try Files.makeDirectory(objects)
            let temporary = Path.join(objects, "new-\(getpid())")
            unlink(temporary)
            defer { unlink(temporary) }
            try Files.create(temporary, mode: 0o400) { file throws(FolderError) in
                let result = try Self.hash(path, isIdle: isIdle, copyingTo: file)
                digest = result.digest
                return result.isCopied
            }
            let object = Path.join(objects, digest ?? "")
            guard link(temporary, object) == 0 || errno == EEXIST else {
                throw FolderError(cannot: "create \(object)")
            }
            // An object that was already there must now count as new to `prune`.
            utimes(object, nil)
            Readers(of: path, metadata).restrict(copy: object)
            return FileContent(digest: digest ?? "")
        } catch {
            if digest == nil { digest = try Self.hash(path, isIdle: isIdle, copyingTo: nil).digest }
            var content = FileContent(digest: digest ?? "")
            content.problem = error.description
            return content
        }
    }

    /// Makes captured content a version of an article. Opening a recent version adds nothing.
    package func keep(
        _ content: FileContent, of article: String, because reason: VersionReason,
        isFree: Bool = false, at time: Timestamp = .now
    ) throws(FolderError) {
        if let problem = content.problem { throw FolderError(problem) }
        if reason == .opened, isRecent(content, of: article, at: time) { return }
        let last = versions(of: article).last
        if last?.digest == content.digest, reason == last?.reason { return }
        let object = Path.join(objects, content.digest)
        let directory = directory(of: article)
        try Files.makeDirectory(directory)
        let order = max(time.milliseconds, (last?.at.milliseconds ?? 0) + 1)
        let name = "\(order)-\(reason)-\(content.digest)" + (isFree ? "-free" : "")
        let path = Path.join(directory, name)
        guard link(object, path) == 0 else { throw FolderError(cannot: "create \(path)") }
        let file = open(path, O_RDONLY | O_CLOEXEC)
        fsync(file)
        close(file)
    }

    /// Whether content was an article's last version at some time in the past day.
    package func isRecent(_ content: FileContent, of article: String, at now: Timestamp = .now)
        -> Bool
    {
        let all = versions(of: article)
        let today = all.count { $0.at.days(until: now) < 1 }
        return all.suffix(today + 1).contains { $0.digest == content.digest }
    }

    package func has(_ revision: String, of article: String) -> Bool {
        versions(of: article).contains { $0.revision == revision }
    }

    /// Deletes an autosave that the article's last version has made obsolete.
    package func dropAutosave(_ revision: String, of article: String) {
        guard let version = versions(of: article).dropLast().last, version.isFree,
            version.revision == revision,
            !conflicts.all.contains(where: { $0.conflict.neededRevisions.contains(revision) })
        else { return }
        unlink(version.path)
        // Pruning would spare the new object for a minute, and autosaves could fill the disk. Other
        // versions of that content have links of their own.
        unlink(Path.join(objects, version.digest))
    }

    /// The version of a text that this editor has saved.
    package func ownSave(_ revision: String, of article: String) -> Version? {
        versions(of: article).last { $0.revision == revision && $0.reason == .saved }
    }

    /// Keeps a version again, as replaced. That renews its age, and gives it priority when the
    /// room runs out.
    package func markReplaced(_ version: Version, of article: String) {
        let last = versions(of: article).last ?? version
        let order = max(Timestamp.now.milliseconds, last.at.milliseconds + 1)
        let name = "\(order)-\(VersionReason.replaced)-\(version.digest)"
        link(version.path, Path.join(directory(of: article), name))
    }

    /// Gives a renamed article the versions of its old name too.
    package func copyVersions(from old: String, to new: String) {
        let versions = versions(of: old)
        guard !versions.isEmpty, (try? Files.makeDirectory(directory(of: new))) != nil else {
            return
        }
        let staysInDirectory = Path.split(old).directory == Path.split(new).directory
        for version in versions {
            // Another directory may have another group.
            if version.readers == .group, !staysInDirectory {
                Readers.owner.restrict(copy: version.path)
            }
            link(version.path, Path.join(directory(of: new), Path.split(version.path).name))
        }
    }

    private func directory(of article: String) -> String {
        Path.join(articles, article.shortHash)
    }

    /// The versions of each article, the oldest first.
    var versionsByArticle: [[Version]] {
        Files.names(in: articles).map { versions(in: Path.join(articles, $0)) }
    }

    private func versions(in directory: String) -> [Version] {
        Files.names(in: directory).compactMap { name -> Version? in
            let parts = name.split(separator: "-")
            let path = Path.join(directory, name)
            guard parts.count == 3 || parts.count == 4, let time = Int64(parts[0]),
                let reason = VersionReason(rawValue: String(parts[1])),
                let metadata = FileMetadata(path)
            else { return nil }
            return Version(
                revision: String(parts[2].prefix(DocumentLimits.revisionDigits)),
                at: Timestamp(milliseconds: time), reason: reason, bytes: metadata.size,
                digest: String(parts[2]), path: path, isFree: parts.count == 4,
                readers: Readers(ofCopy: metadata))
        }.sorted { $0.at < $1.at }
    }

    /// A file's SHA-256. If the copy fails, `errno` says why.
    ///
    /// - Parameter isIdle: nil for a file of the store.
    static func hash(
        _ path: String, isIdle: Bool?, copyingTo file: Int32?
    ) throws(FolderError) -> (digest: String, isCopied: Bool) {
        var hasher = SHA256()
        var failure = Int32(0)
        let take = { (bytes: UnsafeRawBufferPointer) in
            hasher.update(bufferPointer: bytes)
            if let file, failure == 0, !Files.write(bytes, to: file) { failure = errno }
        }
        if let isIdle {
            try Files.stream(document: path, isIdle: isIdle, take)
        } else {
            try Files.stream(path, take)
        }
        let digest = hasher.finalize().hexadecimal
        errno = failure
        return (digest, failure == 0)
    }
}

extension Timestamp {
    func days(until later: Timestamp) -> Double {
        max(Double(later.milliseconds - milliseconds), 0) / 86_400_000
    }
}

extension [UInt8] {
    /// The revision of a file with these bytes.
    package var revision: String {
        FileContent(digest: SHA256.hash(data: self).hexadecimal).revision
    }
}
