import Foundation
import TestSupport
import Testing

/// Tests in QEMU guests. Emulation keeps every core busy, so `scripts/test` runs them alone.
@Suite(
    .serialized,
    .enabled(
        if: Lab.isAvailable && Lab.hasEditors && Lab.hasGuests,
        "needs root, and the editors and guests that scripts/test installs"),
    .timeLimit(.minutes(15)))
enum GuestSuite {}

extension GuestSuite {
    /// Linux's own SMB and NFS clients, against Samba and NFS-Ganesha.
    @Suite struct FileServer {
        @Test("on SMB, 200 saves by rename lose nothing while two machines watch")
        func savesByRename() async throws {
            try await Lab.withShare(over: "smb") { ada, grace in
                try ada.sh("byline claim story.md")
                try await grace.sees("Ada", holding: "story.md")
                for batch in 0..<20 {
                    let failures = try ada.sh(
                        #"/usr/bin/python3 "$(dirname "$(command -v byline)")/saver.py" "$@""#,
                        "story.md", "\(10 * batch + 1)", "10")
                    try #require(failures == "")
                    try #require(try ada.text(of: "story.md").hasPrefix("\(10 * batch + 10)\n"))
                }
                try await grace.sees("Ada", holding: "story.md", as: "saved")
                try await expectNoAlert(on: ada, grace)
            }
        }

        @Test("on SMB, Vim and LibreOffice users take turns, take over, and outlast an outage")
        func dayOnSMB() async throws { try await day(fileSystem: "smb") }

        @Test("on NFS, Vim and LibreOffice users take turns, take over, and outlast an outage")
        func dayOnNFS() async throws { try await day(fileSystem: "nfs") }

        @Test("on SMB, the language server, byline guard and byline edit raise no alert")
        func integrationsOnSMB() async throws {
            try await Lab.withShare(over: "smb") { try await useIntegrations($0, $1) }
        }

