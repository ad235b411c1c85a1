public import FoundationEssentials
internal import Glibc
internal import PrivateFiles

/// Where a daemon keeps its state and where it listens. Daemon and clients resolve it alike.
public struct HomeLocation: Hashable, Sendable {
    /// The directory of its state, absolute.
    public let state: String
    /// Its Unix socket, absolute, at most 107 bytes. It is in the home, so that each home has its
    /// own, and whoever finds the one finds the other.
    public let socket: String
    /// The home that was named by `--home` or `$BYLINE_HOME`; nil when by default.
    public let named: String?
    /// The file of its daemon's settings: in a home that was named, else in the user's
    /// `$XDG_CONFIG_HOME/byline` (`~/.config/byline`).
    public let settings: String
    /// Whether ``UserUnit`` runs its daemon.
    public let hasUnit: Bool
    /// `$XDG_RUNTIME_DIR/byline/byline.sock`, which the daemon links to ``socket``; nil for a named
    /// home, or without a runtime directory.
    package let socketLink: String?

    /// The home named by `home` (the option `--home`), else by `$BYLINE_HOME`, else the user's:
    /// `$XDG_STATE_HOME/byline` (`~/.local/state/byline`).
    ///
    /// - Throws: ``Obstacle`` when the name is empty or the socket's path too long.
    public init(
        home: String?, environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws(Obstacle) {
        if home == "" { throw Self.emptyHome }
        if let home = home ?? environment["BYLINE_HOME"], !home.isEmpty {
            state = Self.absolute(home)
            named = state
            settings = Self.file("config.toml", in: state)
            hasUnit = false
            socketLink = nil
        } else {
            // XDG Base Directory Specification: a relative path in these variables is no path.
            let stateHome = environment["XDG_STATE_HOME"].flatMap(Self.absoluteOnly)
            let userHome =
                environment["HOME"].flatMap(Self.absoluteOnly)
                ?? FileManager.default.homeDirectoryForCurrentUser.path
            let usual = userHome + "/.local/state"
            state = Self.file("byline", in: stateHome ?? usual)
            named = nil
            socketLink = environment["XDG_RUNTIME_DIR"].flatMap(Self.absoluteOnly)
                .map { Self.file("byline/byline.sock", in: $0) }
            let configuration = environment["XDG_CONFIG_HOME"].flatMap(Self.absoluteOnly)
            settings = Self.file(
                "byline/config.toml", in: configuration ?? userHome + "/.config")
            hasUnit =
                stateHome ?? usual == usual
                && UserUnit.isAvailable(in: userHome, runtime: environment["XDG_RUNTIME_DIR"])
        }
        socket = Self.file("byline.sock", in: state)
        guard socket.utf8.count <= Limits.socketPathBytes else {
            throw Self.longSocketPath(socket, isNamed: named != nil)
        }
    }

    static let emptyHome = Obstacle("--home is empty; name a directory, or leave it out")

    static func longSocketPath(_ socket: String, isNamed: Bool) -> Obstacle {
        let remedy =
            isNamed
            ? "choose a home with a shorter path (--home or $BYLINE_HOME)"
            : "set $XDG_STATE_HOME to a shorter path, or name a shorter home with --home"
        return Obstacle(
            "the socket's path \(socket) has \(socket.utf8.count) bytes, and a Unix socket's "
                + "path has at most \(Limits.socketPathBytes); \(remedy)")
    }

    /// The file that lists the folders of `byline folder add`; it is missing if there are none.
    package var folderSettings: String { Self.file("folders.json", in: state) }

    /// How a user starts this home's daemon.
    public var startCommand: String {
        hasUnit ? "byline daemon start" : "bylined\(option)"
    }

    /// How a user starts this home's folder watcher.
    package var watcherCommand: String {
        hasUnit ? "systemctl --user start \(UserUnit.watcher)" : "byline folder watch\(option)"
    }

    /// What names this home to `byline` and `bylined`, after a blank; empty by default.
    public var option: String { named.map { " --home \($0.quotedForShell)" } ?? "" }

    private static func absolute(_ path: String) -> String {
        URL(fileURLWithPath: path).standardizedFileURL.path
    }

    private static func absoluteOnly(_ path: String) -> String? {
        path.hasPrefix("/") ? path : nil
    }

    private static func file(_ name: String, in directory: String) -> String {
        directory.hasSuffix("/") ? directory + name : directory + "/" + name
    }
}
