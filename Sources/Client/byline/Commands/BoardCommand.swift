internal import ArgumentParser
internal import BylineClient
internal import Opener

struct BoardCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "board",
        abstract: "Open the newsroom's board in the browser.",
        discussion: """
            The board is a web page that your own daemon serves to this machine only. It shows who \
            is working on what, and lets you claim, hand over and release articles. Each link \
            signs in one browser tab, works once, and expires after five minutes. With --print, or \
            if there is no desktop, the command prints the link instead of opening it.

            Without --print and --json, it first starts the daemon and the folder watcher. If this \
            machine is in no newsroom yet, or the daemon cannot start, it opens the set-up page.

            EXAMPLES
              byline board
              byline board --print        print a link to open in any browser
            """)

    @Flag(name: .long, help: "Print the link instead of opening it.")
    var print = false

    /// The menu entry passes this, because only it is sure to have the desktop's locale.
    @Flag(name: .long, help: .hidden)
    var rememberLocale = false

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let home = try daemon.home.location()
        // The board must open also if the disk is full, or no daemon runs yet.
        if rememberLocale, !home.isAlwaysOn { try? await Startup(home: home).rememberLocale() }
        let page =
            daemon.json || print || home.isAlwaysOn ? nil : try await Startup(home: home).page()
        let link =
            if let page { page } else { try await daemon.home.ask { try await $0.boardLink() } }
        if daemon.json { return try Output.json(link) }
        if print { return try Output.lines([link.url]) }
        do throws(Obstacle) {
            try await Desktop.open(link.url)
        } catch {
            try Output.lines([link.url])
            Output.error(
                "byline: \(error); open this single-use link in a browser on this machine before "
                    + link.expires.minute(now: Clock.now()))
            return
        }
        try Output.lines(["Opening the board in your browser. Run `byline board` to open it again."]
        )
    }
}
