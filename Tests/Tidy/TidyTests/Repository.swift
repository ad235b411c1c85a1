import Foundation
import TestSupport

/// The repository that these tests were built from.
enum Repository {
    /// The package's directory.
    static let root = URL(fileURLWithPath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()

    /// Returns the names at the top level that git tracks, without dotfiles. Outside a git
    /// checkout, there are none.
    static func trackedTopLevel() -> [String] {
        let paths = (try? Command.run("git", "-C", root.path, "ls-files", "-z")) ?? ""
        let names = paths.split(separator: "\0").map { path in String(path.prefix { $0 != "/" }) }
        return Set(names).filter { !$0.hasPrefix(".") }.sorted()
    }

    /// Every text file under the known top-level entries, tracked or not, sorted by path. They are
    /// read once for all rules.
    static func files() throws -> [SourceFile] { try read.get() }

    private static let read = Result { try readFiles() }

    private static func readFiles() throws -> [SourceFile] {
        var paths: [String] = []
        for name in Layout.topLevel.union([".ci", ".gitignore", ".swift-format"]).filter(exists) {
            let below = FileManager.default.enumerator(
                atPath: root.appendingPathComponent(name).path)
            let inside = below?.compactMap { $0 as? String } ?? []
            paths += inside.isEmpty ? [name] : inside.map { name + "/" + $0 }
        }
        return try paths.sorted().compactMap { path in
            let url = root.appendingPathComponent(path)
            guard try url.resourceValues(forKeys: [.isRegularFileKey]).isRegularFile == true,
                let text = String(data: try Data(contentsOf: url), encoding: .utf8)
            else { return nil }
            return SourceFile(path: path, text: text)
        }
    }

    private static func exists(_ path: String) -> Bool {
        FileManager.default.fileExists(atPath: root.appendingPathComponent(path).path)
    }
}
