internal import BylineClient
internal import Foundation
internal import SystemAccess
internal import SystemPackage

/// The board's state in the home, which lets open pages keep working after a daemon restart. It
/// holds no secrets, only digests of tokens. If it cannot be read, tabs need a new link, and added
/// origins are no longer allowed.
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

    let path: FilePath
    private let home: PinnedFile

    /// Refers to the file `board.json` in `home`.
    init(home: String) {
        path = FilePath(home).appending("board.json")
        self.home = PinnedFile(FilePath(home).appending("."))
    }

    func read() -> Content {
        guard isOwn, let data = try? Data(path.read()) else {
            return Content()
        }
        return (try? JSONDecoder().decode(Content.self, from: data)) ?? Content()
    }

    /// Replaces the whole file, accessible only to its owner. Writes nothing after the home was
    /// moved aside, because the path may then belong to another daemon.
    func write(_ content: Content) throws {
        guard home.isInPlace else {
            throw Obstacle(
                "\(path) cannot be written: the data directory has moved; restart the daemon")
        }
        try path.replace(with: JSONEncoder().encode(content))
    }

    /// False if another user may have planted the file.
    private var isOwn: Bool { (try? path.requirePrivateFile(isSecret: false)) != nil }
}
