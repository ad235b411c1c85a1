internal import Glibc

/// An exclusive lock on a home, held from `Home.lock()` until it is released or goes out of scope.
/// The kernel releases it when the process dies, so a leftover lock file is harmless.
public struct HomeLock: ~Copyable, Sendable {
    private let descriptor: Int32

    /// Acquires the lock, and writes the process id and host name to the lock file.
    init(home: String, path: String) throws(StorageError) {
        // The file is overwritten, so it must belong to the daemon's user.
        try Files.requireOwn(path, isSecret: false)
        let descriptor = try Files.open(path, O_RDWR | O_CREAT | O_NOFOLLOW)
        do throws(StorageError) {
            try HomeLock.take(descriptor, home: home, path: path)
        } catch {
            close(descriptor)
            throw error
        }
        self.descriptor = descriptor
    }

    deinit {
        close(descriptor)
    }

    public consuming func release() {}

    /// This machine's host name. A home on a network file system may be locked by another machine.
    static let machine: String = {
        var name = [CChar](repeating: 0, count: 256)
        guard gethostname(&name, name.count - 1) == 0 else { return "unknown" }
        return String(
            decoding: name.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self)
    }()

    /// Reads a lock file: the process id, and the machine's name unless it is this machine's.
    static func owner(in descriptor: Int32, path: String) -> (pid: Int32?, otherMachine: String?) {
        let bytes = (try? Files.read(upTo: 300, from: descriptor, path: path)) ?? []
        let words = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isWhitespace)
        let name = words.dropFirst().first.map(String.init)
        return (words.first.flatMap { Int32($0) }, name == machine ? nil : name)
    }

    private static func take(
        _ descriptor: Int32, home: String, path: String
    ) throws(StorageError) {
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
            guard errno == EWOULDBLOCK else {
                throw .file(path: path, operation: .lock, errno: errno)
            }
            let (pid, machine) = owner(in: descriptor, path: path)
            if let machine { throw .lockedElsewhere(home: home, machine: machine) }
            throw .locked(home: home, pid: pid)
        }
        guard ftruncate(descriptor, 0) == 0 else {
            throw .file(path: path, operation: .write, errno: errno)
        }
        try Files.write(Array("\(getpid()) \(machine)\n".utf8), to: descriptor, path: path)
    }
}
