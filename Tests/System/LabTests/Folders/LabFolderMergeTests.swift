import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Conflicts that Vim and Syncthing make are merged from the right text.
    @Suite(.enabled(if: Lab.hasEditors, "needs the editors that scripts/test installs"))
    struct FolderMerges {
        private func withStory(_ body: (Workstation, Workstation) async throws -> Void) async throws
        {
            try await Lab.withFolder("--copy", "--write-ignores") { station in
                try station.sh(#"printf 'One.\n\nTwo.\n\nThree.\n' > story.md"#)
                try station.sh("mkdir .stfolder; touch -d 2026-01-01 story.md")
            } _: { ada, grace in
                try await body(ada, grace)
            }
        }

        /// Opens Vim, and saves after each substitution.
        private func edit(on station: Workstation, _ substitutions: String...) async throws
            -> Terminal
        {
            try await eventually("the markers go", within: .seconds(30)) { station.markers.isEmpty }
            let vim = try Terminal.vim(station, "story.md")
            try await eventually("she holds it") {
                try station.host.lock("Articles/story.md") != nil
            }
            for substitution in substitutions {
                let before = try station.text(of: "story.md")
                try vim.type(":%s/\(substitution)/", "Enter", ":w", "Enter")
                try await eventually("Vim saves") { try station.text(of: "story.md") != before }
                try await station.seesSave(of: "story.md", on: station)
            }
            return vim
        }

        private func saveAnyway(_ substitution: String, in vim: Terminal, on station: Workstation)
            async throws
        {
            try vim.type(":%s/\(substitution)/", "Enter", ":w", "Enter")
            try await vim.shows("(y/n)")
            try vim.type("y", "Enter")
            try await eventually("Vim saves") {
                try station.text(of: "story.md").contains(substitution.suffix(5))
            }
            try await station.seesSave(of: "story.md", on: station)
        }

        @Test func `a merge does not restore a deleted sentence, and makes an older window stale`()
            async throws
        {
            try await withStory { ada, grace in
                try await edit(on: ada, "One./One. Libel.").type(":q", "Enter")
                try await grace.seesFree("story.md")
                try grace.sh(#"cat "$1" > .part; mv .part story.md"#, ada.path("story.md"))
                try ada.host.lab.unplug(1)
                let vim = try await edit(on: grace, "Three/Third", "Third/Grace")
                try await edit(on: ada, " Libel./", "One/First", "First/Ada").type(":q", "Enter")
                try await ada.seesFree("story.md")
                try ada.host.lab.plug(1)
                try await ada.host.lab.meet(within: .seconds(40))
                let running = try Syncthing.start(on: [ada, grace])
                defer { for process in running { process.send(SIGKILL) } }
                try await Syncthing.arrives("Ada.", in: "story.md", on: grace)
                try await grace.isTold("fileChanged", "sync conflict")

                try await saveAnyway("Grace/Later", in: vim, on: grace)
                try grace.sh("byline merge story.md --yes")
                #expect(try grace.sh("cat story*") == "Ada.\n\nTwo.\n\nLater.\n")
                let versions = try grace.sh("byline versions story.md")
                #expect(versions.contains("the text of Ada") && versions.contains("you merged"))

                try await grace.isTold("fileStale", "you merged")
                try await saveAnyway("Later/Final", in: vim, on: grace)
                try await grace.isTold("fileChanged", "over the version that you merged")
                try grace.sh("byline merge story.md --yes")
                #expect(try grace.sh("cat story*") == "Ada.\n\nTwo.\n\nFinal.\n")
                try await eventually("the conflict ends for both", within: .seconds(60)) {
                    try [ada, grace].allSatisfy { try $0.sh("byline conflicts --json") == "[]\n" }
                }
            }
        }

        /// A merge claims the article in a session, as a notification's *Wait* does.
        @Test func `a merge of a text that nobody has opened raises no alert`() async throws {
            try await withStory { ada, grace in
                try ada.host.lab.unplug(1)
                try await edit(on: grace, "Three/Grace").type(":q", "Enter")
                try await edit(on: ada, "One/Ada").type(":q", "Enter")
                for station in [ada, grace] { try await station.seesFree("story.md") }
                try ada.host.lab.plug(1)
                try await ada.host.lab.meet(within: .seconds(40))
                let running = try Syncthing.start(on: [ada, grace])
                defer { for process in running { process.send(SIGKILL) } }
                // Looking for Ada's text in the file would count as opening it.
                try await eventually("Grace is notified", within: .seconds(60)) {
                    try grace.alerts("fileChanged").contains { $0.contains("sync conflict") }
                }

                try grace.sh("byline merge story.md --yes")
                try await Syncthing.arrives("Grace.", in: "story.md", on: ada)
                #expect(try grace.alerts("fileStale") == [])
            }
        }

        @Test func `both editors are notified of a conflict between programs without markers`()
            async throws
        {
            try await withStory { ada, grace in
                try ada.sh("sed -i s/One/Ada/ story.md")
                try grace.sh("sed -i s/Three/Grace/ story.md")
                let running = try Syncthing.start(on: [ada, grace])
                defer { for process in running { process.send(SIGKILL) } }
                for station in [ada, grace] {
                    try await eventually("\(station.host) is notified", within: .seconds(60)) {
                        try station.alerts("fileChanged").contains { $0.contains("sync conflict") }
                    }
                }
            }
        }
    }
}
