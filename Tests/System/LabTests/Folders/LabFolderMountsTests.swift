import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// A share that each host mounts, so that inotify misses the other host's changes.
    @Suite(.enabled(if: Lab.hasEditors && Lab.hasMounts, "needs the editors, bindfs and FUSE"))
    struct FolderMounts {
        @Test("an overwrite names its writer, and the holder's saves and renames raise no alert")
        func origins() async throws {
            try await Lab.withFolder("--share", isMounted: true) { ada, grace in
                let vim = try Terminal.vim(ada, "story.md")
                try vim.type("A More.", "Escape", ":w", "Enter")
                try await grace.sees("Ada", holding: "story.md", as: "saved")
                try vim.type("A Again.", "Escape")
                for (old, new) in [("story.md", "lead.md"), ("lead.md", "story.md")] {
                    try ada.sh("mv \(old) \(new)")
                    try await grace.sees("Ada", holding: new)
                    try await grace.seesFree(old)
                }
                try vim.type(":q!", "Enter")
                try await grace.seesFree("story.md")

                try ada.sh("mkdir desk; echo One > desk/a.md; byline claim desk/a.md")
                try await eventually("it is watched") { try !ada.versions(of: "desk/a.md").isEmpty }
                try ada.sh("echo Two > desk/a.md")
                try await eventually("it is saved") { try ada.versions(of: "desk/a.md").count == 2 }
                try ada.sh("mv desk politics")
                let lock = try await grace.sees("Ada", holding: "politics/a.md")
                try await steadily("nobody is alarmed", for: .seconds(4)) {
                    try (ada.listing().alerts + grace.listing().alerts).isEmpty
                }
                try grace.sh("echo Three > politics/a.md")
                try await grace.isTold("fileChanged", "overwritten on this machine while Ada")
                try await ada.isTold("fileChanged", "overwritten")
                try await eventually("both texts are kept") {
                    try ada.versions(of: "politics/a.md").suffix(2).map { $0.prefix { $0 != " " } }
                        == ["replaced", "conflicting"]
                }
                #expect(try ada.host.lock(lock.article)?.lastRevision == lock.lastRevision)
                #expect(try ada.alerts("fileChanged").count == 1)
            }
        }

        @Test(
            "the watcher opens no document on a file system that may be SMB",
            arguments: [nil, "//server/news"])
        func opening(source: String?) async throws {
            try await Lab.withFolder("--share", isMounted: true, source: source) { ada, grace in
                for station in [ada, grace] {
                    station.signalWatcher(SIGTERM)
                    try await station.startWatcher(under: [
                        "strace", "-D", "-f", "--seccomp-bpf", "-e", "trace=/^open", "-o", "opened",
                    ])
                }
                let vim = try Terminal.vim(ada, "story.md")
                try await grace.sees("Ada", holding: "story.md")
                try vim.type("A More.", "Escape", ":w", "Enter")
                try await eventually("the save is seen", within: .seconds(25)) {
                    try Command.text(of: ada.host.log).contains("saved Articles/story.md")
                }
                try grace.sh("echo Other. > other.md")
                for files in ["story.md other.md", "other.md story.md"] {
                    let said = try grace.sh("byline diff \(files) 2>&1 || true")
                    #expect(said.contains("while it is in use") == (source != nil), "\(said)")
                }
                try vim.type(":q", "Enter")
                try await grace.seesFree("story.md")
                for station in [ada, grace] {
                    let opened = try station.sh(#"grep story.md "$HOME/opened" || true"#)
                    // The safe mount shows that the trace would list the document.
                    #expect(opened.isEmpty == (source != nil), "\(opened)")
                }
            }
        }

        @Test("a hung file server is reported, and the lock survives until it recovers")
        func hanging() async throws {
            try await Lab.withFolder("--share", isMounted: true) { ada, grace in
                let vim = try Terminal.vim(ada, "story.md")
                let lock = try await grace.sees("Ada", holding: "story.md")
                defer { ada.fileServer?.send(SIGCONT) }
                ada.fileServer?.send(SIGSTOP)
                try await ada.isWarned("does not answer")
                ada.fileServer?.send(SIGCONT)
                try vim.type("A More.", "Escape", ":w", "Enter")
                #expect(
                    try await grace.sees("Ada", holding: "story.md", as: "saved").token
                        == lock.token)
            }
        }
    }
}
