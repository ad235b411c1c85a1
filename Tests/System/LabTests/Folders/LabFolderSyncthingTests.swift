import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Two copies synced by a real Syncthing.
    @Suite(.enabled(if: Lab.hasEditors, "needs the editors that scripts/test installs"))
    struct FolderSyncthing {
        @Test(
            "the rules of 0.5.0 are repaired, so a colleague's move spares the holder's swap file",
            .enabled(
                if: FileManager.default.fileExists(atPath: Syncthing.version2),
                "needs Syncthing 2"),
            arguments: [1, 2])
        func movedDirectory(version: Int) async throws {
            try await Lab.withFolder("--copy", "--write-ignores") { station in
                try station.sh("mkdir .stfolder; echo '#escape=|' > .stignore")
            } _: { ada, grace in
                ada.signalWatcher(SIGTERM)
                try ada.sh(
                    #"""
                    printf '%s\n' '// Markers of open documents, for Byline' '(?d).~lock.*' \
                        '(?d).*.sw?' '(?d).#*' '(?d).*.kate-swp' '#escape=|' > .stignore
                    """#)
                try await ada.startWatcher()
                let running = try Syncthing.start(on: [ada, grace], version: version)
                defer { for process in running { process.send(SIGKILL) } }
                try ada.sh("mkdir desk; echo Hello > desk/news.md")
                try await Syncthing.arrives("Hello", in: "desk/news.md", on: grace)
                let vim = try Terminal.vim(ada, "desk/news.md")
                try vim.type("A unsaved", "Escape", ":preserve", "Enter")
                try await grace.sees("Ada", holding: "desk/news.md", as: "unsaved")
                try grace.sh("mv desk politics")
                try await Syncthing.arrives("Hello", in: "politics/news.md", on: ada)
                try await eventually("the old name goes", within: .seconds(60)) {
                    !FileManager.default.fileExists(atPath: ada.path("desk/news.md"))
                }
                try await steadily("her recovery file stays", for: .seconds(5)) {
                    try ada.text(of: "desk/.news.md.swp").contains("Hello unsaved")
                }
                try vim.type(":w", "Enter")
                try await grace.seesSave(of: "desk/news.md", on: ada)
                try await Syncthing.arrives("Hello unsaved", in: "desk/news.md", on: grace)
                try await steadily("her save is no overwrite", for: .seconds(4)) {
                    try (ada.alerts("fileChanged") + grace.alerts("fileChanged"))
                        .allSatisfy { !$0.contains("overwritten") }
                }
            }
        }

        @Test("a save at home is reported the next morning, and so is the conflict file")
        func saveAtHome() async throws {
            try await Lab.withFolder("--copy", "--write-ignores") { station in
                try station.sh("mkdir .stfolder; touch -d 2026-01-01 story.md")
            } _: { ada, grace in
                let vim = try Terminal.vim(grace, "story.md")
                try vim.type("A By Grace.", "Escape")
                try await ada.sees("Grace", holding: "story.md", as: "unsaved")
                try await eventually("the markers come") { ada.markers.count == 3 }
                try ada.host.lab.unplug(1)
                try vim.type(":wq", "Enter")
                try await grace.seesFree("story.md")
                try await eventually("the markers go", within: .seconds(30)) { ada.markers.isEmpty }
                let home = try Terminal.vim(ada, "story.md")
                try await ada.isTold("fileHeld", "Grace on host-2 had Articles/story.md last")
                try home.type("A By Ada.", "Escape", ":wq", "Enter")
                try await ada.isTold("fileChanged", "you saved Articles/story.md without its lock")
                #expect(
                    try ada.versions(of: "story.md").last == "saved \(ada.revision(of: "story.md"))"
                )

                ada.signalWatcher(SIGTERM)
                try ada.host.lab.plug(1)
                try await ada.startWatcher()
                for station in [ada, grace] {
                    try await eventually(
                        "\(station.host) is told of the fork", within: .seconds(40)
                    ) {
                        try station.sh("byline notices --keep").contains("compare the two")
                    }
                }
                let running = try Syncthing.start(on: [ada, grace])
                defer { for process in running { process.send(SIGKILL) } }
                try await Syncthing.arrives("By Ada.", in: "story.md", on: grace)
                try await grace.isTold(
                    "fileChanged", "it has the text of Ada on host-1 (")
                try await grace.isTold("fileChanged", "), and story.sync-conflict-")
                try await ada.isTold("fileChanged", "beside it has the text of Grace on host-2")
                try grace.sh("rm story.sync-conflict-*")
                try await eventually("the conflict is over", within: .seconds(90)) {
                    try [ada, grace].allSatisfy { try $0.listing().folders[0].warnings.isEmpty }
                }
            }
        }

        @Test("Syncthing makes the file events that the simulated one makes")
        func fileEvents() async throws {
            try await Lab.withFolder("--copy", "--write-ignores") { station in
                try station.sh("mkdir .stfolder")
            } _: { ada, grace in
                let running = try Syncthing.start(on: [ada, grace])
                defer { for process in running { process.send(SIGKILL) } }
                try grace.sh("echo Start > story.md")
                try await Syncthing.arrives("Start", in: "story.md", on: ada)
                try await ada.expectFileEvents(of: "syncthing") {
                    try grace.sh("echo Second > story.md")
                }
                // Neither hears of the other's change before it has made its own.
                running[1].send(SIGSTOP)
                try ada.sh("echo Older > story.md; touch -d '-1 minute' story.md")
                try grace.sh("echo Newer > story.md")
                try await ada.expectFileEvents(of: "syncthing conflict") {
                    running[1].send(SIGCONT)
                }
            }
        }

        @Test("saves and renames sync without an alert, and markers do not sync")
        func day() async throws {
            try await Lab.withFolder("--copy", "--write-ignores") { station in
                try station.sh("mkdir .stfolder; echo '!keep.md' > .stignore")
            } _: { ada, grace in
                let running = try Syncthing.start(on: [ada, grace])
                defer { for process in running { process.send(SIGKILL) } }
                try ada.sh("echo Hello > news.md")
                try await Syncthing.arrives("Hello", in: "news.md", on: grace)
                let vim = try Terminal.vim(ada, "news.md")
                try await eventually("they are planted") { grace.markers.count == 3 }
                try grace.sh("echo Back > reply.md")
                try vim.type("A again", "Escape", ":w", "Enter")
                try await Syncthing.arrives("Hello again", in: "news.md", on: grace)
                try await Syncthing.arrives("Back", in: "reply.md", on: ada)
                #expect(ada.markers == [".news.md.swp"])
                #expect(try grace.text(of: ".news.md.swp").hasPrefix("b0Byline"))
                try ada.sh("mv news.md latest.md")
                try await grace.sees("Ada", holding: "latest.md")
                try await Syncthing.arrives("Hello again", in: "latest.md", on: grace)
                try await grace.seesFree("news.md")
                #expect(try (ada.listing().alerts + grace.listing().alerts).map(\.text) == [])

                try grace.sh("echo Overwritten > latest.md")
                try await ada.isTold("fileChanged", "overwritten")
                try await grace.isTold("fileChanged", "overwritten on this machine")
                try await Syncthing.arrives("Overwritten", in: "latest.md", on: ada)
                try vim.type(":q!", "Enter")
                try await eventually("they go", within: .seconds(20)) { grace.markers.isEmpty }
                #expect(try ada.alerts("fileChanged").count == 1)
            }
        }
    }
}
