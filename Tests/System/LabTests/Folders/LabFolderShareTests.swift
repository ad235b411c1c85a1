import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Text editors on one directory that two hosts share.
    @Suite(.enabled(if: Lab.hasEditors, "needs the editors that scripts/test installs"))
    struct FolderShare {
        @Test(
            "Vim claims at opening, reports changes and saves, and releases at closing",
            arguments: [("advisory", "--no-poll"), ("quorum", "--poll")])
        func vim(policy: String, polling: String) async throws {
            try await Lab.withFolder("--share", polling, policy: policy) { ada, grace in
                let first = try ada.revision(of: "story.md")
                let vim = try Terminal.vim(ada, "story.md")
                let lock = try await grace.sees("Ada", holding: "story.md", as: "unchanged")
                try vim.type("A More.", "Escape")
                try await grace.sees("Ada", holding: "story.md", as: "unsaved")
                try vim.type(":w", "Enter")
                try await grace.sees("Ada", holding: "story.md", as: "saved")
                try await grace.seesSave(of: "story.md", on: ada)
                let second = try ada.revision(of: "story.md")
                #expect(try grace.host.lock(lock.article)?.token == lock.token)
                #expect(ada.markers == [".story.md.swp"], "nothing is planted on a share")
                try vim.type("A Last.", "Escape", ":wq", "Enter")
                try await grace.seesFree("story.md")
                let last = try ada.revision(of: "story.md")
                #expect(
                    try ada.versions(of: "story.md")
                        == ["opened \(first)", "saved \(second)", "saved \(last)"])
                #expect(try grace.sh("byline claim story.md").contains(last))
                #expect(try (ada.listing().alerts + grace.listing().alerts).map(\.text) == [])
            }
        }

        @Test("nano holds until it exits, and Emacs until the quiet time after its save")
        func nanoAndEmacs() async throws {
            try await Lab.withFolder("--share", "--quiet-time", "8s") { ada, grace in
                let nano = try Terminal(ada, "nano --locking story.md")
                let lock = try await grace.sees("Ada", holding: "story.md", as: "unchanged")
                try nano.type("By nano. ")
                try await grace.sees("Ada", holding: "story.md", as: "unsaved")
                try nano.type("C-s")
                try await grace.sees("Ada", holding: "story.md", as: "possiblyUnsaved")
                try await grace.seesSave(of: "story.md", on: ada)
                #expect(try grace.host.lock(lock.article)?.token == lock.token)
                try nano.type("C-x")
                try await grace.seesFree("story.md")

                let emacs = try Terminal(grace, "emacs -nw -Q story.md")
                try await emacs.shows("By nano.")
                try emacs.type("By Emacs. ")
                try await ada.sees("Grace", holding: "story.md", as: "unsaved")
                try emacs.type("C-x", "C-s")
                try await ada.sees("Grace", holding: "story.md", as: "saved")
                try await ada.seesFree("story.md")
                #expect(
                    try grace.versions(of: "story.md").last
                        == "saved \(ada.revision(of: "story.md"))")
                try emacs.type("Again. ")
                try await ada.sees("Grace", holding: "story.md", as: "unsaved")
                #expect(try (ada.listing().alerts + grace.listing().alerts).map(\.text) == [])
            }
        }

        @Test("a lock survives restarts of the watcher and the daemon, but not a crash of Vim")
        func restarts() async throws {
            try await Lab.withFolder("--share") { ada, grace in
                let vim = try Terminal.vim(ada, "story.md")
                try vim.type("A More.", "Escape")
                let lock = try await grace.sees("Ada", holding: "story.md", as: "unsaved")
                ada.signalWatcher(SIGKILL)
                try vim.type(":w", "Enter")
                try await vim.shows("written")
                try await ada.startWatcher()
                try await grace.seesSave(of: "story.md", on: ada)
                ada.host.crash()
                try await ada.host.start()
                try await steadily("the lock stays", for: .seconds(13)) {
                    try grace.host.lock(lock.article)?.token == lock.token
                }
                try vim.type("A Lost.", "Escape")
                try await grace.sees("Ada", holding: "story.md", as: "unsaved")
                try vim.kill()
                try await grace.seesFree("story.md")
                ada.signalWatcher(SIGTERM)
                try await ada.startWatcher()
                #expect(ada.markers == [".story.md.swp"], "its recovery data stays")
                try await steadily("it claims nothing", for: .seconds(2)) {
                    try ada.host.locks().isEmpty
                }
                #expect(try grace.sh("byline claim story.md").contains("nsaved changes by Ada"))
            }
        }

        @Test("an overwrite alerts both editors, and both texts can be restored")
        func overwrite() async throws {
            try await Lab.withFolder("--share") { ada, grace in
                let vim = try Terminal.vim(ada, "story.md")
                try vim.type("A Mine.", "Escape", ":w", "Enter")
                try await grace.sees("Ada", holding: "story.md", as: "saved")
                let saved = try ada.revision(of: "story.md")
                try grace.sh("echo Overwritten > story.md")
                try await ada.isTold("fileChanged", "overwritten outside Vim while you hold it")
                try await grace.isTold("fileChanged", "overwritten while Ada on host-1 holds it")
                let other = try ada.revision(of: "story.md")
                #expect(
                    try Array(ada.versions(of: "story.md").suffix(2)) == [
                        "replaced \(saved)", "conflicting \(other)",
                    ])
                #expect(try ada.host.lock("Articles/story.md")?.lastRevision?.revision == saved)
                try grace.sh("rm story.md")
                try await ada.isTold("fileChanged", "was deleted")
                try await grace.isTold("fileChanged", "was deleted")
                for suffix in ["", "-2"] {
                    try ada.sh("byline restore story.md \(saved.prefix(6))")
                    let copy = "story.restored-\(saved.prefix(8))\(suffix).md"
                    #expect(try ada.text(of: copy) == "First draft. Mine.\n")
                }
                #expect(try ada.attempt("byline restore story.md zz").status == 1)
                #expect(!FileManager.default.fileExists(atPath: ada.path("story.md")))
            }
        }

        @Test(
            "a reader claims only when she types, and gets a note that an agent has passed on"
        )
        func reader() async throws {
            try await Lab.withFolder("--share") { ada, grace in
                try ada.sh("byline claim story.md")
                try await grace.sees("Ada", holding: "story.md")
                let vim = try Terminal(grace, "vim -u NONE -N -i NONE -R story.md")
                try await grace.isTold("fileHeld", "Ada on host-1 has held")
                try ada.sh("byline release story.md --note 'check the quotes'")
                try await grace.seesFree("story.md")
                try await steadily("she only reads", for: .seconds(3)) {
                    try ada.host.locks().isEmpty
                }
                try ada.sh("byline guard story.md --for 1s")
                try await ada.seesFree("story.md")
                try await grace.seesFree("story.md")
                try vim.type("A More.", "Escape")
                try await ada.sees("Grace", holding: "story.md", as: "unsaved")
                try await grace.isTold("fileNote", "check the quotes")
            }
        }

        @Test("markers of other machines claim nothing, and are listed as open outside Byline")
        func outside() async throws {
            try await Lab.withFolder("--share") { ada, _ in
                try ada.sh(
                    #"""
                    touch 'Annual report.docx' layout.icml minutes.odt notes.md
                    { head -c 54 /dev/zero; printf '\2\0J\0o\0'; head -c 102 /dev/zero; } \
                        > '~$nual report.docx'
                    touch '~layout~x1y2z3.idlk'
                    printf 'Max,news,laptop,01.02.2026 10:00,file:///x;' > '.~lock.minutes.odt#'
                    printf 'b0VIM' > .notes.md.swp
                    """#)
                let lines = [
                    "Articles/Annual report.docx is open outside Byline, in Microsoft Office (Jo).",
                    "Articles/layout.icml is open outside Byline, in InCopy or InDesign.",
                    "Articles/minutes.odt is open outside Byline, in LibreOffice (Max).",
                ]
                try await eventually("they are listed") {
                    try ada.sh("byline locks").split(separator: "\n").map(String.init)
                        == ["No article is held."] + lines
                }
                try await ada.isWarned(".notes.md.swp is truncated or damaged")
                #expect(ada.markers.count == 2)
                let word = "'Annual report.docx'"
                let blocked = try ada.attempt("byline guard \(word)")
                #expect(
                    blocked.status == 2 && blocked.errors.contains("open outside Byline"),
                    "\(blocked)")
                try await eventually("it is listed again") {
                    try ada.sh("byline locks").contains(lines[0])
                }
                #expect(
                    try ada.attempt("byline claim \(word)").errors.contains(
                        "in Microsoft Office (Jo)"))
            }
        }
    }
}
