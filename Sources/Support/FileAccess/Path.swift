internal import Glibc

/// Operations on paths. They work on bytes, because a combining accent would hide a slash.
package enum Path {
    /// The longest path that Linux accepts: `PATH_MAX`, without the final zero.
    private static let maximumBytes = 4_095
    private static let slash = UInt8(ascii: "/")

    /// `name` below `directory`. Either may be empty.
    package static func join(_ directory: String, _ name: String) -> String {
        if directory.isEmpty || name.isEmpty { return directory + name }
        return directory.utf8.last == slash ? directory + name : directory + "/" + name
    }

    /// The directory and the last component. The directory of a bare name is empty.
    package static func split(_ path: String) -> (directory: String, name: String) {
        let bytes = path.utf8
        guard let last = bytes.lastIndex(of: slash) else { return ("", path) }
        let directory = last == bytes.startIndex ? bytes[...last] : bytes[..<last]
        return (
            String(decoding: directory, as: UTF8.self),
            String(decoding: bytes[bytes.index(after: last)...], as: UTF8.self)
        )
    }

    package static func components(of path: String) -> [String] {
        path.utf8.split(separator: slash).map { String(decoding: $0, as: UTF8.self) }
    }

    /// `path` relative to `root`; nil unless it is below it.
    package static func relative(_ path: String, to root: String) -> String? {
        path.between(root.utf8.last == slash ? root : root + "/", "")
    }

    /// Refuses a path that no file can have. A long word without a slash is left to the caller.
    package static func checkLength(of path: String) throws(FolderError) {
        guard isTooLong(path), path.utf8.contains(slash) else { return }
        throw FolderError(
            "the path \(path.prefix(40))… has \(path.utf8.count) bytes, but the system allows "
                + "\(maximumBytes); check the argument")
    }

    private static func isTooLong(_ path: String) -> Bool {
        path.utf8.count > maximumBytes
    }

    /// An absolute directory and all above it, the nearest first. A path that is too long has none.
    package static func ancestors(from directory: String) -> [String] {
        guard !isTooLong(directory) else { return [] }
        return Array(
            sequence(first: directory) { $0 == "/" || $0.isEmpty ? nil : split($0).directory })
    }

    /// The absolute path without `.` and `..`, found without touching a disk.
    package static func lexical(_ path: String) -> String {
        let start = path.hasPrefix("/") ? "/" : Files.target(of: "/proc/self/cwd") ?? "/"
        // The cifs client drops a directory from its cache when it loses the server.
        let directory = start.between("", " (deleted)") ?? start
        return components(of: path)
            .reduce(directory) { $1 == "." ? $0 : $1 == ".." ? split($0).directory : join($0, $1) }
    }

    /// The absolute path with all symbolic links resolved. Its end need not exist.
    package static func resolved(_ path: String) -> String {
        if let real = realpath(path.isEmpty ? "." : path, nil) {
            defer { free(real) }
            return String(cString: real)
        }
        let (directory, name) = split(path)
        guard !path.isEmpty, directory != path, !isTooLong(path) else { return path }
        let parent = resolved(directory)
        return name == ".." ? split(parent).directory : name == "." ? parent : join(parent, name)
    }
}
