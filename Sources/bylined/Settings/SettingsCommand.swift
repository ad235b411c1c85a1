internal import ArgumentParser
internal import BylineClient
internal import Foundation
internal import StandardStreams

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
            "The directory of the daemon's state. Default: $BYLINE_HOME, or else the "
                + "per-user state directory.",
            valueName: "dir"))
    var home: String?

    func run() throws {
        let home = try HomeLocation(home: home ?? daemon.home)
        let environment = home.hasUnit ? [:] : ProcessInfo.processInfo.environment
        let settings = try Settings.effective(at: home, beside: [], environment: environment).all
        let text = String(decoding: try APICoding.encode(settings), as: UTF8.self)
        try StandardStream.output.write(text.escapingControls + "\n")
    }
}
