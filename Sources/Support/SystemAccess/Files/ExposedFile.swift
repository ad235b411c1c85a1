internal import FileFacts
internal import Glibc
internal import SystemPackage

/// An error for an unsafe file or directory: another user of this machine can read or modify it, or
/// may have created it.
public struct ExposedFile: Error, Hashable, Sendable {
    /// The kind of problem. Modes are permission bits.
    enum Fault: Hashable {
        case link
        case notAFile
        case foreign(uid_t)
        case readable(mode_t)
        case writable(mode_t)
        /// Like `foreign` and `writable`, but for an ancestor directory.
        case foreignAbove(uid_t)
        case writableAbove(mode_t)
        /// Root has named a directory that is, or lies in, another user's.
        case anotherUsersHome(uid_t)
    }

    /// The path of the unsafe file or directory.
    public let path: String
    let fault: Fault

    init(_ path: FilePath, _ fault: Fault) {
        self.path = path.string
        self.fault = fault
    }
}

extension ExposedFile: CustomStringConvertible {
    /// The file, the problem and the command that fixes it.
    public var description: String {
        let file = path.quotedForShell
        let elsewhere = "or choose another data directory with --home"
        switch fault {
        case .link:
            return
                "\(path) is a symbolic link, which could point anywhere: run `rm \(file)`, which "
                + "removes only the link, and put the file itself there"
        case .notAFile:
            return
                "\(path) is not a regular file: run `mv \(file) \((path + ".old").quotedForShell)`"
        case .foreign(let user):
            return "\(path) belongs to user \(user), not to you: if you trust its contents, run "
                + "`sudo chown \(geteuid()) \(file)`"
        case .readable(let mode):
            return "others may read \(path) (mode \(Self.octal(mode))), which holds a secret: if "
                + "nobody did, run `chmod 600 \(file)`"
        case .writable(let mode):
            return "others may write to \(path) (mode \(Self.octal(mode))): if nobody did, run "
                + "`chmod go-w \(file)`"
        case .foreignAbove(let user):
            return "\(path) belongs to user \(user), who can replace its contents: run "
                + "`sudo chown root \(file)`, \(elsewhere)"
        case .anotherUsersHome(let user):
            let name = getpwuid(user).map { String(cString: $0.pointee.pw_name) } ?? "#\(user)"
            return "\(path) belongs to user \(user), not to root: run this command as that user, "
                + "as with `sudo -i -u \(name.quotedForShell)`, \(elsewhere)"
        case .writableAbove(let mode):
            return "others may write to \(path) (mode \(Self.octal(mode))), and so replace its "
                + "contents: run `sudo chmod +t \(file)`, \(elsewhere)"
        }
    }

    private static func octal(_ mode: mode_t) -> String { String(mode, radix: 8) }
}
