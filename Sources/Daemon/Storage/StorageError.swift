public import NewsroomValues
public import Replication
public import SystemAccess
internal import SystemPackage

/// The reason why a home or its database cannot be used. `description` explains each case. No case
/// overwrites or deletes data.
public enum StorageError: Error, Equatable, Sendable {
    case noNewsroom(home: String)
    case holdsNewsroom(home: String, NewsroomID)
    case notADirectory(path: String)
    /// Another user of this machine can read or modify the home.
    case exposed(ExposedFile)
    /// Another process holds the home's lock. `pid` is nil if its id could not be read.
    case locked(home: String, pid: Int32?)
    /// A process on another machine holds the lock. The home is on a network file system.
    case lockedElsewhere(home: String, machine: String)
    case file(FileError)
    case keyMissing(path: String)
    case keySize(path: String, bytes: Int)
    case otherKey(path: String, holds: MemberID)
    case otherMember(path: String, holds: MemberID)
    case otherNewsroom(path: String, holds: NewsroomID)
    case empty(path: String)
    case damaged(path: String, reason: String)
    case foreign(path: String)
    case newer(path: String)
    /// The system's SQLite library is too old for the schema.
    case oldSQLite(path: String, version: String)
    case full(path: String)
    case busy(path: String)
    /// SQLite failed for another reason. `code` is its extended result code.
    case database(path: String, code: Int32, message: String)
    /// A second promise for a term contradicts the first.
    case promiseBroken(ArticleID, Term, first: StampID)
    case closed(path: String)
    /// The journal of lock changes cannot be used. Locks do not depend on it.
    case journal(path: String, reason: String)
    /// There is no disk space for the journal of lock changes. New changes stay queued.
    case journalFull(path: String)
}

extension StorageError: CustomStringConvertible {
    /// The affected file, the cause and the next step.
    public var description: String {
        switch self {
        case .noNewsroom(let home):
            "no newsroom in \(home): run `byline init` or `byline join` first, or choose another "
                + "data directory with --home"
        case .holdsNewsroom(let home, let newsroom):
            "\(home) already belongs to the newsroom \(newsroom): choose another data directory "
                + "with --home"
        case .notADirectory(let path):
            "\(path) is not a directory: move that file aside, or choose another data directory "
                + "with --home"
        case .exposed(let file): file.description
        case .locked(let home, let pid):
            "\(home) is in use by \(pid.map { "the process \($0)" } ?? "another process"): "
                + "stop it first, or choose another data directory with --home"
        case .lockedElsewhere(let home, let machine):
            """
            \(home) is in use on \(machine), and serves one machine at a time: log out there, or \
            choose a data directory on a local disk with --home, and join with a code from \
            `byline invite`
            """
        case .file(let error): Self.description(of: error)
        case .keyMissing(let path): "the identity key \(path) is missing: \(Self.recoverKey)"
        case .keySize(let path, let bytes):
            "the identity key \(path) has \(bytes) bytes instead of 32: \(Self.recoverKey)"
        case .otherKey(let path, let holds):
            """
            \(path) already holds the key of \(holds), and keys are never replaced: use that \
            identity, or choose another data directory with --home
            """
        case .otherMember(let path, let holds):
            "\(path) belongs to the member \(holds), not to the identity key beside it: "
                + "restore a matching database and key"
        case .otherNewsroom(let path, let holds):
            "\(path) belongs to the newsroom \(holds): select that newsroom's data directory with "
                + "--home"
        case .empty(let path):
            "\(path) is empty: if `byline init` or `byline join` was interrupted, run it again. "
                + "Otherwise it is damaged. \(Self.recoverDatabase)"
        case .damaged(let path, let reason):
            "\(path) is damaged: \(reason). \(Self.recoverDatabase)"
        case .foreign(let path): "\(path) is not a Byline database. \(Self.recoverDatabase)"
        case .newer(let path):
            "\(path) was written by a newer Byline. Nothing was changed: install that version "
                + "again, or choose another data directory with --home"
        case .oldSQLite(let path, let version):
            "\(path) needs SQLite 3.37 or later, but this system has \(version). Nothing was "
                + "changed: install that version of libsqlite3, or upgrade the system"
        case .full(let path):
            """
            no room to write to \(path): the disk is full, your disk quota is used up, or the \
            database reached its limit of 1 GiB. Nothing was lost: free space on that disk, then \
            try again
            """
        case .busy(let path):
            "\(path) is locked by another program: close whatever has it open, then try again"
        case .database(let path, let code, let message):
            "SQLite could not use \(path): \(message) (code \(code)); check that disk and the "
                + "file's permissions, then try again"
        case .promiseBroken(let article, let term, let first):
            """
            term \(term.number) of \(article) is already promised to \(first), and a promise \
            cannot be changed: restart the daemon, and report this as a bug
            """
        case .closed(let path): "\(path) was closed before this write: start the daemon again"
        case .journal(let path, let reason):
            "the journal of lock changes \(path) cannot be used: \(reason). Locks do not depend on "
                + "it: check that disk, or move the file (with its -wal and -shm) aside, and "
                + "restart bylined, which creates a new one"
        case .journalFull(let path):
            "no room for the history in \(path): the disk is full, or your disk quota is used up. "
                + "New changes are queued, and locks are not affected: free space on that disk"
        }
    }

    private static func description(of error: FileError) -> String {
        guard let call = error.call else { return error.description }
        return "cannot \(call.operation.rawValue) \(call.path): \(call.errno); "
            + remedy(for: call.errno)
    }

    private static func remedy(for code: Errno) -> String {
        switch code {
        case .noSpace, .diskQuotaExceeded: "free space on that disk, then try again"
        case .readOnlyFileSystem, .permissionDenied, .notPermitted, .noSuchFileOrDirectory:
            "make it writable for this user, or choose another data directory with --home"
        case .noLocks, .notSupported, .noFunction:
            """
            that file system does not support locks (for example, NFS without its lock service): \
            choose a data directory on a local disk with --home
            """
        default: "check that disk, or choose another data directory with --home"
        }
    }

    /// Only an admin can invite, and this machine may have been the only one.
    private static let withoutAdmin =
        "If no other admin can run `byline invite`, a colleague first becomes one with "
        + "`byline recover` and the newsroom's recovery code"

    private static let recoverKey =
        "restore it from a backup, or move the whole data directory aside and run `byline join` "
        + "with a new code. \(withoutAdmin)"

    private static let recoverDatabase =
        "Nothing was changed, and the identity key is untouched. Move that file (with its -wal "
        + "and -shm) aside, then restore it from a backup, or run `byline join` with a new "
        + "code, which lists the locks that were lost. \(withoutAdmin)"
}
