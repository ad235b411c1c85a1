import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// LibreOffice, on a share and on two copies.
    @Suite(.enabled(if: Lab.hasEditors, "needs the editors that scripts/test installs"))
    struct FolderOffice {
        /// Leaves story.odt in the folder, closed and free.
        private func create(with office: Office, on station: Workstation) async throws {
            try await office("new")
            try await office("type", "First draft.")
            try await office("save-as", station.path("story.odt"))
            try await station.sees("Ada", holding: "story.odt")
            try await station.seesSave(of: "story.odt", on: station)
            try await office("close")
            try await station.seesFree("story.odt")
        }

        @Test("on a share, the lock survives saves, and a crash ends it although the marker stays")
        func share() async throws {
            try await Lab.withFolder("--share") { ada, grace in
                let first = try Office(ada)
                let second = try Office(grace)
                defer { for office in [first, second] { office.kill() } }
                try await create(with: first, on: ada)
                #expect(try await first("open", ada.path("story.odt")) == "editable")
                let lock = try await grace.sees("Ada", holding: "story.odt", as: "possiblyUnsaved")
                for _ in 1...3 {
                    try await first("type", " More.")
                    #expect(try await first("save") == "saved")
                    try await grace.seesSave(of: "story.odt", on: ada)
                }
                #expect(try await second("open", grace.path("story.odt")) == "read-only")
                try await grace.isTold("fileHeld", "Ada on host-1 has held Articles/story.odt")
                #expect(try grace.host.lock(lock.article)?.token == lock.token)
                first.kill()
                try await grace.seesFree("story.odt")
                #expect(ada.markers == [".~lock.story.odt#"])
                // LibreOffice uses that marker again, without writing it.
                try await steadily("it is free", for: .seconds(6)) { try ada.host.locks().isEmpty }
                let third = try Office(ada)
                defer { third.kill() }
                #expect(try await third("open", ada.path("story.odt")) == "editable")
                try await grace.sees("Ada", holding: "story.odt")
                try await third("save-as", ada.path("story.md"))
                try await grace.seesSave(of: "story.md", on: ada)
                #expect(try ada.listing().alerts.map(\.text) + grace.alerts("fileChanged") == [])
            }
        }

        @Test("in a copy, a held document opens read-only, and a take-over blocks saving")
        func takeOver() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                let first = try Office(ada)
                let second = try Office(grace)
                defer { for office in [first, second] { office.kill() } }
                let marker = ".~lock.story.odt#"
                try await create(with: first, on: ada)
                try ada.sync("story.odt", to: grace)
                try await first("open", ada.path("story.odt"))
                try await first("type", " By Ada.")
                try await eventually("it is planted") {
                    try grace.text(of: marker).hasPrefix("Ada on host-1,")
                }
                #expect(try await second("open", grace.path("story.odt")) == "read-only")
                try await second("close")

                // Ada takes the article back before it has changed, and may save again.
                let own = try ada.text(of: marker)
                try grace.sh("byline take story.odt --yes --now")
                try await eventually("it is replaced") {
                    try ada.text(of: marker).hasPrefix("Grace on host-2,")
                }
                #expect(try await first("save") == "unsaved")
                try ada.sh("byline undo")
                try await eventually("it is restored") { try ada.text(of: marker) == own }
                #expect(try await first("save") == "saved")
                try await grace.seesSave(of: "story.odt", on: ada)
                try ada.sync("story.odt", to: grace)

                try await first("type", " Unsaved.")
                try grace.sh("byline take story.odt --yes --now")
                try await eventually("her marker goes") { grace.markers.isEmpty }
                #expect(try await second("open", grace.path("story.odt")) == "editable")
                try await second("type", " By Grace.")
                try await second("save")
                try await ada.seesSave(of: "story.odt", on: grace)
                try await second("close")
                try grace.sync("story.odt", to: ada)
                try await ada.seesFree("story.odt")
                ada.signalWatcher(SIGKILL)
                try await ada.startWatcher()
                #expect(try await first("save") == "unsaved")
                try ada.sh("byline claim story.odt")
                try await ada.isTold("fileStale", "use Save As")
                #expect(try await first("save") == "unsaved")
                #expect(try ada.revision(of: "story.odt") == grace.revision(of: "story.odt"))
                #expect(try await first("text") == "First draft. By Ada. Unsaved.")
                try await first("save-as", ada.path("mine.odt"))
                try await eventually("only her new marker is left") {
                    ada.markers == [".~lock.mine.odt#"]
                }
                #expect(try ada.alerts("fileChanged") + grace.alerts("fileChanged") == [])
            }
        }

        @Test(
            "a save after a move is reported, and a take-over without a change blocks nothing",
            arguments: ["--copy", "--share"])
        func moved(mode: String) async throws {
            try await Lab.withFolder(mode) { ada, grace in
                let office = try Office(ada)
                defer { office.kill() }
                try await create(with: office, on: ada)
                if mode == "--copy" { try ada.sync("story.odt", to: grace) }
                try await office("open", ada.path("story.odt"))
                try await grace.sees("Ada", holding: "story.odt", as: "possiblyUnsaved")
                #expect(
                    try grace.sh("byline ask story.odt").contains("they may have unsaved changes"))
                if mode == "--copy" {
                    try grace.sh("byline take story.odt --yes --now")
                    try await eventually("it is replaced") {
                        try ada.text(of: ".~lock.story.odt#").hasPrefix("Grace")
                    }
                    try grace.sh("byline release story.odt")
                    try await grace.sees("Ada", holding: "story.odt")
                    try await eventually("it is restored") {
                        try !ada.text(of: ".~lock.story.odt#").hasPrefix("Grace")
                    }
                } else {
                    try grace.sh("byline unwait story.odt")
                }

                try ada.sh("mkdir published; mv story.odt published/")
                try await grace.sees("Ada", holding: "published/story.odt")
                try await office("type", " Late.")
                #expect(try await office("save") == "saved")
                try await ada.isTold(
                    "fileChanged", "so Articles/published/story.odt lacks that change")
                try await grace.seesSave(of: "story.odt", on: ada)
                try await steadily("nobody is blamed", for: .seconds(4)) {
                    // On a share, each watcher may report the move once, in its own time.
                    let alerts = try [ada, grace].map { try $0.alerts("fileChanged") }
                    let moves = alerts.map { $0.count { $0.contains("was renamed to") } }
                    return moves.allSatisfy { $0 <= 1 }
                        && alerts.joined().count == moves.reduce(0, +) + 1
                }

                try await office("close")
                ada.signalWatcher(SIGTERM)
                try await ada.host.stop()
                try await eventually("a shutdown right after closing leaves no lock") {
                    try grace.host.locks().isEmpty
                }
            }
        }

        @Test("LibreOffice refuses to save after a take-over that its machine missed")
        func missedTakeOver() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                let office = try Office(ada)
                defer { office.kill() }
                let marker = ".~lock.story.odt#"
                try await create(with: office, on: ada)
                try ada.sync("story.odt", to: grace)
                try await office("open", ada.path("story.odt"))
                try await office("type", " By Ada.")
                try await grace.sees("Ada", holding: "story.odt")
                let own = try ada.text(of: marker)
                try await ada.host.stop()
                try grace.sh(
                    "byline take story.odt --yes --now --offline; "
                        + "byline edit story.odt -- sh -c 'echo >> story.odt'; "
                        + "byline release story.odt"
                )
                try await ada.host.start()
                try await eventually("it is replaced", within: .seconds(25)) {
                    try ada.text(of: marker).hasPrefix("Grace on host-2,")
                }
                // As Syncthing does when it keeps old versions.
                try ada.sh("mkdir .stversions; mv story.odt .stversions/story~20260101-090000.odt")
                try grace.sync("story.odt", to: ada)
                ada.signalWatcher(SIGTERM)
                try await ada.startWatcher()
                try await steadily("it stays replaced", for: .seconds(5)) {
                    try ada.text(of: marker) != own
                }
                #expect(try await office("save") == "unsaved")
                try ada.sh("byline folder remove .")
                try await eventually("it is hers again") { try ada.text(of: marker) == own }
            }
        }
    }
}
