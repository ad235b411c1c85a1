import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Texts that could be replaced without a word.
    @Suite(.enabled(if: Lab.hasEditors, "needs the editors that scripts/test installs"))
    struct FolderBases {
        @Test("a nano user with a stale text is told to reload, and saving it alerts both editors")
        func staleWindow() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                let vim = try Terminal.vim(ada, "story.md")
                try await eventually("it is planted", within: .seconds(25)) {
                    grace.markers.contains(".story.md.swp")
                }
                let nano = try Terminal(grace, "nano -I -G story.md")
                try await nano.shows("Ada")
                try nano.type("y")
                try await eventually("her text is known", within: .seconds(25)) {
                    try !grace.versions(of: "story.md").isEmpty
                }
                try grace.sh("byline ask story.md")
                try vim.type("A By Ada.", "Escape", ":w", "Enter")
                try await grace.seesSave(of: "story.md", on: ada)
                try ada.sync("story.md", to: grace)
                try vim.type(":q", "Enter")
                try await grace.isTold("fileStale", "reload the file")

                try nano.type("Mine. ", "C-s")
                try await nano.shows("continue saving")
                try nano.type("y")
                try await grace.isTold("fileChanged", "over the version that Ada")
                try await ada.isTold("fileChanged", "over your version")
                try await ada.isWarned("has a conflict between")
                #expect(try ada.sh("byline conflicts").contains("only on a colleague's machine"))
                #expect(try ada.sh("byline").contains("Two texts compete in Articles/story.md"))
                let differences = try grace.sh("byline diff story.md")
                #expect(
                    differences.contains("{+Mine.") && differences.contains("By Ada.-]"),
                    "\(differences)")
                #expect(
                    try grace.sh("byline conflicts --resolved story.md; byline conflicts").contains(
                        "no conflict"))
            }
        }

        @Test("Vim's :saveas onto an article is recorded as a save, and git restore undoes that")
        func saveAs() async throws {
            let commit = "git init -q; git add .; git -c user.name=a -c user.email=a@b commit -qm a"
            try await Lab.withFolder("--copy", prepare: { try $0.sh(commit) }) { ada, grace in
                let vim = try Terminal.vim(ada, "../other.md")
                try vim.type("iAnother text.", "Escape", ":saveas! story.md", "Enter")
                try await grace.seesSave(of: "story.md", on: ada)
                try vim.type(":q", "Enter")
                try await ada.seesFree("story.md")
                try ada.sh("git restore story.md")
                try await eventually("it is withdrawn", within: .seconds(25)) {
                    try grace.sh("byline why story.md").contains(grace.revision(of: "story.md"))
                }
                try await eventually("the markers go", within: .seconds(25)) {
                    try grace.host.locks().isEmpty && grace.markers.isEmpty
                }
                let second = try Terminal.vim(grace, "story.md")
                try await ada.sees("Grace", holding: "story.md")
                try second.type("A More.", "Escape", ":w", "Enter")
                try await second.shows("written")
                try await ada.seesSave(of: "story.md", on: grace)
                #expect(try (ada.listing().alerts + grace.listing().alerts).map(\.text) == [])
                #expect(try !grace.sh("byline notices").contains("compare"))
            }
        }

        @Test("a save that waits for a slow disk alarms nobody")
        func slowDisk() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                let slow = "strace -D -o /dev/null -e trace=fsync -e inject=fsync:delay_exit=2500ms"
                let vim = try Terminal(ada, slow + " vim -u NONE -N -i NONE story.md")
                try await grace.sees("Ada", holding: "story.md")
                try vim.type("A More.", "Escape", ":w", "Enter")
                try await vim.shows("written")
                try await grace.seesSave(of: "story.md", on: ada)
                #expect(try (ada.listing().alerts + grace.listing().alerts).map(\.text) == [])
            }
        }

        @Test(
            "a save under a name's old normal form is reported, and versions follow a move"
        )
        func names() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                let old = #""$(printf 'Cafe\314\201.md')""#
                let new = "Caf\u{E9}.md"
                try ada.sh("mkdir desk; echo One > desk/\(old)")
                let vim = try Terminal(ada, "vim -u NONE -N -i NONE desk/\(old)")
                try await grace.sees("Ada", holding: "desk/\(new)")
                try ada.sh("mv desk/\(old) desk/\(new)")
                try await steadily("nobody is alarmed", for: .seconds(4)) {
                    try ada.listing().alerts.isEmpty
                }
                try vim.type("A Two.", "Escape", ":wq!", "Enter")
                try await ada.isTold("fileChanged", "saved under its old name")
                try await ada.seesFree("desk/\(new)")
                try ada.sh("mv desk archive")
                try await eventually("the versions follow") {
                    try ada.versions(of: "archive/\(new)").count >= 2
                }
            }
        }
    }
}
