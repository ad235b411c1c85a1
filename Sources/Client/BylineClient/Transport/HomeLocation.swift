internal import FileFacts
public import FoundationEssentials
internal import Glibc
internal import SystemAccess
package import SystemPackage

/// The paths of a daemon's state and socket. The daemon and its clients resolve them the same way.
public struct HomeLocation: Hashable, Sendable {
    /// The absolute path of the state directory.
    public let state: String
    /// The absolute path of the Unix socket, at most 107 bytes. The socket is inside the home, so
    /// each home has its own, and either path leads to the other.
    public let socket: String
    /// The home specified by `--home` or `$BYLINE_HOME`; nil for the default home.
    public let named: String?
    /// The path of the daemon's settings file: inside a specified home, otherwise in
    /// `$XDG_CONFIG_HOME/byline` (`~/.config/byline`).
    public let settings: String
    /// Whether the systemd unit ``UserUnit`` manages this home's daemon.
    public let hasUnit: Bool
    /// `$XDG_RUNTIME_DIR/byline/byline.sock`, which the daemon links to ``socket``; nil for a named
    /// home, or without a runtime directory.
    package let socketLink: String?

    /// Resolves the home from `home` (the option `--home`), then `$BYLINE_HOME`, then the default,
    /// `$XDG_STATE_HOME/byline` (`~/.local/state/byline`).
    ///
    /// - Throws: ``Obstacle`` if `home` is empty or the socket's path is too long.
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
            // XDG Base Directory Specification: a relative path in these variables is ignored.
            let stateHome = environment["XDG_STATE_HOME"].flatMap(Self.absoluteOnly)
            let userHome = Self.userHome(in: environment)
            let usual = userHome + "/.local/state"
            state = Self.file("byline", in: stateHome ?? usual)
            named = nil
            socketLink = environment["XDG_RUNTIME_DIR"].flatMap(Self.absoluteOnly)
                .map { Self.file("byline/byline.sock", in: $0) }
            settings = Self.file("byline/config.toml", in: Self.userSettings(in: environment))
            hasUnit =
                stateHome ?? usual == usual
                && UserUnit.isAvailable(
                    in: userHome, data: environment["XDG_DATA_HOME"],
                    runtime: environment["XDG_RUNTIME_DIR"])
        }
        socket = Self.file("byline.sock", in: state)
        guard socket.utf8.count <= Limits.socketPathBytes else {
            throw Self.longSocketPath(socket, isNamed: named != nil)
        }
    }

    private static func userHome(in environment: [String: String]) -> String {
        environment["HOME"].flatMap(absoluteOnly)
            ?? FileManager.default.homeDirectoryForCurrentUser.path
    }

    /// The directory in which programs keep this user's settings.
    package static func userSettings(
        in environment: [String: String] = ProcessInfo.processInfo.environment
    ) -> String {
        environment["XDG_CONFIG_HOME"].flatMap(absoluteOnly)
            ?? userHome(in: environment) + "/.config"
    }

    static let emptyHome = Obstacle("--home is empty; name a directory, or leave it out")

    static func longSocketPath(_ socket: String, isNamed: Bool) -> Obstacle {
        let remedy =
            isNamed
            ? "choose a data directory with a shorter path (--home or $BYLINE_HOME)"
            : "set $XDG_STATE_HOME to a shorter path, or name a shorter directory with --home"
        return Obstacle(
            "the socket's path \(socket) has \(socket.utf8.count) bytes, and a Unix socket's "
                + "path has at most \(Limits.socketPathBytes); \(remedy)")
    }

    /// The state directory.
    package var directory: FilePath { FilePath(state) }

    /// The file that lists the folders of `byline folder add`; it is missing if there are none.
    package var folderSettings: FilePath { directory.appending("folders.json") }

    /// The file that keeps the limits of versions while there is no folder.
    package var dormantFolderSettings: FilePath { directory.appending("version-limits.json") }

    /// The file in which the watcher lists the articles for guests.
    package var guestListing: FilePath { directory.appending("seats/articles.json") }

    /// The always-on member's home, and the unit of its watcher.
    package static let alwaysOn = "/var/lib/byline"
    package static let alwaysOnWatcher = "byline-always-on-folders.service"

    /// The socket of the server of the set-up page, while that runs.
    package var setupSocket: String { Self.file("setup.sock", in: state) }

    /// The command that starts this home's daemon.
    public var startCommand: String {
        hasUnit ? "byline daemon start" : "bylined\(option)"
    }

    /// The command that starts this home's folder watcher.
    package var watcherCommand: String {
        if state == Self.alwaysOn { return "sudo byline daemon install" }
        return hasUnit
            ? "systemctl --user start \(UserUnit.watcher)" : "byline folder watch\(option)"
    }

    /// The `--home` option that selects this home in `byline` and `bylined`, with a leading space;
    /// empty for the default home.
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
