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
    public var isOnNetwork: Bool { Self.isOnNetwork(root) }

    static func isOnNetwork(_ path: String) -> Bool {
        let mounts = Files.text(of: "/proc/self/mounts", limit: FolderLimits.settingsBytes) ?? ""
        return isOnNetwork(path, mounts: mounts)
    }

    /// - Parameter mounts: a table in the format of fstab(5).
    static func isOnNetwork(_ path: String, mounts: String) -> Bool {
        var type: Substring = ""
        var depth = 0
        for line in mounts.split(separator: "\n") {
            let fields = line.split(separator: " ")
            guard fields.count > 2 else { continue }
            let point = fields[1].split(separator: "\\040", omittingEmptySubsequences: false)
                .joined(separator: " ")
            guard point == path || Path.relative(path, to: point) != nil, point.count >= depth
            else { continue }
            (type, depth) = (fields[2], point.count)
        }
        // What changes behind a FUSE driver is not reported either.
        return ["nfs", "cifs", "smb", "9p", "ceph", "afs", "virtiofs", "vboxsf", "fuse."]
            .contains(where: type.hasPrefix) || type == "fuse"
    }
}
