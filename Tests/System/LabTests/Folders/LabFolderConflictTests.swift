import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Two texts of one article become one.
    @Suite(.enabled(if: Lab.hasEditors, "needs the editors that scripts/test installs"))
    struct FolderConflicts {
        private struct Report: Decodable {
            let mergeable, merged: Bool
            let revision: String
            let overlaps: [String]
        }

        private let copy = ".sync-conflict-20270115-091200-ABCDEFG.md"

        private func write(_ name: String, on station: Workstation) throws {
            try station.sh(#"printf 'One.\r\n\r\nTwo.\r\n' > "$1"; touch -d '-1 hour' "$1""#, name)
        }

        /// Both edit their copies. The sync tool then puts Ada's text into a conflict file.
        private func fork(
            _ stem: String, _ ada: Workstation, _ grace: Workstation, _ edits: String...
        ) async throws {
            let name = stem + ".md"
            for (station, edit) in zip([ada, grace], edits) {
                try write(name, on: station)
                try station.sh(#"byline edit "./$1" -- sed -i "$2" "$1""#, name, edit)
                try await station.host.lab.agree(within: .seconds(10))
            }
            for station in [grace, ada] {
                try station.sh(#"cat "$1" > .part; mv .part "$2""#, ada.path(name), stem + copy)
            }
            try ada.sh(#"cat "$1" > .part; chmod 640 .part; mv .part "$2""#, grace.path(name), name)
            for station in [ada, grace] { try await station.isTold("fileChanged", stem + ".sync-") }
        }

        private func hasNoConflict(_ stations: Workstation...) async throws {
            try await eventually("the conflict and its alerts end", within: .seconds(25)) {
                try stations.allSatisfy {
                    try $0.sh("byline conflicts --json").hasPrefix("[]")
                        && !$0.sh("byline folder list 2>&1; byline notices --keep").contains("text")
                }
            }
        }

        @Test func `separate edits are merged, and the conflict ends on both machines`()
            async throws
        {
            try await Lab.withFolder("--copy") { ada, grace in
                try await fork("lead", ada, grace, "s/One/Ada/", "s/Two/Grace/")
                let earlier = try ["lead.md", "lead" + copy].map(ada.revision)
                let report: Report = try ada.attempt("byline merge lead.md --json").decoded()
                #expect(report.mergeable && !report.merged && report.revision == earlier[0])
                let asked = try ada.attempt("byline merge lead.md")
                #expect(asked.status == 1 && asked.errors.contains("--yes"), "\(asked)")
                #expect(asked.output.contains("{+Ada.+}") && asked.output.contains("{+Grace.+}"))
                #expect(try ada.attempt("byline merge lead.md --yes --revision 0000").status == 1)
                try grace.sh("byline claim lead.md --wait")
                try await ada.sees("Grace", holding: "lead.md")
                #expect(try ada.attempt("byline merge lead.md --yes").status == 3)
                try grace.sh("byline release lead.md")
                try await ada.seesFree("lead.md")
                #expect(try ada.revision(of: "lead.md") == earlier[0])

                let alarms = try ada.alerts("fileChanged")
                grace.signalWatcher(SIGTERM)
                #expect(try ada.attempt("byline merge lead.md --yes").status == 0)
                #expect(try ada.text(of: "lead.md") == "Ada.\r\n\r\nGrace.\r\n")
                #expect(try ada.sh("stat -c %a lead.md; ls lead*") == "640\nlead.md\n")
                let versions = try ada.versions(of: "lead.md").map { String($0.suffix(16)) }
                #expect(Set(versions).isSuperset(of: earlier))
                try await grace.startWatcher()
                try await eventually("her watcher has learned of it", within: .seconds(25)) {
                    try grace.listing().folders[0].warnings.isEmpty
                }
                try await hasNoConflict(ada, grace)
                #expect(try ada.alerts("fileChanged") == alarms)
                #expect(try ada.host.lock("Articles/lead.md") == nil)
            }
        }

        @Test
        func `a merge of overlapping edits is refused, and the conflict follows a moved file`()
            async throws
        {
            try await Lab.withFolder("--copy") { ada, grace in
                let stem = "city\u{A0}hall"
                try await fork(stem, ada, grace, "s/One/Ada/", "s/One/Grace/")
                let before = try ada.sh("cat city*")
                let refused = try ada.attempt(#"byline merge "$1.md" --yes"#, stem)
                #expect(refused.status == 1 && refused.errors.contains("`byline compare`"))
                #expect(try refused.output.contains("One") && ada.sh("cat city*") == before)
                #expect(try !ada.sh("byline locks").contains("city"), "the refusal ends her claim")
                // Deleting a file that a colleague holds would be a cause for an alarm.
                try await eventually("Grace knows that the article is free") {
                    try !grace.sh("byline locks").contains("city")
                }

                try ada.sh(#"mkdir Published; mv "$1.md" Published"#, stem)
                // A sync tool may copy the file instead.
                try grace.sh(#"mkdir Published; cp "$1.md" Published; rm "$1.md""#, stem)
                for station in [ada, grace] {
                    try await station.isWarned("Articles/Published/city")
                    let differences = try station.sh(
                        "byline diff \"$(byline conflicts | head -n 1)\"")
                    #expect(differences.contains("[-Ada.-]{+Grace.+}"), "\(differences)")
                }
                try ada.sh(#"rm "$1""#, stem + copy)
                try grace.sh(#"byline conflicts --resolved "Published/$1.md""#, stem)
                try await hasNoConflict(ada, grace)
            }
        }

        @Test func `on a share, an editor's overwritten text is merged from its kept version`()
            async throws
        {
            try await Lab.withFolder("--share", isMounted: true) { ada, grace in
                try ada.sh("printf 'One.\\n\\nTwo.\\n' > lead.md")
                let holder = try Terminal.vim(grace, "lead.md")
                try await ada.sees("Grace", holding: "lead.md")
                let other = try Terminal.vim(ada, "lead.md")
                try await other.shows("(E)dit anyway")
                try other.type("e")
                try await ada.isTold("fileHeld", "Grace")
                try other.type(":%s/One/Ada/", "Enter", ":wq", "Enter")
                try await grace.isTold("fileChanged", "overwritten")
                // FUSE caches a file's attributes for a second, and Vim would see the old ones.
                let stat = "stat -c '%i %y' lead.md"
                try await eventually("Grace's mount shows the new file") {
                    try grace.sh(stat) == ada.sh(stat)
                }
                try holder.type(":%s/Two/Grace/", "Enter", ":w", "Enter")
                try await holder.shows("(y/n)")
                try holder.type("y", "Enter")
                try await ada.sees("Grace", holding: "lead.md", as: "saved")
                try holder.type(":q", "Enter")
                try await ada.seesFree("lead.md")
                #expect(try ada.sh("byline diff lead.md").contains("[-only in your text"))
                try ada.sh("byline merge lead.md --yes")
                #expect(try ada.sh("cat lead.md") == "Ada.\n\nGrace.\n")
                try await hasNoConflict(ada, grace)
                #expect(try !ada.sh("byline folder list").contains("has held"))
            }
        }
    }
}
