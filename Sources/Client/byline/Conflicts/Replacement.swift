internal import DocumentIO
internal import Documents
internal import Glibc

/// Replaces a held document with a text that the editor has accepted.
struct Replacement {
    private let file: FolderFile
    private let versions: VersionStore
    /// The text that the document must still have.
    let original: VersionStore.Version

    /// Keeps the document's text. This machine holds its lock, and no program is saving it.
    init(of file: FolderFile, keepingIn versions: VersionStore) throws(FolderError) {
        (self.file, self.versions) = (file, versions)
        original = try versions.keep(file.path, of: file.article, because: .opened)
    }

    /// Keeps the text that is replaced, and then writes the new one under the document's name.
    func write(_ text: [UInt8]) throws(FolderError) {
        guard access(file.path, W_OK) == 0, let stamp = FileStamp(file.path) else {
            throw FolderError(cannot: "write \(file.path)")
        }
        let name = ".byline-\(getpid()).tmp"
        let temporary = Path.join(Path.split(file.path).directory, name)
        unlink(temporary)
        defer { unlink(temporary) }
        var status = stat()
        stat(file.path, &status)
        try Files.create(temporary, mode: 0o600) { descriptor in
            // Colleagues on a share write through the file's group.
            _ = fchown(descriptor, .max, status.st_gid)
            fchmod(descriptor, stamp.mode & 0o777)
            return text.withUnsafeBytes { Files.write($0, to: descriptor) }
                && fsync(descriptor) == 0
        }
        let found = try versions.keep(file.path, of: file.article, because: .replaced)
        guard found.digest == original.digest else {
            throw FolderError(
                "\(file.article) has changed since you began, so nothing was written; begin again")
        }
        guard rename(temporary, file.path) == 0 else {
            throw FolderError(cannot: "write \(file.path)")
        }
    }
}

extension VersionStore {
    /// Keeps a file that no program is saving as a version of an article.
    @discardableResult
    func keep(_ path: String, of article: String, because reason: VersionReason)
        throws(FolderError) -> Version
    {
        do {
            let content = try capture(path, size: FileStamp(path)?.size ?? 0, isIdle: true)
            let kept = { versions(of: article).last { $0.digest == content.digest } }
            if reason != .opened || kept() == nil {
                try keep(content, of: article, because: reason)
            }
            if let version = kept() { return version }
        } catch {
            throw FolderError("no version of \(path) can be kept, so nothing changes: \(error)")
        }
        throw FolderError("the kept version of \(path) has gone; try again")
    }
}
