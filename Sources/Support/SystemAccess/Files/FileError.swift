internal import Glibc
package import SystemPackage

/// Why something cannot be done with a file or a directory.
public struct FileError: Error, Hashable, Sendable, CustomStringConvertible {
    /// What Byline was trying to do. The raw value follows "cannot" in a message.
    package enum Operation: String, Sendable {
        case read, write, create, sync, remove, lock
        case protect = "set the permissions of"
    }

    /// A system call that has failed.
    package struct Call: Hashable, Sendable {
        package let operation: Operation
        package let path: FilePath
        package let errno: Errno
    }

    /// The call, unless Byline itself has refused the file.
    package private(set) var call: Call?
    /// What failed and why, with any remedy that needs no command.
    package let cause: String
    /// The next step at a terminal.
    package private(set) var command: String?
    /// The cause as sentences in the user's language, if it has been translated.
    package private(set) var translation: String?

    package var errno: Errno? { call?.errno }

    /// The system's words for the cause, such as "Permission denied".
    package var reason: String { errno?.description ?? cause }

    /// The whole message, without capital and period.
    public var description: String { cause + (command.map { "; " + $0 } ?? "") }

    package init(_ cause: String, command: String? = nil, translation: String? = nil) {
        self.cause = cause
        self.command = command
        self.translation = translation
    }

    /// A system call's failure, such as "cannot read /a: Permission denied; check the permissions".
    package init(_ operation: Operation, _ path: FilePath, _ errno: Errno) {
        let remedy =
            switch errno {
            case .permissionDenied, .notPermitted: "check the permissions"
            case .readOnlyFileSystem: "mount it writable"
            case .noSpace, .diskQuotaExceeded: "free some disk space"
            case .noSuchFileOrDirectory, .notDirectory: "check the path"
            default: "check the disk or the network share"
            }
        cause = "cannot \(operation.rawValue) \(path): \(errno); \(remedy)"
        call = Call(operation: operation, path: path, errno: errno)
    }
}

extension FilePath {
    /// Runs a call of swift-system, and adds the operation and this path to its error.
    func attempt<Value>(_ operation: FileError.Operation, _ body: () throws -> Value)
        throws(FileError) -> Value
    {
        do {
            return try body()
        } catch {
            throw error as? FileError ?? FileError(operation, self, error as? Errno ?? .ioError)
        }
    }

    /// Runs a call of libc with this path, and throws if its result is negative.
    @discardableResult
    package func call<Result: SignedInteger>(
        _ operation: FileError.Operation, _ body: (UnsafePointer<CChar>) -> Result
    ) throws(FileError) -> Result {
        let (result, code) = withPlatformString { (body($0), errno) }
        guard result >= 0 else { throw FileError(operation, self, Errno(rawValue: code)) }
        return result
    }
}