        private func day(fileSystem: String) async throws {
            try await Lab.withShare(over: fileSystem) { station in
                // Creating a profile would take minutes under emulation.
                try station.sh(
                    "[ -e report.odt ] && to=~ || to=.; echo Report. > ~/report.txt; "
                        + #"soffice --headless --convert-to odt --outdir "$to" ~/report.txt"#)
            } _: { ada, grace in
                let office = try Office(ada)
                defer { office.kill() }
                try await takeTurnsInVim(ada, grace)
                try await work(in: office, ada, grace)
                try await expectNoAlert(on: ada, grace)
                try await takeOver(from: office, ada, grace)
                if fileSystem == "smb" {
                    try await changeNames(ada, grace)
                } else {
                    try await resolveLateSaves(ada, grace)
                }
                try await loseServer(with: office, ada, grace)
            }
        }

        private func alerts(on stations: [Workstation]) throws -> [String] {
            try stations.flatMap { try $0.listing().alerts.map(\.text) }
        }

        private func expectNoAlert(on stations: Workstation..., after earlier: [String] = [])
            async throws
        {
            // An SMB server sets a file's time up to two seconds late.
            try await steadily("nobody is alarmed", for: .seconds(4)) {
                let texts = try alerts(on: stations)
                guard texts == earlier else { throw NotAsExpected(description: "\(texts)") }
                return true
            }
        }

        /// Saves as an editor who confirms "Document has been changed by others". On a default cifs
        /// mount, LibreOffice asks that without a reason, and without Byline; see FileServers.md.
        private func save(in office: Office, at location: SourceLocation = #_sourceLocation)
            async throws
        {
            let result = try await office("save", "anyway")
            #expect(result == "saved", sourceLocation: location)
        }

        private func takeTurnsInVim(_ ada: Workstation, _ grace: Workstation) async throws {
            for turn in 1...4 {
                let (writer, reader, name) =
                    turn % 2 == 1 ? (ada, grace, "Ada") : (grace, ada, "Grace")
                let vim = try Terminal.vim(writer, "story.md")
                try await reader.sees(name, holding: "story.md")
                try vim.type("A Turn \(turn).", "Escape", ":wq", "Enter")
                try await reader.seesFree("story.md")
                #expect(try writer.text(of: "story.md").hasSuffix("Turn \(turn).\n"))
                #expect(
                    try writer.versions(of: "story.md").last
                        == "saved \(writer.revision(of: "story.md"))")
                #expect(try reader.sh("byline locks") == "No article is held.\n")
            }
        }

        private func work(in office: Office, _ ada: Workstation, _ grace: Workstation) async throws
        {
            #expect(try await office("open", ada.path("report.odt")) == "editable")
            let lock = try await grace.sees("Ada", holding: "report.odt", as: "possiblyUnsaved")
            for _ in 1...2 {
                let before = try ada.revision(of: "report.odt")
                try await office("type", " More.")
                try await save(in: office)
                #expect(try ada.revision(of: "report.odt") != before)
            }
            #expect(try grace.host.lock(lock.article)?.token == lock.token)
            try await office("close")
            try await grace.seesFree("report.odt")
            #expect(try grace.sh("byline locks") == "No article is held.\n")
        }

        /// Byline stops no save on a share, but both editors learn of the loser's.
        private func takeOver(from office: Office, _ ada: Workstation, _ grace: Workstation)
            async throws
        {
            let vim = try Terminal.vim(ada, "story.md")
            try #require(try await office("open", ada.path("report.odt")) == "editable")
            for name in ["story.md", "report.odt"] {
                try await grace.sees("Ada", holding: name)
                try grace.sh("byline take \(name) --yes --now")
                try await ada.sees("Grace", holding: name)
            }
            try vim.type("A Too late.", "Escape", ":wq", "Enter")
            try await office("type", " Too late.")
            try await save(in: office)
            try await office("close")
            for name in ["story.md", "report.odt"] {
                // The message calls it her save only where a marker shows that.
                try await eventually("Ada is told who holds \(name)", within: .seconds(25)) {
                    try ada.alerts("fileChanged").contains {
                        $0.contains("you saved Articles/\(name), but it is held by Grace")
                            || $0.contains("\(name) was overwritten on this machine while Grace")
                    }
                }
                try await grace.isTold("fileChanged", "\(name) was overwritten")
                try grace.sh("byline release \(name)")
            }
            #expect(try ada.text(of: "story.md").hasSuffix("Too late.\n"))
        }

        /// Where files have hashes, the late saves are conflicts until one editor resolves them.
        private func resolveLateSaves(_ ada: Workstation, _ grace: Workstation) async throws {
            for name in ["story.md", "report.odt"] {
                for station in [ada, grace] { try await station.isWarned("\(name) has a conflict") }
                try ada.sh("byline conflicts --resolved \(name)")
            }
            try await eventually("they end on both machines", within: .seconds(25)) {
                try [ada, grace].allSatisfy {
                    try $0.sh("byline conflicts").contains("no conflict")
                }
            }
        }

        private func changeNames(_ ada: Workstation, _ grace: Workstation) async throws {
            let earlier = try alerts(on: [ada, grace])
            try ada.sh("mkdir Desk; echo Budget > Desk/Budget.md")
            let vim = try Terminal.vim(ada, "desk/budget.md")
            try await grace.sees("Ada", holding: "Desk/Budget.md")
            for spelling in ["DESK/BUDGET.md", "Articles/desk/budget.md"] {
                #expect(try grace.attempt("byline claim \(spelling)").status == 3)
            }
            try vim.type("A More.", "Escape", ":w", "Enter")
            try await vim.shows("written")
            try ada.sh("mv Desk/Budget.md Desk/.part; mv Desk/.part Desk/budget.md")
            try await grace.sees("Ada", holding: "Desk/budget.md")
            #expect(try grace.attempt("byline claim Desk/Budget.md").status == 3)
            try vim.type(":q", "Enter")
            try ada.sh("mkdir -p sports/deep; echo T > sports/deep/t.md")
            try ada.sh("byline claim sports/deep/t.md")
            try await grace.sees("Ada", holding: "sports/deep/t.md")
            try ada.sh("mv sports games")
            try await grace.sees("Ada", holding: "games/deep/t.md")
            try ada.sh("byline release games/deep/t.md")
            try await eventually("all is free", within: .seconds(25)) {
                try grace.host.locks().isEmpty
            }
            try await expectNoAlert(on: ada, grace, after: earlier)
        }

        /// The language server and the guard open no document. `edit` does so around its command,
        /// and leaves it closed on the server.
        private func useIntegrations(_ ada: Workstation, _ grace: Workstation) async throws {
            let trace = "strace -f -e trace=openat -A -o \(ada.home)/trace"
            try ada.sh(
                """
                echo Draft > code.md
                printf '%s\\n' 'vim.lsp.buf_attach_client(0, vim.lsp.start_client({' \
                    'cmd = {"sh", "-c", "exec \(trace) byline lsp"}}))' > ~/lsp.lua
                """)
            let neovim = try Terminal(ada, "nvim --clean -n -c 'luafile ~/lsp.lua' code.md")
            try await eventually("she views it", within: .seconds(40)) {
                try grace.sh("byline who --json").contains("Articles/code.md")
            }
            try neovim.type("A two", "Escape")
            try await grace.sees("Ada", holding: "code.md", as: "unsaved")
            try neovim.type(":w", "Enter")
            try await grace.seesSave(of: "code.md", on: ada)
            try neovim.type(":q", "Enter")
            try await grace.seesFree("code.md")
            #expect(try ada.versions(of: "code.md") == ["saved \(ada.revision(of: "code.md"))"])
            try ada.sh("\(trace) byline guard code.md --agent a; byline release code.md")
            let opened = try ada.sh("cat ~/trace")
            #expect(opened.contains("/.byline") && !opened.contains("code.md"))

            try ada.host.sh("chmod a+r /proc/fs/cifs/open_files")
            let files = try ada.sh(
                "byline edit code.md -- sed -i s/two/three/ code.md; cat /proc/fs/cifs/open_files")
            #expect(!files.contains("code.md"))
            #expect(try ada.versions(of: "code.md").last == "saved \(ada.revision(of: "code.md"))")
            try await expectNoAlert(on: ada, grace)
        }

        private func loseServer(with office: Office, _ ada: Workstation, _ grace: Workstation)
            async throws
        {
            let earlier = try alerts(on: [ada, grace])
            let versions = try ada.versions(of: "story.md")
            let onServer = { try Command.run("stat", "-c", "%i %s %y", ada.path("report.odt")) }
            let report = try onServer()
            let vim = try Terminal.vim(ada, "story.md")
            try #require(try await office("open", ada.path("report.odt")) == "editable")
            try await office("type", " After the outage.")
            let locks = [
                try await grace.sees("Ada", holding: "story.md"),
                try await grace.sees("Ada", holding: "report.odt"),
            ]
            // A shell cannot enter the folder once the server is away.
            let shell = try Terminal(ada, "sh")
            try ada.host.lab.unplug(Lab.fileServer)
            try await ada.isWarned("does not answer")
            let kept = try #require(versions.last?.suffix(16))
            #expect(try ada.host.succeed("versions", "Articles/story.md").output.contains(kept))
            try shell.type("byline why Articles/story.md; echo why=$?", "Enter")
            try await shell.shows("why=0")
            try shell.type("byline restore story.md \(kept)", "Enter")
            try await shell.shows("to \(ada.home)/story.restored-")
            let other = ada.path("other.md")
            #expect(try ada.host.byline("guard", other).status == 2)
            #expect(try ada.host.succeed("edit", other, "--", "echo", "ran").output == "ran\n")
            #expect(try ada.host.byline("doctor").output.contains("does not answer"))
            try ada.host.lab.plug(Lab.fileServer)

            try await eventually("the server is back", within: .seconds(120)) {
                try [ada, grace].allSatisfy { try $0.listing().folders.flatMap(\.warnings).isEmpty }
            }
            #expect(try locks.map { try grace.host.lock($0.article)?.token } == locks.map(\.token))
            #expect(try onServer() == report)
            try await save(in: office)
            #expect(try onServer() != report)
            try await office("close")
            try vim.type("A Back.", "Escape", ":wq", "Enter")
            for name in ["story.md", "report.odt"] { try await grace.seesFree(name) }
            #expect(try ada.text(of: "story.md").hasSuffix("Back.\n"))
            try await expectNoAlert(on: ada, grace, after: earlier)
        }
    }
}
