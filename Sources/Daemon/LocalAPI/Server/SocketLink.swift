package import BylineClient
internal import Glibc
package import Logging
internal import PrivateFiles

/// A symbolic link to the daemon's socket in the user's runtime directory. That is the usual place
/// for a socket, and openapi.yaml offers the path to programs.
package struct SocketLink {
    private let link: PinnedFile

    /// Creates the link if the home has a path for it. A failure is only logged: the daemon works
    /// without the link.
    package init?(for home: HomeLocation, logger: Logger) {
        guard let path = home.socketLink, path != home.socket else { return nil }
        do {
            try Self.create(at: path, to: home.socket)
        } catch {
            logger.notice(
                "\(path) is not linked to the socket: \(error); connect to \(home.socket)")
            return nil
        }
        link = PinnedFile(path)
    }

    /// Removes the link, unless another daemon has replaced it.
    package func remove() { link.remove() }

    private static func create(at path: String, to target: String) throws {
        let directory = String(path[..<(path.lastIndex(of: "/") ?? path.endIndex)])
        guard mkdir(directory, 0o700) == 0 || errno == EEXIST else { throw Self.systemError }
        try PrivateFile.checkDirectory(directory)
        var status = stat()
        if lstat(path, &status) == 0 {
            guard [S_IFLNK, S_IFSOCK].contains(status.st_mode & S_IFMT) else {
                throw Obstacle("another file has that name")
            }
            guard !hasListener(at: path) else { throw Obstacle("another daemon listens there") }
            unlink(path)
        }
        guard symlink(target, path) == 0 else { throw Self.systemError }
    }

    private static func hasListener(at path: String) -> Bool {
        let descriptor = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_NONBLOCK.rawValue), 0)
        defer { close(descriptor) }
        // EAGAIN: the listener's backlog is full.
        return UnixAddress(path)?.with { connect(descriptor, $0, $1) == 0 || errno == EAGAIN }
            ?? false
    }

    private static var systemError: Obstacle { Obstacle(String(cString: strerror(errno))) }
}
