internal import Glibc

/// Why something cannot be done with a folder or file.
public struct FolderError: Error, Hashable, CustomStringConvertible {
    /// The thing, the cause and the next step, without capital and period.
    public let description: String

    package init(_ description: String) { self.description = description }

    /// A system call's failure, such as "cannot read /a: Permission denied; check its permissions".
    package init(cannot action: String) {
        let code = errno
        let remedy =
            switch code {
            case EACCES, EPERM: "check the permissions"
            case EROFS: "mount it writable"
            case ENOSPC, EDQUOT: "free some disk space"
            case ENOENT, ENOTDIR: "check the path"
            default: "check the disk or the share"
            }
        description = "cannot \(action): \(String(cString: strerror(code))); \(remedy)"
    }
}
