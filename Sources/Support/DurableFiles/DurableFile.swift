internal import Glibc
internal import SystemPackage

/// Replaces and deletes Byline's own files. A change is on disk when the call returns, and no
/// reader or crash sees half of it. An editor's documents are not written in this way.
package enum DurableFile {
    /// Why a file could not be changed.
    package struct Failure: Error, CustomStringConvertible {
        let path: String
        /// The system's error number.
        package let code: Int32

        package var description: String {
            "\(path) cannot be written: \(Errno(rawValue: code)); check the disk and the directory"
        }
    }

    /// Creates or replaces a file. A symbolic link at `path` is replaced, and not followed.
    ///
    /// - Parameter mode: the permissions, to which the process's mask applies.
    package static func replace(
        _ path: String, with bytes: some Sequence<UInt8>, mode: UInt32 = 0o600
    )
        throws(Failure)
    {
        let temporary = "\(path).\(UInt32.random(in: .min ... .max)).tmp"
        try change(path) {
            let file = try FileDescriptor.open(
                temporary, .writeOnly, options: [.create, .exclusiveCreate, .closeOnExec],
                permissions: FilePermissions(rawValue: mode))
            do {
                try file.closeAfter {
                    try file.writeAll(bytes)
                    try check(fsync(file.rawValue))
                }
                try check(rename(temporary, path))
            } catch {
                unlink(temporary)
                throw error
            }
        }
    }

    /// Gives a file or a directory another name on the same file system.
    package static func move(_ source: String, to target: String) throws(Failure) {
        try change(target) { try check(rename(source, target)) }
    }

    /// Deletes a file, if it exists.
    package static func delete(_ path: String) throws(Failure) {
        guard access(path, F_OK) == 0 || errno != ENOENT else { return }
        try change(path) { try check(unlink(path)) }
    }

    /// Changes a name, and then syncs its directory.
    private static func change(_ path: String, _ body: () throws -> Void) throws(Failure) {
        do {
            let parent = FilePath(path).removingLastComponent()
            let directory = try FileDescriptor.open(
                parent.isEmpty ? "." : parent, .readOnly, options: [.directory, .closeOnExec])
            try directory.closeAfter {
                try body()
                // Some network file systems cannot sync a directory.
                if fsync(directory.rawValue) != 0, errno != EINVAL { throw Errno(rawValue: errno) }
            }
        } catch {
            throw Failure(path: path, code: (error as? Errno)?.rawValue ?? EIO)
        }
    }

    private static func check(_ result: Int32) throws {
        if result != 0 { throw Errno(rawValue: errno) }
    }
}
