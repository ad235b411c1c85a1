internal import BylineClient
internal import Foundation
internal import PrivateFiles

/// An executable in the hooks directory. Only this user may be able to modify it, because anyone
/// else who can could run any program as this user.
enum HookFile {
    /// Returns the hook's path, or nil if the hook does not exist.
    ///
    /// - Throws: ``Obstacle`` if the hook is unsafe or not executable.
    static func path(of name: String, in directory: String) throws(Obstacle) -> String? {
        let path = "\(directory)/\(name)"
        do {
            // Check the directory first, so that the checked file cannot be replaced before it
            // runs.
            try PrivateFile.checkDirectory(directory)
            guard try PrivateFile.check(path, isSecret: false) else { return nil }
        } catch {
            throw Obstacle(error.description)
        }
        guard access(path, X_OK) == 0 else {
            throw Obstacle(
                "\(path) is not executable: run `chmod +x \(path.quotedForShell)`, or remove it")
        }
        guard !hasCarriageReturn(path) else {
            throw Obstacle(
                "\(path) has Windows line ends (CRLF), so its interpreter is not found: run "
                    + "`sed -i 's/\\r$//' \(path.quotedForShell)`")
        }
        return path
    }

    private static func hasCarriageReturn(_ path: String) -> Bool {
        // The kernel reads no more of a script's first line.
        let head = (try? FileHandle(forReadingAtPath: path)?.read(upToCount: 256)) ?? Data()
        let line = head.prefix { $0 != UInt8(ascii: "\n") }
        return line.starts(with: "#!".utf8) && line.last == UInt8(ascii: "\r")
    }
}
