internal import Folders

/// A file as it was when its agent was told to read it, or reported a save.
struct AgentCopy {
    private let file: FolderFile
    private let revision: String?
    /// Stands in for the revision where the file must not be opened.
    private var listed: ListedFile?

    /// Nil for an article without a file, and while the file's server is away.
    init?(of file: FolderFile?) {
        guard let file, file.folder.isAvailable else { return nil }
        (self.file, revision, listed) = (file, FileContent(of: file)?.revision, ListedFile(file))
    }

    /// Returns whether the file is known to be unchanged.
    mutating func isCurrent() -> Bool {
        guard file.folder.isAvailable else { return false }
        listed?.refresh()
        return listed.map { !$0.hasChanged } ?? (FileContent(of: file)?.revision == revision)
    }
}
