import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Names, paths, and folders that misbehave.
    @Suite(.enabled(if: Lab.hasEditors, "needs the editors that scripts/test installs"))
    struct FolderPaths {
        @Test("commands and the watcher derive one id from any path, also in new directories")
        func ids() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                let long = String(repeating: "長い名前", count: 16)
                let names = [
                    ("new desk/cafe\u{301} 東京.md", "new desk/caf\u{E9} 東京.md"),
                    ("\(long)/\(long).md", "\(long)/\(long).md"),
                    ("全角\u{3000}空白.md", "全角\u{3000}空白.md"),
                ]
                let create = #"mkdir -p "$(dirname "$1")"; echo Text > "$1""#
                for (adas, graces) in names {
                    try ada.sh(create, adas)
                    try grace.sh(create, graces)
                    let id = try grace.sh(#"byline folder id "$1""#, graces).dropLast()
                    let vim = try Terminal.vim(ada, adas)
                    try await grace.sees("Ada", holding: String(id.dropFirst("Articles/".count)))
                    #expect(try grace.attempt(#"byline claim "$1""#, graces).status == 3)
                    try await eventually("it is planted") {
                        try grace.sh("find . -name '.*.swp' | wc -l") == "1\n"
                    }
                    try ada.sh(#"cd /; byline check "$0/$1"; byline history "$0/$1""#, adas)
                    #expect(try grace.sh(#"byline why "./$1""#, graces).contains("Ada on host-1"))
                    try vim.type(":q", "Enter")
                    try await eventually("it is free") { try grace.host.locks().isEmpty }
                }
                #expect(
                    try ada.sh(
                        "ln -s story.md link.md; byline edit link.md -- printenv BYLINE_ARTICLE")
                        == "Articles/story.md\n")
                #expect(try ada.sh("byline claim front-page").contains("You hold front-page"))
                #expect(
                    try ada.sh("byline claim Articles/story.md").contains("hold Articles/story.md"))
                let outside = try ada.attempt(
                    "touch ~/x.md; ln -s ~/x.md out.md; byline claim out.md")
                #expect(outside.status == 64 && outside.errors.contains("leads out of the folder"))
            }
        }

        @Test("the lock follows its holder's rename of the file or its directory")
        func renames() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                try ada.sh("byline claim story.md --title Budget")
                try await eventually("it is watched") { try !ada.versions(of: "story.md").isEmpty }
                try ada.sh("mkdir desk; mv story.md desk/budget.md")
                try await grace.sees("Ada", holding: "desk/budget.md")
                try await grace.seesFree("story.md")
                #expect(try grace.sh("byline locks").contains("Budget"))
                #expect(try !ada.versions(of: "desk/budget.md").isEmpty)
                try ada.sh("byline release desk/budget.md")
                let vim = try Terminal.vim(ada, "desk/budget.md")
                try await grace.sees("Ada", holding: "desk/budget.md", as: "unchanged")
                try ada.sh("mv desk politics")
                try await grace.sees("Ada", holding: "politics/budget.md")
                try await grace.seesFree("desk/budget.md")
                try vim.kill()
                try await eventually("nothing is left") { try grace.host.locks().isEmpty }

                let edit = try Terminal(ada, "byline edit politics/budget.md -- cat")
                try await grace.sees("Ada", holding: "politics/budget.md")
                try ada.sh("mv politics/budget.md b.md")
                try await grace.sees("Ada", holding: "b.md")
                try ada.sh("mv b.md politics/budget.md")
                try await grace.seesFree("b.md")
                try edit.type("C-d")
                try await eventually("nothing is left") { try grace.host.locks().isEmpty }
                #expect(try ada.listing().alerts.isEmpty)
            }
        }

        @Test("the lock follows a file that is moved before its last save was seen")
        func movedAfterSave() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                let vim = try Terminal.vim(ada, "story.md")
                try vim.type("A Last words.", "Escape")
                try await grace.sees("Ada", holding: "story.md", as: "unsaved")
                ada.signalWatcher(SIGSTOP)
                try vim.type(":w", "Enter")
                try await vim.shows("written")
                try ada.sh("mv story.md draft.md; mv draft.md final.md")
                ada.signalWatcher(SIGCONT)
                try await grace.sees("Ada", holding: "final.md")
                try await grace.seesFree("story.md")
                let revision = try ada.revision(of: "final.md")
                try await eventually("the text is kept") {
                    try ada.versions(of: "final.md").contains { $0.hasSuffix(revision) }
                }
                try await steadily("nobody is alarmed", for: .seconds(3)) {
                    try (ada.listing().alerts + grace.listing().alerts).isEmpty
                }
            }
        }

        @Test("folder add asks how the folder is shared, and offers the colleagues' names")
        func adding() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                try ada.sh(#"mkdir ~/p; printf '\357\273\277Photos\r\n' > ~/p/.byline"#)
                #expect(try ada.sh("byline folder add ~/p --copy").contains("the folder Photos"))
                try await eventually("it is announced") {
                    try grace.sh("byline who --json").contains("Photos")
                }
                #expect(try grace.attempt("mkdir ~/fotos; byline folder add ~/fotos").status == 64)
                let unnamed = try grace.attempt("byline folder add ~/fotos --copy")
                #expect(
                    unnamed.status == 64 && unnamed.errors.contains("Photos (Ada)"), "\(unnamed)")
                let terminal = try Terminal(grace, "sh -c 'byline folder add ~/fotos; cat'")
                try await terminal.shows("[share/copy]")
                try terminal.type("copy", "Enter")
                try await terminal.shows("1  Photos (Ada)")
                try terminal.type("1", "Enter")
                try await terminal.shows("Does your tool exclude them?")
                try terminal.type("y", "Enter")
                try await terminal.shows("You have confirmed these exclusions.")
                try await terminal.shows("as the folder Photos, a copy")
                #expect(try grace.sh("cat ~/fotos/.byline") == "Photos\n")
                let inner = try grace.attempt("mkdir sub; byline folder add sub --copy")
                #expect(inner.errors.contains("is part of the folder Articles"), "\(inner)")
            }
        }

        @Test("a share that is unmounted keeps its open documents, and works when it returns")
        func unmounting() async throws {
            try await Lab.withFolder("--share") { ada, grace in
                let vim = try Terminal.vim(ada, "story.md")
                let lock = try await grace.sees("Ada", holding: "story.md")
                // An empty file system covers the share on this host alone.
                #expect(try ada.host.run("mount", "-t", "tmpfs", "none", ada.folder).status == 0)
                try await ada.isWarned("is unavailable")
                try await eventually("status says so") {
                    try ada.sh("byline status || true").contains("is unavailable")
                }
                try await steadily("the lock stays", for: .seconds(3)) {
                    try grace.host.lock(lock.article)?.token == lock.token
                }
                #expect(try ada.host.run("umount", ada.folder).status == 0)
                try vim.type("A More.", "Escape", ":w", "Enter")
                try await grace.sees("Ada", holding: "story.md", as: "saved")
                try vim.type(":q", "Enter")
                try await grace.seesFree("story.md")
                #expect(
                    try ada.listing().alerts.map(\.text) + ada.listing().folders[0].warnings == [])
                #expect(
                    try ada.host.run("mount", "--bind", "-o", "ro", ada.folder, ada.folder).status
                        == 0)
                try await ada.isWarned("is read-only")
            }
        }

        @Test("a document is found after the kernel drops events, and beyond its limit of watches")
        func kernelLimits() async throws {
            try await Lab.withFolder("--share") { ada, grace in
                ada.signalWatcher(SIGSTOP)
                try ada.sh(
                    "mkdir -p a/b/c; echo Text > a/b/c/deep.md; "
                        + "seq $(cat /proc/sys/fs/inotify/max_queued_events) | xargs touch"
                )
                let vim = try Terminal.vim(ada, "story.md")
                try await vim.shows("First draft.")
                ada.signalWatcher(SIGCONT)
                try await grace.sees("Ada", holding: "story.md")
                try await ada.isWarned("fs.inotify.max_queued_events")
                try vim.type(":q", "Enter")

                // A user namespace has a limit of its own.
                ada.signalWatcher(SIGTERM)
                try await ada.startWatcher(under: [
                    "unshare", "--map-current-user", "--keep-caps", "sh", "-ec",
                    #"echo 2 > /proc/sys/user/max_inotify_watches; exec "$@""#, "-",
                ])
                try await ada.isWarned("fs.inotify.max_user_watches")
                try ada.sh("echo Text > a/b/c/newest.md")
                try await eventually("polling finds it") {
                    try ada.listing().folders[0].files.first?["article"]
                        == "Articles/a/b/c/newest.md"
                }
            }
        }
    }
}
