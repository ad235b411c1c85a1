import Foundation

/// The repository that these tests were built from.
enum Checkout {
    /// The location of a file, given by its path from the package's directory.
    static func url(_ path: String) -> URL {
        URL(fileURLWithPath: #filePath)
            .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
            .deletingLastPathComponent()
            .appendingPathComponent(path)
    }
}
