internal import ArgumentParser
internal import BylineClient
internal import Foundation
internal import SystemAccess

/// `bylined settings`: prints the settings that the daemon would use if it started now.
struct SettingsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "settings",
        abstract: "Print each setting and where it comes from, as JSON.",
        discussion: """
            These are the settings for the next start. If systemd starts the daemon, they leave \
            out this shell's environment. `byline config` shows those of the running daemon.
            """)

    /// The parser gives `--home` to this command, even when it follows `settings`.
    @ParentCommand var daemon: Bylined

    @Option(
        help: ArgumentHelp(
            "The daemon's data directory. Default: $BYLINE_HOME, or else the "
                + "per-user state directory.",
            valueName: "dir"))
    var home: String?

    /// For `byline peers`, which has no TOML parser: print the file's `peer` list instead.
    @Flag(help: .private) var storedPeers = false
    /// The addresses to add to that list first.
    @Option(parsing: .singleValue, help: .private) var addPeer: [String] = []
    /// The addresses to remove from that list first.
    @Option(parsing: .singleValue, help: .private) var removePeer: [String] = []

    func run() throws {
        let home = try HomeLocation(home: home ?? daemon.home)
        guard !storedPeers else {
            return try print(StoredPeers.change(at: home, adding: addPeer, removing: removePeer))
        }
        let environment = home.hasUnit ? [:] : ProcessInfo.processInfo.environment
        try print(Settings.effective(at: home, beside: [], environment: environment).all)
    }

    private func print(_ value: some Encodable) throws {
        let text = String(decoding: try APICoding.encode(value), as: UTF8.self)
        try StandardStream.output.write(text.escapingControls + "\n")
    }
}
