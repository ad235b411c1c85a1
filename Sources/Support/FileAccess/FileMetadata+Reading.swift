internal import Glibc

extension FileMetadata {
    /// Nil if there is no such file. A symbolic link is followed only on request.
    package init?(_ path: String, followingLinks: Bool = false) {
        var status = stat()
        guard (followingLinks ? stat(path, &status) : lstat(path, &status)) == 0 else { return nil }
        self.init(
            identity: Identity(device: UInt64(status.st_dev), inode: UInt64(status.st_ino)),
            size: Int64(status.st_size), modified: Duration(status.st_mtim),
            changed: Duration(status.st_ctim))
        owner = status.st_uid
        mode = status.st_mode
    }

    package var isFile: Bool { mode & S_IFMT == S_IFREG }
    package var isDirectory: Bool { mode & S_IFMT == S_IFDIR }
    /// Whether some users may not read it.
    package var isPrivate: Bool { mode & S_IROTH == 0 }
    package var isLink: Bool { mode & S_IFMT == S_IFLNK }
}
