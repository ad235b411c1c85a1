internal import Glibc

/// The file that was at a path when this object was made.
///
/// A daemon's home may be moved aside while it runs, and another daemon may then use the same
/// paths. An open descriptor keeps the file system from giving the inode's number to a new file.
final class PinnedFile: Sendable {
    /// `O_PATH` (open(2)), which Swift's Glibc module lacks. It also opens sockets and links.
    private static let pathOnly: CInt = 0o10_000_000

    private let path: String
    private let descriptor: CInt

    /// Pins the file at `path`. For a symbolic link, it pins the link itself.
    init(_ path: String) {
        self.path = path
        descriptor = open(path, Self.pathOnly | O_NOFOLLOW | O_CLOEXEC)
    }

    deinit {
        if descriptor >= 0 { close(descriptor) }
    }

    /// Whether the path still names the same file.
    var isInPlace: Bool {
        var pinned = stat()
        var current = stat()
        return fstat(descriptor, &pinned) == 0 && lstat(path, &current) == 0
            && (pinned.st_dev, pinned.st_ino) == (current.st_dev, current.st_ino)
    }

    /// Removes the file, unless the path names another one by now.
    func remove() {
        if isInPlace { unlink(path) }
    }
}
