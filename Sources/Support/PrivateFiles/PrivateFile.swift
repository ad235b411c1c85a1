internal import Glibc

/// Checks that no other user of this machine can tamper with a file, as OpenSSH does before it
/// trusts one (`StrictModes` in sshd_config(5)).
///
/// Check a file's directory first. If no other user can write to the directory, none can replace
/// the file between its check and its use.
public enum PrivateFile {
    /// Checks a directory's owner and mode, and that no other user can replace it.
    ///
    /// - Parameter path: An absolute path.
    /// - Throws: ``ExposedFile``. A missing directory is not an error.
    public static func checkDirectory(_ path: String) throws(ExposedFile) {
        guard let resolved = realpath(path, nil) else { return }
        defer { free(resolved) }
        // Check both paths, because a symbolic link can be replaced as well as its target.
        for route in [path, String(cString: resolved)] {
            for above in directories(above: route) {
                guard let status = status(at: above, stat) else { continue }
                guard isTrusted(status.st_uid) || status.st_uid == rootsUser else {
                    let user = status.st_uid
                    throw ExposedFile(above, isRoot ? .anotherUsersHome(user) : .foreignAbove(user))
                }
                // In a sticky directory, such as /tmp, users can rename only their own files.
                guard status.st_mode & S_ISVTX == 0 else { continue }
                let isOpenToGroup = isOpen(status, to: S_IWGRP) && !isPrivate(status.st_gid)
                guard !isOpenToGroup, !isOpen(status, to: S_IWOTH) else {
                    throw ExposedFile(above, .writableAbove(status.st_mode & 0o7777))
                }
            }
        }
        guard let status = status(at: path, stat) else { return }
        // Advising root to take the directory over would lock its user out.
        if isRoot, status.st_uid != 0 { throw ExposedFile(path, .anotherUsersHome(status.st_uid)) }
        try check(status, at: path, against: writing)
    }

    /// Checks the owner and mode of a regular file. Symbolic links are rejected.
    ///
    /// - Parameter isSecret: Whether other users must also be unable to read it.
    /// - Returns: Whether the file exists.
    public static func check(_ path: String, isSecret: Bool) throws(ExposedFile) -> Bool {
        guard let status = status(at: path, lstat) else { return false }
        guard status.st_mode & S_IFMT != S_IFLNK else { throw ExposedFile(path, .link) }
        guard status.st_mode & S_IFMT == S_IFREG else { throw ExposedFile(path, .notAFile) }
        try check(status, at: path, against: isSecret ? S_IRWXG | S_IRWXO : writing)
        return true
    }

    private static var isRoot: Bool { geteuid() == 0 }

    private static let writing = S_IWGRP | S_IWOTH

    private static func check(
        _ status: stat, at path: String, against bits: mode_t
    ) throws(ExposedFile) {
        guard isTrusted(status.st_uid) else { throw ExposedFile(path, .foreign(status.st_uid)) }
        guard !isOpen(status, to: bits) else {
            let mode = status.st_mode & 0o7777
            throw ExposedFile(path, bits == writing ? .writable(mode) : .readable(mode))
        }
    }

    private static func isOpen(_ status: stat, to bits: mode_t) -> Bool {
        status.st_mode & bits != 0
    }

    /// Root can do anything anyway.
    private static func isTrusted(_ user: uid_t) -> Bool { user == geteuid() || user == 0 }

    /// The apparent owner of root's files. It is `nobody` in a user namespace that does not map
    /// root, as in a systemd unit with `PrivateUsers=`. Other users' files appear to have the same
    /// owner there, but an attacker who could replace the user's home directory would control the
    /// user's programs anyway.
    private static var rootsUser: uid_t { status(at: "/proc", stat)?.st_uid ?? 0 }

    /// Returns whether a group is this user's private group, which many systems create
    /// (`usergroups` in pam_umask(8)). On those systems `~/.local` may be group-writable.
    private static func isPrivate(_ group: gid_t) -> Bool {
        let hasHerNumber = group == getegid() && group == geteuid()
        return hasHerNumber || group == namesakeGroup
    }

    /// This user's primary group, if it has her name and lists nobody else.
    private static let namesakeGroup: gid_t? = {
        guard let user = getpwuid(geteuid())?.pointee else { return nil }
        let name = String(cString: user.pw_name)
        guard let group = getgrgid(user.pw_gid)?.pointee, String(cString: group.gr_name) == name
        else { return nil }
        var members = group.gr_mem
        while let member = members?.pointee {
            guard String(cString: member) == name else { return nil }
            members = members?.successor()
        }
        return group.gr_gid
    }()

    private static func status(
        at path: String, _ statFunction: (UnsafePointer<CChar>, UnsafeMutablePointer<stat>) -> Int32
    ) -> stat? {
        var status = stat()
        return statFunction(path, &status) == 0 ? status : nil
    }

    /// Returns the ancestors of `path`, from the root down. Searches bytes, because a slash and a
    /// following combining accent form one `Character`.
    private static func directories(above path: String) -> [String] {
        let bytes = Array(path.utf8)
        return bytes.indices.filter { bytes[$0] == UInt8(ascii: "/") }
            .map { String(decoding: bytes[..<max($0, 1)], as: UTF8.self) }
    }
}
