internal import CAttributes
internal import Documents
internal import Glibc

extension Files {
    /// Gives a new file the group, the ACL and the permissions of an original, so that no more
    /// users can read it. Returns false, with `errno` set, if that fails.
    ///
    /// - Parameter adjust: changes the original's permissions.
    package static func copyAccess(
        of original: String, to file: Int32, adjust: (UInt32) -> UInt32 = { $0 }
    ) -> Bool {
        var old = stat()
        var new = stat()
        guard stat(original, &old) == 0 else { return false }
        // Colleagues on a share write through the file's group.
        _ = fchown(file, .max, old.st_gid)
        var mode = adjust(old.st_mode & 0o777)
        // Another group gets only what everybody has.
        let hasOtherGroup = fstat(file, &new) != 0 || new.st_gid != old.st_gid
        if var list = AccessList(.access, of: original) {
            // With an ACL, the mode's group bits are its mask, which named colleagues need.
            if hasOtherGroup { list.restrictOwningGroup() }
            guard list.apply(to: file) else { return false }
        } else {
            if hasOtherGroup { mode &= 0o707 | mode << 3 & 0o070 }
            // The directory's default ACL may have given it one.
            fremovexattr(file, AccessList.Kind.access.rawValue)
        }
        // FAT and some shares have fixed permissions, and refuse this.
        fchmod(file, mode)
        return true
    }

    /// Whether a file has the group and the ACL entries that a new file in its directory gets.
    static func hasUsualGroups(_ path: String) -> Bool {
        let parent = Path.split(path).directory
        var file = stat()
        var directory = stat()
        guard stat(path, &file) == 0, stat(parent, &directory) == 0,
            file.st_gid == (directory.st_mode & S_ISGID == 0 ? getegid() : directory.st_gid)
        else { return false }
        let usual = AccessList(.inherited, of: parent)?.groupClass ?? []
        // A default ACL that names nobody gives a new file none.
        return AccessList(.access, of: path).map { $0.groupClass == usual } ?? (usual.count <= 1)
    }
}
