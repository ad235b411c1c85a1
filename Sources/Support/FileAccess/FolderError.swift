internal import Glibc

/// Why something cannot be done with a folder or file.
public struct FolderError: Error, Hashable, CustomStringConvertible {
    /// What failed and why, with any remedy that needs no command.
    package let cause: String
    /// The next step at a terminal.
    package private(set) var command: String?
    /// The cause as sentences in the editor's language, if it has been translated.
    package private(set) var translation: String?

    /// The whole message, without capital and period.
    public var description: String { cause + (command.map { "; " + $0 } ?? "") }

    package init(_ cause: String, command: String? = nil, translation: String? = nil) {
        self.cause = cause
        self.command = command
        self.translation = translation
    }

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
        cause = "cannot \(action): \(String(cString: strerror(code))); \(remedy)"
    }
}
