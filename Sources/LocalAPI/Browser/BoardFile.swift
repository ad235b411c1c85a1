internal import Foundation
internal import PrivateFiles

/// What the board keeps in the home, so that open pages outlive a restart of the daemon. It holds
/// no secret: from a digest nobody finds the token. Where it cannot be read or written, tabs are
/// let in anew after a restart, and nothing else is lost.
struct BoardFile: Sendable {
    /// A token that was given to a page.
    struct Token: Codable, Equatable {
        /// Its SHA-256 digest.
        let digest: Data
        /// When it was shown last, as far as it was noted.
        let used: Date
    }

    struct Content: Codable {
        /// Where pages look for the daemon.
        var port: UInt16?
        /// The longest unused first.
        var tokens: [Token] = []
    }

    let path: String
    private let home: PinnedFile

    /// The file `board.json` of a home.
    init(home: String) {
        path = home + "/board.json"
        self.home = PinnedFile(home + "/.")
    }

    func read() -> Content {
        guard isOwn, let data = FileManager.default.contents(atPath: path) else {
            return Content()
        }
        return (try? JSONDecoder().decode(Content.self, from: data)) ?? Content()
    }

    /// Replaces the file whole; it is the owner's alone. Writes nothing after the home was moved
    /// aside, because the path may then belong to another daemon.
    func write(_ content: Content) {
        guard home.isInPlace, let data = try? JSONEncoder().encode(content) else { return }
        if !isOwn { unlink(path) }
        _ = FileManager.default.createFile(
            atPath: path, contents: data, attributes: [.posixPermissions: 0o600])
    }

    /// False where another user may have left something, as a link to a file that is not to be
    /// replaced.
    private var isOwn: Bool { (try? PrivateFile.check(path, isSecret: false)) != nil }
}
