import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Text editors on two copies, which the test syncs late.
    @Suite(.enabled(if: Lab.hasEditors, "needs the editors that scripts/test installs"))
    struct FolderCopy {
        @Test("Vim, nano and Emacs name the holder, and markers stay until her text arrives")
        func planted() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                let vim = try Terminal.vim(ada, "story.md")
                try await eventually("they are planted") { grace.markers.count == 3 }
                let second = try Terminal.vim(grace, "story.md")
                try await second.shows("user name: Ada   host name: host-1")
                try await grace.isTold("fileHeld", "Ada on host-1 has held Articles/story.md")
                try second.type("q")
                let nano = try Terminal(grace, "nano --locking story.md")
                try await nano.shows("is being edited by Ada (with Byline")
                try nano.type("n")
                let emacs = try Terminal(grace, "emacs -nw -Q story.md")
                try await emacs.shows("First draft.")
                try emacs.type("x")
                try await emacs.shows("locked by Ada@host-1")
                try emacs.kill()
                #expect(ada.markers == [".story.md.swp"] && grace.markers.count == 3)

                try vim.type("A More.", "Escape", ":w", "Enter")
                try await grace.sees("Ada", holding: "story.md", as: "saved")
                try ada.sync("story.md", to: grace)
                try await steadily("her save raises no alarm", for: .seconds(3)) {
                    try grace.alerts("fileChanged").isEmpty
                }
                try vim.type("A Last.", "Escape", ":wq", "Enter")
                try await grace.seesFree("story.md")
                try await steadily("they wait for the text", for: .seconds(2)) {
                    grace.markers.count == 3
                }
                try ada.sync("story.md", to: grace)
                try await eventually("they go") { grace.markers.isEmpty }
                #expect(try ada.listing().alerts.isEmpty)
            }
        }

        @Test
        func `a crashed program's markers show a colleague's lock, unless they hold unsaved text`()
            async throws
        {
            try await Lab.withFolder("--copy") { ada, grace in
                let names = ["story.md", "changed.md", "report.odt"]
                let office = try Office(grace)
                try await office("new")
                try await office("save-as", grace.path("report.odt"))
                try ada.sh(#"cp "$1" ."#, grace.path("report.odt"))
                for station in [ada, grace] { try station.sh("cp story.md changed.md") }
                let editors = try names.prefix(2).map { try Terminal.vim(grace, $0) }
                try editors[1].type("iUnsaved.", "Escape", ":preserve", "Enter")
                try await ada.sees("Grace", holding: "changed.md", as: "unsaved")
                for name in names { try await ada.sees("Grace", holding: name) }
                office.kill()
                for editor in editors { try editor.kill() }
                for name in names {
                    try ada.sh(#"byline take "$1" --yes || byline claim "$1""#, name)
                }
                try await eventually("her programs would name Ada", within: .seconds(25)) {
                    try grace.sh("grep -la Ada .*.swp .~lock.*odt# || true")
                        == ".story.md.swp\n.~lock.report.odt#\n"
                }
                #expect(try grace.sh("grep -ca Unsaved .changed.md.swp") == "1\n")
            }
        }

        @Test func `a file belongs to the nearest folder, also if that was not added`() async throws
        {
            try await Lab.withFolder("--copy") { ada, grace in
                try ada.sh("mkdir Photos Backup; echo Photos > Photos/.byline; touch Photos/a.md")
                try ada.sh("cp .byline Backup")
                try await ada.isWarned("Backup has its own .byline")
                let vim = try Terminal.vim(ada, "Photos/a.md")
                try await eventually("Grace sees it", within: .seconds(25)) {
                    try grace.host.lock("Photos/a.md") != nil
                }
                #expect(try ada.listing().folders.count == 2)
                try ada.sh("rm Photos/.byline")
                try await grace.sees("Ada", holding: "Photos/a.md")
                try vim.type(":q", "Enter")
            }
        }

        @Test("a stale copy is reported until the text arrives, and an outside change is not stale")
        func stale() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                grace.signalWatcher(SIGTERM)
                let vim = try Terminal.vim(ada, "story.md")
                try await grace.sees("Ada", holding: "story.md")
                try vim.type("A More.", "Escape", ":wq", "Enter")
                try await grace.seesFree("story.md")
                try await grace.startWatcher()
                let early = try Terminal.vim(grace, "story.md")
                try await grace.isTold("fileStale", "Ada on host-1 saved a newer version")
                try early.type(":q", "Enter")
                try await ada.seesFree("story.md")
                try ada.sync("story.md", to: grace)
                try await grace.isTold("fileArrived", "that Ada on host-1 saved has arrived")

                try ada.sh("echo 'Outside Byline.' >> story.md")
                try ada.sync("story.md", to: grace)
                let late = try Terminal.vim(grace, "story.md")
                try late.type("A Mine.", "Escape", ":w", "Enter")
                try await ada.seesSave(of: "story.md", on: grace)
                #expect(try grace.listing().alerts.map(\.event) == ["fileStale", "fileArrived"])
            }
        }

        @Test("changing a colleague's file alerts both editors before any sync")
        func intrusion() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                _ = try Terminal.vim(ada, "story.md")
                try await eventually("Grace knows") { grace.markers.count == 3 }
                let first = try grace.revision(of: "story.md")
                let changes = [
                    "echo Overwritten > story.md": "was overwritten",
                    "mv story.md moved.md": "was renamed to Articles/moved.md",
                ]
                for (command, result) in changes.sorted(by: <) {
                    try grace.sh(command)
                    try await grace.isTold("fileChanged", "\(result) on this machine while Ada")
                    try await ada.isTold("fileChanged", "story.md on host-2 \(result) while you")
                }
                #expect(try grace.versions(of: "story.md").first == "replaced \(first)")
                try ada.sh("cp \"$1\" story.md", grace.path("moved.md"))
                try await eventually("the arrival is kept, and is no save of hers") {
                    try ada.versions(of: "story.md").last
                        == "conflicting \(ada.revision(of: "story.md"))"
                }
                #expect(try ada.alerts("fileChanged").count == 2)
            }
        }

        @Test("markers are removed when the watcher ends, the folder goes, or the host is cut off")
        func cleanUp() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                try ada.sh("byline claim story.md")
                let endings: [() throws -> Void] = [
                    { grace.signalWatcher(SIGKILL) }, { grace.signalWatcher(SIGTERM) },
                ]
                for end in endings {
                    try await eventually("they are planted") { grace.markers.count == 3 }
                    try end()
                    try await eventually("they go") { grace.markers.isEmpty }
                    try await grace.startWatcher()
                }
                try await eventually("they are planted") { grace.markers.count == 3 }
                #expect(
                    try grace.attempt("byline folder watch").errors.contains("is already running"))
                try grace.sh("byline folder remove .")
                try await eventually("they go") { grace.markers.isEmpty }
                try grace.sh("byline folder add . --copy --markers-excluded")
                try await eventually("they are planted") { grace.markers.count == 3 }
                try grace.sh("mv .byline ~")
                try await eventually("they go") { grace.markers.isEmpty }
                try grace.sh("mv ~/.byline .")
                try await eventually("they are planted") { grace.markers.count == 3 }
                try ada.host.lab.unplug(2)
                try await eventually("they go", within: .seconds(30)) { grace.markers.isEmpty }
                #expect(try grace.host.lock("Articles/story.md") != nil)
            }
        }

        @Test("in a git work tree nothing is planted before git ignores it, and a push is refused")
        func git() async throws {
            try await Lab.withFolder("--copy") { station in
                try station.sh("git init -q .; git init -q --bare ~/remote")
            } _: { ada, grace in
                try ada.sh("byline claim story.md")
                try await grace.isWarned("git may carry markers")
                try await grace.sees("Ada", holding: "story.md")
                #expect(grace.markers.isEmpty)
                #expect(
                    try grace.sh("byline folder add . --write-ignores").contains("info/exclude"))
                try await eventually("they are planted") { grace.markers.count == 3 }
                #expect(try grace.sh("git status --porcelain") == "?? story.md\n")
                let hook = Command.root.appendingPathComponent("scripts/hooks/pre-push").path
                try Command.run("install", hook, grace.path(".git/hooks"))
                let push = try grace.attempt(
                    "git add .; git -c user.name=G -c user.email=g@example.org commit -qm One; "
                        + "git push ~/remote HEAD")
                #expect(push.status != 0)
                #expect(push.errors.contains("Ada on host-1 holds Articles/story.md"), "\(push)")
            }
        }

        @Test("a colleague's checkout and pull alarm nobody, but her own change does")
        func gitCheckout() async throws {
            try await Lab.withFolder("--copy", "--write-ignores") { station in
                try station.sh(
                    "git config --global user.name E; git config --global user.email e@x.example; "
                        + "git config --global safe.directory '*'; git init -qb main .")
            } _: { ada, grace in
                try ada.sh(
                    "git commit -qm None --allow-empty; git add story.md; git commit -qm One")
                try grace.sh(#"rm story.md; git pull -q "$1""#, ada.folder)
                try ada.sh(
                    "for n in 2 3; do echo $n >> story.md; git commit -qam $n; done; "
                        + "git branch old HEAD~1"
                )
                _ = try Terminal.vim(ada, "story.md")
                try await eventually("they are planted") { grace.markers.count == 3 }
                for command in [
                    #"git pull -q "$1" old"#, "git checkout -q HEAD~2", "git checkout -q main",
                ] {
                    try grace.sh(command, ada.folder)
                    try await steadily("nobody is alarmed", for: .seconds(4)) {
                        try (ada.alerts("fileChanged") + grace.alerts("fileChanged")).isEmpty
                    }
                }
                try grace.sh("echo Mine >> story.md")
                try await ada.isTold("fileChanged", "on host-2 was overwritten while you hold it")
            }
        }

        @Test("git neither stashes .byline nor refuses to pull it, and its loss is reported")
        func nameFileInGit() async throws {
            try await Lab.withFolder("--copy", "--write-ignores") { station in
                try station.sh(
                    "git config --global user.name E; git config --global user.email e@x.example; "
                        + "git config --global safe.directory '*'; git init -q .")
            } _: { ada, grace in
                try ada.sh("git add story.md; git commit -qm One")
                try grace.sh(#"rm story.md; git pull -q "$1""#, ada.folder)
                try grace.sh("touch new.md; git stash -qu; test -f .byline -a ! -f new.md")
                try ada.sh("git add -f .byline; git commit -qm Two")
                try grace.sh(#"git pull -q "$1""#, ada.folder)
                #expect(try grace.listing().alerts.isEmpty)
                try grace.sh("git checkout -q HEAD~1")
                try await grace.isWarned("has lost its file .byline")
                try grace.sh("byline folder add .; grep -x Articles .byline")
            }
        }

        @Test("under rsync, Byline creates markers only once told that they are excluded")
        func rsync() async throws {
            try await Lab.withFolder("--copy", "--no-markers-excluded") { ada, grace in
                let vim = try Terminal.vim(ada, "story.md")
                try vim.type("A Unsaved.", "Escape")
                try await grace.sees("Ada", holding: "story.md", as: "unsaved")
                try await grace.isWarned("is unknown and may carry markers")
                #expect(try grace.sh("byline folder add .").contains("--exclude='.*.sw?'"))
                #expect(grace.markers.isEmpty)

                try grace.sh("byline folder add . --markers-excluded")
                try await eventually("they are planted") { grace.markers.count == 3 }
                try grace.sh("cp -rL . ~/backup; grep -R draft .")
                // Even if she has confirmed exclusions that do not exist.
                try ada.sh(#"rsync -rltu --omit-dir-times "$1/" ."#, grace.folder)
                #expect(try ada.text(of: ".story.md.swp").hasPrefix("b0VIM"))
            }
        }

        @Test("under Nextcloud, only markers that its client ignores entirely are planted")
        func nextcloud() async throws {
            try await Lab.withFolder("--copy") { station in
                try station.sh(
                    "touch .sync_1a2b.db; printf '.~lock.*\\n.*.sw?\\n' > .sync-exclude.lst; "
                        + "mkdir desk; touch desk/a.md; echo '*.raw' > desk/.sync-exclude.lst")
            } _: { ada, grace in
                try ada.sh("byline claim story.md desk/a.md")
                try await grace.isWarned("desk/.sync-exclude.lst")
                try await eventually("it is planted") { grace.markers == [".story.md.swp"] }
                #expect(try grace.sh("ls -A desk") == ".sync-exclude.lst\na.md\n")
            }
        }

        @Test("the Wait button joins the line, and closing the file releases the article")
        func buttons() async throws {
            try await Lab.withFolder("--copy") { ada, grace in
                let desktop = try await SessionBus(grace.host)
                defer { desktop.end() }
                try ada.sh("byline claim story.md")
                try await eventually("they are planted") { grace.markers.count == 3 }
                let reader = try Terminal(grace, "tail -f story.md")
                try await eventually("it has buttons") {
                    desktop.buttons == ["ask", "Ask", "wait", "Wait"]
                }
                desktop.press("wait")
                try await eventually("she is in line") {
                    try ada.host.lock("Articles/story.md")?.line.count == 1
                }
                try reader.kill()
                try ada.sh("byline release story.md")
                try await ada.sees("Grace", holding: "story.md")
                try grace.sh("echo 'Without a marker.' >> story.md")
                try await ada.seesSave(of: "story.md", on: grace)
                try await eventually("they go") { grace.markers.isEmpty }
                let vim = try Terminal.vim(grace, "story.md")
                try vim.type("A More.", "Escape")
                try await ada.sees("Grace", holding: "story.md", as: "unsaved")
                try vim.type(":q!", "Enter")
                try await ada.seesFree("story.md")
            }
        }
    }
}
