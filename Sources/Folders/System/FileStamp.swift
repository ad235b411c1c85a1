public import BylineClient
internal import FoundationEssentials
internal import Glibc

/// What the file system says about a file. It changes whenever the file does.
struct FileStamp: Hashable, Sendable {
    /// What stays the same when a file is renamed.
    struct Identity: Hashable, Sendable {
        let device: UInt64
        let inode: UInt64
    }

    let identity: Identity
    let size: Int64
    /// When its bytes were written, since 1970. Sync tools carry this time over.
    let modified: Duration
    /// When it last changed in any way on this file system, since 1970.
    let changed: Duration
    let owner: uid_t
    let mode: mode_t

    /// Nil if there is no such file. A symbolic link is followed only on request.
    init?(_ path: String, followingLinks: Bool = false) {
        var status = stat()
        guard (followingLinks ? stat(path, &status) : lstat(path, &status)) == 0 else { return nil }
        identity = Identity(device: UInt64(status.st_dev), inode: UInt64(status.st_ino))
        size = Int64(status.st_size)
        (modified, changed) = (Duration(status.st_mtim), Duration(status.st_ctim))
        (owner, mode) = (status.st_uid, status.st_mode)
    }

    var isFile: Bool { mode & S_IFMT == S_IFREG }
    var isDirectory: Bool { mode & S_IFMT == S_IFDIR }
    var isLink: Bool { mode & S_IFMT == S_IFLNK }

    /// Whether this is that file under another name. A new file may reuse an inode.
    func isRename(of other: FileStamp) -> Bool {
        (identity, size, modified) == (other.identity, other.size, other.modified)
    }
}

extension Duration {
    /// The time since 1970.
    static var wallClock: Duration { Timestamp.now.since1970 }
}

extension Timestamp {
    /// The current time.
    public static var now: Timestamp { Timestamp(Date()) }

    init(since1970 time: Duration) {
        self.init(milliseconds: Int64(exactly: (time / .milliseconds(1)).rounded(.down)) ?? 0)
    }

    var since1970: Duration { .milliseconds(milliseconds) }
}
