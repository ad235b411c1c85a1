internal import CAttributes
internal import Documents
internal import Glibc

extension Files {
    private static let accessList = "system.posix_acl_access"
    /// `XATTR_SIZE_MAX`.
    private static let attributeBytes = 65_536

    /// Gives a new file the group, the ACL and the permissions of an original, so that no more
    /// users can read it. Returns false, with `errno` set, if that fails.
    ///
    /// - Parameter adjust: changes the original's permissions.
    package static func copyAccess(
        of original: String, to file: Int32, adjust: (mode_t) -> mode_t = { $0 }
    ) -> Bool {
        var old = stat()
        var new = stat()
        guard stat(original, &old) == 0 else { return false }
        // Colleagues on a share write through the file's group.
        _ = fchown(file, .max, old.st_gid)
        var mode = adjust(old.st_mode & 0o777)
        // Another group gets only what everybody has.
        if fstat(file, &new) != 0 || new.st_gid != old.st_gid { mode &= 0o707 | mode << 3 & 0o070 }
        var list = [UInt8](repeating: 0, count: attributeBytes)
        let count = getxattr(original, accessList, &list, list.count)
        if count > 0 {
            guard fsetxattr(file, accessList, list, count, 0) == 0 else { return false }
        } else {
            // The directory's default ACL may have given it one.
            fremovexattr(file, accessList)
        }
        // FAT and some shares have fixed permissions, and refuse this.
        fchmod(file, mode)
        return true
    }
}
