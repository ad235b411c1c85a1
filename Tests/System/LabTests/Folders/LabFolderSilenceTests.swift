import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// The watcher goes on protecting, or says that it does not.
    @Suite(.enabled(if: Lab.hasEditors, "needs the editors that scripts/test installs"))
    struct FolderSilence {
        @Test func `after a new host name, documents stay claimed, and new ones are claimed`()
            async throws
        {
            try await Lab.withFolder("--share") { ada, grace in
                try ada.sh("echo Two. > lead.md; echo Three. > brief.md")
                let office = try Office(ada)
                defer { office.kill() }
                try await office("new")
                let before = try Terminal.vim(ada, "story.md")
                try await grace.sees("Ada", holding: "story.md")
                try ada.host.sh("hostname renamed")
                _ = try Terminal(ada, "nano --locking lead.md")
                try await grace.sees("Ada", holding: "lead.md")
                try await office("save-as", ada.path("essay.odt"))
                try await grace.sees("Ada", holding: "essay.odt")
                ada.signalWatcher(SIGTERM)
                try await ada.startWatcher()
                try await office("save-as", ada.path("sequel.odt"))
                try await grace.sees("Ada", holding: "sequel.odt")
                try await office("close")
                try before.type("A More.", "Escape")
                try await grace.sees("Ada", holding: "story.md", as: "unsaved")
                #expect(try ada.listing().alerts.map(\.text) == [])
            }
        }

        @Test(.enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/busctl")))
        func `an editor hears once that her daemon is away, unless she wants no notifications`()
            async throws
        {
            try await Lab.withFolder("--share") { ada, grace in
                let desktops = [try await SessionBus(ada.host), try await SessionBus(grace.host)]
                defer { for desktop in desktops { desktop.end() } }
                try grace.sh(
                    #"echo Two. > lead.md; echo 'no-notify = true' > "$BYLINE_HOME/config.toml""#)
                for station in [ada, grace] { try await station.host.stop() }
                grace.signalWatcher(SIGTERM)
                let watcher = try grace.start(["byline", "folder", "watch"])
                defer { watcher.send(SIGTERM) }
                _ = [try Terminal.vim(ada, "story.md"), try Terminal.vim(grace, "lead.md")]
                try await steadily("a restart is quiet", for: .seconds(20)) {
                    desktops[0].shown.isEmpty
                }
                try await eventually("she is told", within: .seconds(30)) {
                    desktops[0].open.first?.contains("not protected") == true
                }
                try await steadily("once", for: .seconds(8)) {
                    desktops.map(\.shown.count) == [1, 0]
                }
                ada.signalWatcher(SIGKILL)
                try await ada.host.start()
                try await ada.startWatcher()
                try await eventually("it is withdrawn") { desktops[0].open.isEmpty }
            }
        }
    }
}
