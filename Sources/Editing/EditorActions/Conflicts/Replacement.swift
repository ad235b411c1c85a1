internal import DocumentIO
internal import Documents
internal import Glibc

/// Replaces a held document with a text that the editor has accepted.
enum Replacement {
    private static let temporaryName = (prefix: ".byline-", suffix: ".tmp")

    /// Writes a temporary file beside the document, and renames it.
    ///
    /// - Parameter check: runs right before the rename. If it throws, the document is unchanged.
    static func write(
        _ text: [UInt8], to path: String, notes: DocumentNotes, check: () throws -> Void
    ) throws {
        guard access(path, W_OK) == 0 else { throw FolderError(cannot: "write \(path)") }
        let directory = Path.split(path).directory
        removeOldTemporaryFiles(in: directory)
        let temporary = Path.join(
            directory, "\(temporaryName.prefix)\(getpid())\(temporaryName.suffix)")
        unlink(temporary)
        notes.registerTemporaryFile(temporary)
        defer {
            unlink(temporary)
            notes.registerTemporaryFile(nil)
        }
        try Files.create(temporary, mode: 0o600) { descriptor in
            Files.copyAccess(of: path, to: descriptor)
                && text.withUnsafeBytes { Files.write($0, to: descriptor) }
                && fsync(descriptor) == 0
        }
        try check()
        guard rename(temporary, path) == 0 else {
            throw FolderError(cannot: "write \(path)")
        }
    }

    /// Removes those that no machine has a note of, such as the ones of Byline 0.10.0.
    private static func removeOldTemporaryFiles(in directory: String) {
        for name in Files.names(in: directory)
        where name.between(temporaryName.prefix, temporaryName.suffix)?.allSatisfy(\.isNumber)
            == true
        {
            let path = Path.join(directory, name)
            if let metadata = FileMetadata(path),
                .wallClock - metadata.modified > ActionLimits.abandonedFile
            {
                unlink(path)
            }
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
            let content = try capture(path, size: FileMetadata(path)?.size ?? 0, isIdle: true)
            let kept = { versions(of: article).last { $0.digest == content.digest } }
            if reason != .opened || kept() == nil {
                try keep(content, of: article, because: reason)
            }
            if let version = kept() { return version }
        } catch {
            throw FolderError(
                "no version of \(path) can be kept, so nothing changes: \(error.cause)",
                command: error.command)
        }
        throw FolderError("the kept version of \(path) has gone; try again")
    }
}
