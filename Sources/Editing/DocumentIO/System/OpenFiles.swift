internal import DocumentNames
package import FileFacts
package import FolderIdentity
internal import Glibc
internal import SystemAccess
package import SystemPackage

/// The files that a process had open when they were listed. Nothing here touches a file, because
/// its server may be away.
package struct OpenFiles {
    private struct Descriptor {
        let path: String
        let infoPath: FilePath

        var isWritable: Bool {
            field("flags", radix: 8).map { $0 & UInt64(O_ACCMODE) != 0 } ?? false
        }

        var identity: FileMetadata.Identity? {
            guard let mount = field("mnt_id"), let inode = field("ino") else { return nil }
            return FileMetadata.Identity(device: mount, inode: inode)
        }

        private func field(_ name: String, radix: Int = 10) -> UInt64? {
            infoPath.text()?.split(separator: "\n").lazy
                .compactMap { String($0).between(name + ":\t", "") }.first
                .flatMap { UInt64($0, radix: radix) }
        }
    }

    private let descriptors: [Descriptor]

    init(of pid: Int32) {
        descriptors = FilePath("/proc/\(pid)/fd").names.compactMap { number in
            guard let path = FilePath("/proc/\(pid)/fd/\(number)").linkTarget, path.hasPrefix("/")
            else { return nil }
            return Descriptor(
                path: path.between("", " (deleted)") ?? path,
                infoPath: FilePath("/proc/\(pid)/fdinfo/\(number)"))
        }
    }

    /// Whether a folder's file is open, even one that was deleted, replaced or moved since.
    ///
    /// - Parameter known: the identity of the file that it had open before; it is updated.
    package func contains(
        _ path: String, in folder: Folder, forWriting: Bool = false,
        known: inout FileMetadata.Identity?
    ) -> Bool {
        let key = folder.key(folder.absolute(path).string)
        let counts = { (descriptor: Descriptor) in !forWriting || descriptor.isWritable }
        if let found = descriptors.first(where: { folder.key($0.path) == key && counts($0) }) {
            known = found.identity
            return true
        }
        return known != nil
            && descriptors.contains { [known] in $0.identity == known && counts($0) }
    }

    package func contains(_ path: String, in folder: Folder, forWriting: Bool = false) -> Bool {
        var identity: FileMetadata.Identity?
        return contains(path, in: folder, forWriting: forWriting, known: &identity)
    }

    /// The paths, in a folder, of the open markers, even if they were deleted since.
    package func markers(in folder: Folder) -> [String] {
        descriptors.compactMap { FilePath($0.path).relative(to: folder.root) }
            .filter { MarkerName(PathText.split($0).name) != nil }
    }

    /// Whether a temporary file is open in a directory, as during a save of LibreOffice.
    package func hasTemporaryFile(in directory: FilePath) -> Bool {
        descriptors.contains {
            PathText.split($0.path).directory == directory.string && $0.path.hasSuffix(".tmp")
        }
    }

    /// Whether the process uses a path to this directory that differs in letter case.
    package func misspells(_ directory: String, in folder: Folder) -> Bool {
        let own = folder.absolute(directory).string
        return folder.ignoresCase
            && descriptors.map { PathText.split($0.path).directory }
                .contains { $0 != own && folder.key($0) == folder.key(own) }
    }

    /// The open file that a sync tool has moved aside from a path, as an old version or a conflict.
    package func file(movedFrom path: String) -> FileMetadata.Identity? {
        let name = PathText.split(path).name
        let stem = String(name.dropLast(name.fileExtension.count + 1))
        let marks = ["~", ".sync-conflict-", " (conflicted copy"].map { stem + $0 }
        return descriptors.first { marks.contains(where: PathText.split($0.path).name.hasPrefix) }?
            .identity
    }
}
