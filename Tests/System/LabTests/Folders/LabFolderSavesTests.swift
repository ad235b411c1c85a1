import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Saves at awkward moments, and by programs without markers.
    @Suite(.enabled(if: Lab.hasEditors, "needs the editors that scripts/test installs"))
    struct FolderSaves {
        @Test("a save right before the release is recorded and kept, and raises no alert")
        func lastMoment() async throws {
            try await Lab.withFolder("--share") { ada, grace in
                try ada.sh("byline edit story.md -- sh -c 'echo Edited >> story.md'")
                let edited = try ada.revision(of: "story.md")
                #expect(try ada.versions(of: "story.md").contains("saved \(edited)"))
                try await grace.seesFree("story.md")
                #expect(try ada.sh("byline claim story.md").contains(edited))
                try await grace.sees("Ada", holding: "story.md")
                // Once her watcher has read both of these, it has read the claimed text too.
                for name in ["a.md", "b.md"] {
                    try ada.sh(#"echo Text > "$1"; byline claim "$1""#, name)
                    try await eventually("it is watched") { try !ada.versions(of: name).isEmpty }
                }
                try ada.sh("echo First >> story.md")
                try await grace.seesSave(of: "story.md", on: ada)
                let waiting = try grace.start(["byline", "claim", grace.path("story.md"), "--wait"])
                try await eventually("Grace waits") {
                    try ada.host.lock("Articles/story.md")?.line.count == 1
                }
                try ada.sh("echo Last >> story.md; byline release story.md")
                waiting.wait()
                try await grace.seesSave(of: "story.md", on: ada)
                #expect(
                    try ada.versions(of: "story.md").last == "saved \(ada.revision(of: "story.md"))"
                )
                try await steadily("nobody is alarmed", for: .seconds(3)) {
                    try (ada.alerts("fileChanged") + grace.alerts("fileChanged")).isEmpty
                }
                let lock = try grace.host.lock("Articles/story.md")
                #expect(lock?.holder.editor == "Grace", "Ada's save does not end Grace's lock")
                #expect(try !grace.versions(of: "story.md").contains { $0.hasPrefix("saved") })
            }
        }

        @Test("a save in Vim is recorded during typing, and typing does not hide an overwrite")
        func typing() async throws {
            try await Lab.withFolder("--copy", "--poll") { ada, grace in
                let vim = try Terminal.vim(ada, "story.md")
                try await grace.sees("Ada", holding: "story.md")
                try vim.type(":exe 'normal A One' | write | exe 'normal A Two'", "Enter")
                try await eventually("it is written") {
                    try ada.text(of: "story.md").contains("One")
                }
                try await grace.seesSave(of: "story.md", on: ada)
                try await grace.sees("Ada", holding: "story.md", as: "unsaved")
                try vim.type(
                    ":sleep 1 | call writefile(['Other'], 'story.md') | ",
                    "exe 'normal A Three' | preserve",
                    "Enter")
                try await ada.isTold("fileChanged", "overwritten outside Vim")
            }
        }

        @Test("saving over a later holder's text notifies both editors and keeps that text")
        func afterLoss() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                let first = try Terminal.vim(ada, "story.md")
                try first.type("A By Ada.", "Escape")
                try await grace.sees("Ada", holding: "story.md", as: "unsaved")
                try await eventually("the markers come") { grace.markers.count == 3 }
                try grace.sh("byline take story.md --yes --now")
                try await eventually("the markers go") { grace.markers.isEmpty }
                let second = try Terminal.vim(grace, "story.md")
                try await ada.sees("Grace", holding: "story.md", as: "unchanged")
                try second.type("A By Grace.", "Escape", ":wq", "Enter")
                try await ada.seesFree("story.md")
                try grace.sync("story.md", to: ada)
                try await steadily("nothing is claimed", for: .seconds(2)) {
                    try ada.host.locks().isEmpty
                }
                try first.type(":w!", "Enter")
                try await first.shows("really want to write")
                try first.type("y")
                for station in [ada, grace] {
                    try await eventually(
                        "\(station.host) is told of the fork", within: .seconds(25)
                    ) {
                        try station.sh("byline notices --keep").contains("compare the two")
                    }
                }
                #expect(
                    try ada.versions(of: "story.md").contains(
                        "replaced \(grace.revision(of: "story.md"))"))
            }
        }

        @Test("the holder is alerted of each deletion, and a stopped watcher's folder is unlisted")
        func deletions() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                try Terminal.vim(ada, "story.md").type("A More.", "Escape")
                try await grace.sees("Ada", holding: "story.md", as: "unsaved")
                try await eventually("it is announced") {
                    try grace.sh("byline who --json").ranges(of: "\"folders\"").count == 2
                }
                for count in 1...2 {
                    try await eventually("it is watched") { grace.markers.count == 3 }
                    try grace.sh("rm story.md")
                    try await eventually("Ada is told") {
                        try ada.alerts("fileChanged").count == count
                    }
                    try ada.sync("story.md", to: grace)
                }
                ada.signalWatcher(SIGTERM)
                try await eventually("her folder is no longer announced", within: .seconds(25)) {
                    try grace.sh("byline who --json").ranges(of: "\"folders\"").count == 1
                }
            }
        }

        @Test("a claim without a majority is reported, and held when the majority is back")
        func pending() async throws {
            try await Lab.withFolder("--copy", policy: "quorum") { ada, grace in
                try await grace.host.stop()
                _ = try Terminal.vim(ada, "story.md")
                try await ada.isTold("fileHeld", "is open, but you do not hold it")
                try await grace.host.start()
                try await grace.sees("Ada", holding: "story.md")
                try await eventually("the warning goes") {
                    try ada.listing().folders[0].warnings.isEmpty
                }
            }
        }
    }
}
