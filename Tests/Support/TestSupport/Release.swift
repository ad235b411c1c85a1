public import Foundation

/// A released version of Byline, whose frozen data is in a directory of `Tests/Releases`.
public struct Release: Hashable, Sendable, CustomStringConvertible {
    /// The name of its directory: a version or a commit.
    public let name: String

    /// The release in the directory `Tests/Releases/<name>`.
    public init(_ name: String) {
        self.name = name
    }

    /// Every frozen release, sorted by name, with 0.9.0 before 0.10.0.
    ///
    /// Stops the tests if there is none, because a test over no releases would pass.
    public static let all: [Release] = {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: root.path)) ?? []
        let sorted = names.filter { $0 != "ReleaseTests" }.sorted {
            $0.compare($1, options: .numeric) == .orderedAscending
        }
        let releases = sorted.map(Release.init).filter {
            (try? $0.directory.resourceValues(forKeys: [.isDirectoryKey]).isDirectory) == true
        }
        precondition(!releases.isEmpty, "\(root.path) has no releases: restore it from git")
        return releases
    }()

    /// The releases whose homes the lab opens: one of each stored format, or all of them if
    /// `BYLINE_EVERY_RELEASE` is set. Releases of one format have the same migrations.
    public static let opened: [Release] = {
        guard ProcessInfo.processInfo.environment["BYLINE_EVERY_RELEASE"] == nil else { return all }
        let formats = Dictionary(grouping: all) {
            try? Data(contentsOf: $0.directory.appendingPathComponent("migrations.json"))
        }
        return all.filter(formats.values.compactMap(\.last).contains)
    }()

    private static let root = URL(fileURLWithPath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        .appendingPathComponent("Releases")

    /// The directory with its frozen files.
    public var directory: URL { Self.root.appendingPathComponent(name) }

    /// Its name.
    public var description: String { name }

    /// Returns whether the release has `<archive>.tar.xz`.
    public func has(_ archive: String) -> Bool {
        FileManager.default.fileExists(atPath: path(of: archive))
    }

    /// Unpacks `<archive>.tar.xz` into a new private temporary directory, which the caller removes.
    ///
    /// - Returns: the directory. For `advisory` and `quorum` it holds `home1` to `home3` and
    ///   `shown.json`.
    public func unpack(_ archive: String) throws -> URL {
        let target = FileManager.default.temporaryDirectory
            .appendingPathComponent("byline-release-\(UUID().uuidString.prefix(8))")
        try FileManager.default.createDirectory(
            at: target, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
        do {
            try Command.run(
                "tar", "--extract", "--xz", "--no-same-owner", "--directory", target.path,
                "--file", path(of: archive))
        } catch {
            try? FileManager.default.removeItem(at: target)
            throw error
        }
        return target
    }

    private func path(of archive: String) -> String {
        directory.appendingPathComponent("\(archive).tar.xz").path
    }
}
