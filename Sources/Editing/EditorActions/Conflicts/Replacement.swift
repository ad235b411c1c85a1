internal import DocumentIO
internal import DocumentNames
internal import Documents
internal import FileFacts
internal import Glibc
internal import SystemAccess
internal import SystemPackage

/// Replaces a held document with a text that the editor has accepted.
enum Replacement {
    private static let temporaryName = (prefix: ".byline-", suffix: ".tmp")

    /// Writes a temporary file beside the document, and renames it.
    ///
    /// - Parameter check: runs right before the rename. If it throws, the document is unchanged.
    static func write(
        _ text: [UInt8], to path: FilePath, notes: DocumentNotes, check: () throws -> Void
    ) throws {
        try path.require(.write)
        let directory = path.directory
        removeOldTemporaryFiles(in: directory)
        let temporary = directory.appending(
            "\(temporaryName.prefix)\(getpid())\(temporaryName.suffix)")
        try? temporary.remove()
        notes.registerTemporaryFile(temporary)
        defer {
            try? temporary.remove()
            notes.registerTemporaryFile(nil)
        }
        try temporary.create(mode: 0o600) { file throws(FileError) in
            try file.copyAccess(of: path)
            try file.write(text)
            try file.sync()
        }
        try check()
        try temporary.rename(to: path)
    }

    /// Removes those that no machine has a note of, such as the ones of Byline 0.10.0.
    private static func removeOldTemporaryFiles(in directory: FilePath) {
        for name in directory.names
        where name.between(temporaryName.prefix, temporaryName.suffix)?.allSatisfy(\.isNumber)
            == true
        {
            let path = directory.appending(name)
            if let metadata = FileMetadata(path),
                .wallClock - metadata.modified > ActionLimits.abandonedFile
            {
                try? path.remove()
            }
        }
    }
}

extension VersionStore {
    /// Keeps a file that no program is saving as a version of an article.
    @discardableResult
    func keep(_ path: FilePath, of article: String, because reason: VersionReason)
        throws(FileError) -> Version
    {
        do {
            let content = try capture(path, size: FileMetadata(path)?.size ?? 0, isIdle: true)
            let kept = { versions(of: article).last { $0.digest == content.digest } }
            if reason != .opened || kept() == nil {
                try keep(content, of: article, because: reason)
            }
            if let version = kept() { return version }
        } catch {
            throw FileError(
                "no version of \(path) can be kept, so nothing changes: \(error.cause)",
                command: error.command)
        }
        throw FileError("the kept version of \(path) no longer exists; try again")
    }
}
