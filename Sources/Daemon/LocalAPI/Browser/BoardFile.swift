internal import Foundation
internal import PrivateFiles

/// The board's state in the home, which lets open pages keep working after a daemon restart. It
/// holds no secrets, only digests of tokens. If it cannot be read or written, the only effect is
/// that tabs need a new link after a restart, and that added origins are no longer allowed then.
struct BoardFile: Sendable {
    /// A token that was issued to a page.
    struct Token: Codable, Equatable {
        /// The token's SHA-256 digest.
        let digest: Data
        /// The last recorded use of the token.
        let used: Date
    }

    struct Content: Codable {
        /// The port at which open pages expect the daemon.
        var port: UInt16?
        /// The tokens, least recently used first.
        var tokens: [Token] = []
        /// The origins that the editor has allowed on the board. Files before 0.12.0 lack them.
        var origins: [String]?
    }

    let path: String
    private let home: PinnedFile

    /// Refers to the file `board.json` in `home`.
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

    /// Replaces the whole file, accessible only to its owner. Writes nothing after the home was
    /// moved aside, because the path may then belong to another daemon.
    func write(_ content: Content) {
        guard home.isInPlace, let data = try? JSONEncoder().encode(content) else { return }
        if !isOwn { unlink(path) }
        _ = FileManager.default.createFile(
            atPath: path, contents: data, attributes: [.posixPermissions: 0o600])
    }

    /// False if another user may have planted the file, for example as a link to a file that must
    /// not be overwritten.
    private var isOwn: Bool { (try? PrivateFile.check(path, isSecret: false)) != nil }
}
