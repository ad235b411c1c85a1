internal import Glibc
internal import Replication
internal import Wire

/// The member's private key file: the 32-byte Ed25519 seed (RFC 8032), with mode 0600. It is
/// written once and never replaced.
struct IdentityFile {
    let path: String

    /// Reads the identity.
    ///
    /// - Throws: `StorageError` if the file is missing, has the wrong size, or is accessible to
    ///   other users.
    func read() throws(StorageError) -> Identity {
        guard try Files.exists(path) else { throw .keyMissing(path: path) }
        try Files.requireOwn(path, isSecret: true)
        let descriptor = try Files.open(path, O_RDONLY | O_NOFOLLOW)
        defer { close(descriptor) }
        var status = stat()
        guard fstat(descriptor, &status) == 0 else {
            throw .file(path: path, operation: .read, errno: errno)
        }
        let size = Int(status.st_size)
        let bytes = try Files.read(upTo: Bytes32.count + 1, from: descriptor, path: path)
        guard size == bytes.count, let identity = try? Identity(seed: bytes) else {
            throw .keySize(path: path, bytes: size)
        }
        return identity
    }

    /// Atomically writes a new identity's key, unless an interrupted attempt already wrote it. The
    /// caller must hold the home's lock.
    ///
    /// - Throws: `StorageError.otherKey` if the file holds another identity's key.
    func write(_ identity: Identity) throws(StorageError) {
        guard try !Files.exists(path) else {
            let present = try read()
            guard present.member == identity.member else {
                throw .otherKey(path: path, holds: present.member)
            }
            return
        }
        let unfinished = path + ".new"
        // A temporary file from an interrupted attempt was never used as a key.
        unlink(unfinished)
        let descriptor = try Files.open(unfinished, O_WRONLY | O_CREAT | O_EXCL)
        defer { close(descriptor) }
        try Files.write(identity.seed, to: descriptor, path: unfinished)
        // Unlike `rename`, `link` never replaces an existing file.
        guard link(unfinished, path) == 0 else {
            throw .file(path: path, operation: .link, errno: errno)
        }
        unlink(unfinished)
        try Files.syncDirectory(Files.parent(of: path))
    }
}
