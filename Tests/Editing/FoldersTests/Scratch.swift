import BylineClient
import Foundation
import TestSupport

@testable import DocumentIO
@testable import Documents
@testable import Folders

/// A temporary directory that is deleted with its last reference.
final class Scratch {
    let root = Path.resolved(NSTemporaryDirectory()) + "/byline-folders-\(UUID())"

    init() throws { try Files.makeDirectory(root) }

    deinit { try? FileManager.default.removeItem(atPath: root) }

    /// Writes a file and returns its path.
    @discardableResult
    func write(_ name: String, _ text: String = "text") throws -> String {
        let path = Path.join(root, name)
        try Files.makeDirectory(Path.split(path).directory)
        try Files.replace(path, with: Array(text.utf8), mode: 0o644)
        return path
    }

    func sh(_ script: String) throws { try Command.run("sh", "-ec", "cd \(root); \(script)") }
}

extension Holder {
    static let ada = Holder(member: "aa", editor: "Ada", device: "host-1", isSelf: false)
}
