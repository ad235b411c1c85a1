internal import DurableFiles
internal import Glibc
internal import SystemPackage

/// Reads and writes files with the system's own calls, which keep names byte for byte.
package enum Files {
    /// One name in a directory.
    package struct Entry {
        package let name: String
        package let isDirectory: Bool
        package let isFile: Bool
        package let inode: UInt64
    }

    /// A directory's entries, and how many were left out because their names are not UTF-8.
    package static func list(_ path: String) throws(FolderError) -> (
        entries: [Entry], undecodable: Int
    ) {
        guard let directory = opendir(path) else { throw FolderError(cannot: "read \(path)") }
        defer { closedir(directory) }
        var entries = [Entry]()
        var undecodable = 0
        let offset = MemoryLayout<dirent>.offset(of: \.d_name) ?? 0
        func next() -> UnsafeMutablePointer<dirent>? {
            errno = 0
            return readdir(directory)
        }
        while let entry = next() {
            let characters = (UnsafeRawPointer(entry) + offset).assumingMemoryBound(to: CChar.self)
            guard let name = String(validatingCString: characters) else {
                undecodable += 1
                continue
            }
            guard name != ".", name != ".." else { continue }
            let type = Int(entry.pointee.d_type)
            // Some network file systems do not say what an entry is.
            let metadata = type == DT_UNKNOWN ? FileMetadata(Path.join(path, name)) : nil
            entries.append(
                Entry(
                    name: name, isDirectory: metadata?.isDirectory ?? (type == DT_DIR),
                    isFile: metadata?.isFile ?? (type == DT_REG), inode: UInt64(entry.pointee.d_ino)
                ))
        }
        guard errno == 0 else { throw FolderError(cannot: "read \(path)") }
        return (entries, undecodable)
    }

    /// Whether a path is known not to exist, as opposed to being unreachable.
    package static func isMissing(_ path: String) -> Bool {
        access(path, F_OK) != 0 && [ENOENT, ENOTDIR, ESTALE].contains(errno)
    }

    /// Whether a path fails because of its server.
    package static func isUnreachable(_ path: String) -> Bool {
        access(path, F_OK) != 0 && serverErrors.contains(errno)
    }

    /// Whether a path's server responds. It asks for the free space, which is never cached.
    @Sendable package static func askForFreeSpace(_ path: String) -> Bool {
        var status = statvfs()
        return statvfs(path, &status) == 0 || !serverErrors.contains(errno)
    }

    /// A file server that takes longer to answer counts as gone.
    package static let serverAnswer = Duration.seconds(3)

    /// The errors of a network file system that has given up on its server.
    package static let serverErrors = [EHOSTDOWN, EHOSTUNREACH, ENOTCONN, ETIMEDOUT, EAGAIN, EIO]

    /// The names in a directory; none if it cannot be read.
    package static func names(in path: String) -> [String] {
        (try? list(path))?.entries.map(\.name) ?? []
    }

    /// Hands a regular file's bytes to `body` in pieces, up to a limit.
    package static func stream(
        _ path: String, limit: Int = .max, _ body: (UnsafeRawBufferPointer) -> Void
    ) throws(FolderError) {
        // Without O_NONBLOCK, a named pipe would block the call.
        let file = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)
        guard file >= 0 else { throw FolderError(cannot: "read \(path)") }
        defer {
            // The cifs client keeps a closed file open on the server, unless it has seen a request
            // about the file's locks. This process has none, so the request changes nothing else.
            var range = flock(
                l_type: Int16(F_UNLCK), l_whence: Int16(SEEK_SET), l_start: 0, l_len: 1, l_pid: 0)
            _ = fcntl(file, F_SETLK, &range)
            close(file)
        }
        var status = stat()
        guard fstat(file, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
            throw FolderError("\(path) is not a regular file; replace it with one")
        }
        var buffer = [UInt8](repeating: 0, count: min(limit, 128 * 1_024))
        var left = limit
        while left > 0 {
            let count = Glibc.read(file, &buffer, min(left, buffer.count))
            if count == 0 { return }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw FolderError(cannot: "read \(path)") }
            buffer.withUnsafeBytes { body(UnsafeRawBufferPointer(rebasing: $0[..<count])) }
            left -= count
        }
    }

    package static func read(_ path: String, limit: Int) throws(FolderError) -> [UInt8] {
        var bytes: [UInt8] = []
        try stream(path, limit: limit) { bytes += $0 }
        return bytes
    }

    /// A small text file; nil if it cannot be read.
    package static func text(of path: String, limit: Int = 4_096) -> String? {
        (try? read(path, limit: limit)).map { String(decoding: $0, as: UTF8.self) }
    }

    package static func target(of link: String) -> String? {
        var buffer = [CChar](repeating: 0, count: Int(PATH_MAX))
        let count = readlink(link, &buffer, buffer.count)
        guard count >= 0 else { return nil }
        return String(decoding: buffer[..<count].map(UInt8.init(bitPattern:)), as: UTF8.self)
    }

    package static var ownProgram: String { target(of: "/proc/self/exe") ?? "byline" }

    /// Writes all bytes; false with `errno` set if that fails.
    package static func write(_ bytes: UnsafeRawBufferPointer, to file: Int32) -> Bool {
        (try? FileDescriptor(rawValue: file).writeAll(bytes)) != nil
    }

    /// Writes bytes, and waits for the disk, so that a power cut leaves no empty file. A share may
    /// refuse to sync, which is no error.
    package static func writeAndSync(_ bytes: [UInt8], to file: Int32) -> Bool {
        guard bytes.withUnsafeBytes({ write($0, to: file) }) else { return false }
        return fsync(file) == 0 || ![EIO, ENOSPC, EDQUOT].contains(errno)
    }

    /// Writes bytes into a regular file if it is empty.
    package static func fill(_ path: String, with bytes: [UInt8]) throws(FolderError) {
        guard let metadata = FileMetadata(path), metadata.isFile, metadata.size == 0 else { return }
        let file = open(path, O_WRONLY | O_NOFOLLOW | O_CLOEXEC)
        guard file >= 0 else { throw FolderError(cannot: "write \(path)") }
        defer { close(file) }
        guard writeAndSync(bytes, to: file) else { throw FolderError(cannot: "write \(path)") }
    }

    /// Creates a file that must not exist yet. A failure leaves nothing behind.
    ///
    /// - Parameter fill: writes to the descriptor; false with `errno` set if that fails.
    package static func create(
        _ path: String, mode: UInt32, fill: (Int32) throws(FolderError) -> Bool
    ) throws(FolderError) {
        let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode)
        guard file >= 0 else { throw FolderError(cannot: "create \(path)") }
        defer { close(file) }
        do throws(FolderError) {
            guard try fill(file) else { throw FolderError(cannot: "write \(path)") }
        } catch {
            unlink(path)
            throw error
        }
    }

    package static func create(_ path: String, _ bytes: [UInt8], mode: UInt32 = 0o666)
        throws(FolderError)
    {
        try create(path, mode: mode) { file in bytes.withUnsafeBytes { write($0, to: file) } }
    }

    /// Replaces a file in one step, so that no reader or crash sees half of it.
    package static func replace(_ path: String, with bytes: [UInt8], mode: UInt32)
        throws(FolderError)
    {
        do {
            try DurableFile.replace(path, with: bytes, mode: mode)
        } catch {
            errno = error.code
            throw FolderError(cannot: "write \(path)")
        }
    }

    /// Overwrites an existing file, which keeps its name all the while.
    package static func overwrite(_ path: String, with bytes: [UInt8]) throws(FolderError) {
        let file = open(path, O_WRONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK)
        guard file >= 0 else { throw FolderError(cannot: "write \(path)") }
        defer { close(file) }
        guard bytes.withUnsafeBytes({ write($0, to: file) }), ftruncate(file, bytes.count) == 0
        else { throw FolderError(cannot: "write \(path)") }
    }

    /// Creates a directory and those above it, for this user alone.
    package static func makeDirectory(_ path: String) throws(FolderError) {
        for directory in Path.ancestors(from: path).reversed()
        where FileMetadata(directory) == nil && mkdir(directory, 0o700) != 0 && errno != EEXIST {
            throw FolderError(cannot: "create \(directory)")
        }
    }
}
