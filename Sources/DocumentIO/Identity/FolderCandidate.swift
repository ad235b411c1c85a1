internal import Documents

/// A directory that is about to be added as a folder.
public struct FolderCandidate: Sendable {
    /// The directory: absolute, without symbolic links.
    public let root: String
    /// The folder that it is already.
    public let existing: Folder?

    /// - Throws: unless it is a readable directory outside other folders.
    public init(_ directory: String) throws(FolderError) {
        root = Path.resolved(directory)
        guard !directory.isEmpty, FileStamp(root)?.isDirectory == true else {
            throw FolderError("\(directory) is not a directory; name the one that has the articles")
        }
        _ = try Files.list(root)
        existing = try Folder.at(root)
        if existing == nil, let outer = try Folder.containing(root) {
            throw FolderError(
                "\(root) is part of the folder \(outer.name); add \(outer.root) instead")
        }
    }

    /// The directory's own name.
    public var directoryName: String { Path.split(root).name }
    /// Whether it is on NFS, SMB or another network file system.
    public var isOnNetwork: Bool { Mount(of: root).isOnNetwork }
}
