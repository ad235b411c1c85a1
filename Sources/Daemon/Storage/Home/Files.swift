internal import Glibc
internal import PrivateFiles
internal import SystemPackage

/// File operations for the home directory, with errors that name the file.
enum Files {
    static func exists(_ path: String) throws(StorageError) -> Bool {
        try status(of: path) != nil
    }

    /// Returns the file's size in bytes, or nil if it does not exist.
    static func size(of path: String) throws(StorageError) -> Int? {
        try status(of: path).map { Int($0.st_size) }
    }

    /// Returns whether a directory exists at `path`. Throws if another kind of file is there.
    static func directoryExists(_ path: String) throws(StorageError) -> Bool {
        guard let status = try status(of: path) else { return false }
        guard status.st_mode & S_IFMT == S_IFDIR else { throw .notADirectory(path: path) }
        return true
    }

    /// Creates a directory and any missing parents, with mode 0700.
    static func makeDirectory(_ path: String) throws(StorageError) {
        guard try !directoryExists(path) else { return }
        let above = parent(of: path)
        try makeDirectory(above)
        // Another process may have created it since the check.
        guard mkdir(path, 0o700) == 0 || errno == EEXIST else {
            throw .file(path: path, operation: .makeDirectory, errno: errno)
        }
        try syncDirectory(above)
    }

    /// Checks that a directory belongs to this user, and that no other user can replace it.
    static func requireOwnDirectory(_ path: String) throws(StorageError) {
        do { try PrivateFile.checkDirectory(path) } catch { throw .exposed(error) }
    }

    /// Checks that a file, if it exists, belongs to this user. With `isSecret`, other users must
    /// not be able to read it.
    static func requireOwn(_ path: String, isSecret: Bool) throws(StorageError) {
        do { _ = try PrivateFile.check(path, isSecret: isSecret) } catch { throw .exposed(error) }
    }

    /// Checks that a file or directory is readable and writable.
    static func requireWritable(_ path: String) throws(StorageError) {
        guard access(path, R_OK | W_OK) == 0 else {
            throw .file(path: path, operation: .write, errno: errno)
        }
    }

    /// Returns whether the file's disk, or this user's quota on it, lacks the space that SQLite
    /// needs to open a database.
    static func isDiskFull(at path: String) -> Bool {
        var disk = statvfs()
        guard statvfs(parent(of: path), &disk) == 0 else { return false }
        return UInt64(disk.f_bavail) * UInt64(disk.f_frsize) < StorageLimits.sharedMemoryBytes
            || isQuotaExceeded(beside: path)
    }

    /// SQLite reports an exceeded quota as a general I/O error, and `statvfs` does not show quotas.
    /// A trial write finds them on every file system; NFS reports them only at `fsync`.
    private static func isQuotaExceeded(beside path: String) -> Bool {
        var name = Array((path + ".XXXXXX").utf8CString)
        let descriptor = mkstemp(&name)
        guard descriptor >= 0 else { return errno == EDQUOT }
        defer { close(descriptor) }
        unlink(name)
        let zeros = [UInt8](repeating: 0, count: Int(StorageLimits.sharedMemoryBytes))
        // SQLite writes with this system call too.
        let file = FileDescriptor(rawValue: descriptor)
        let isWritten = (try? file.writeAll(toAbsoluteOffset: 0, zeros)) != nil
        return !(isWritten && fsync(descriptor) == 0) && errno == EDQUOT
    }

    /// Opens a file with close-on-exec set. The caller closes the descriptor.
    static func open(
        _ path: String, _ flags: Int32, mode: mode_t = 0o600
    ) throws(StorageError) -> Int32 {
        let descriptor = Glibc.open(path, flags | O_CLOEXEC, mode)
        guard descriptor >= 0 else { throw .file(path: path, operation: .open, errno: errno) }
        return descriptor
    }

    /// Writes all bytes at the descriptor's position, and syncs the file to disk.
    static func write(
        _ bytes: [UInt8], to descriptor: Int32, path: String
    ) throws(StorageError) {
        guard (try? FileDescriptor(rawValue: descriptor).writeAll(bytes)) != nil else {
            throw .file(path: path, operation: .write, errno: errno)
        }
        guard fsync(descriptor) == 0 else {
            throw .file(path: path, operation: .sync, errno: errno)
        }
    }

    /// Reads up to `limit` bytes at the descriptor's position.
    static func read(
        upTo limit: Int, from descriptor: Int32, path: String
    ) throws(StorageError) -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: limit)
        let count = Glibc.read(descriptor, &bytes, limit)
        guard count >= 0 else { throw .file(path: path, operation: .read, errno: errno) }
        return Array(bytes[..<count])
    }

    /// Creates an empty file with mode 0600 unless it exists. SQLite gives its auxiliary files the
    /// same mode.
    static func makePrivate(_ path: String) throws(StorageError) {
        try requireOwn(path, isSecret: false)
        close(try open(path, O_RDWR | O_CREAT | O_NOFOLLOW))
        try syncDirectory(parent(of: path))
    }

    /// Syncs a directory's entries to disk.
    static func syncDirectory(_ path: String) throws(StorageError) {
        let descriptor = try open(path, O_RDONLY | O_DIRECTORY)
        defer { close(descriptor) }
        guard fsync(descriptor) == 0 else {
            throw .file(path: path, operation: .sync, errno: errno)
        }
    }

    /// Returns the absolute path, without trailing slashes.
    static func absolute(_ path: String) -> String {
        var bytes = Array(path.utf8)
        if bytes.first != slash, let here = getcwd(nil, 0) {
            bytes = Array(String(cString: here).utf8) + [slash] + bytes
            free(here)
        }
        while bytes.count > 1 && bytes.last == slash { bytes.removeLast() }
        return String(decoding: bytes, as: UTF8.self)
    }

    static func parent(of path: String) -> String {
        // Search bytes, because a slash and a following combining accent form one `Character`.
        guard let last = path.utf8.lastIndex(of: slash), last > path.startIndex else { return "/" }
        return absolute(String(path[..<last]))
    }

    /// Returns the last component of a path.
    static func name(of path: String) -> String {
        String(
            decoding: path.utf8.split(separator: slash).last.map(Array.init) ?? [], as: UTF8.self)
    }

    private static let slash = UInt8(ascii: "/")

    private static func status(of path: String) throws(StorageError) -> stat? {
        var status = stat()
        guard stat(path, &status) != 0 else { return status }
        switch errno {
        case ENOENT: return nil
        case ENOTDIR: throw .notADirectory(path: parent(of: path))
        default: throw .file(path: path, operation: .open, errno: errno)
        }
    }
}
