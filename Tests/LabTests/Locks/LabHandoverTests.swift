import Foundation
import TestSupport
import Testing

extension Host {
    /// Waits until a command's standard output contains a text.
    fileprivate func shows(_ text: String, in command: String..., line: Int = #line) async throws {
        try await eventually("\(self) shows \"\(text)\"", within: .seconds(30), line: line) {
            try run(["byline"] + command).output.contains(text)
        }
    }
}

extension LabSuite {
    /// Text is saved before a lock moves, as the command line shows it.
    @Suite struct Handover {
        @Test(
            "a hook saves before a take-over, and the loser takes the article back",
            arguments: ["advisory", "quorum"])
        func hook(policy: String) async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"], policy: policy) { lab in
                let (ada, grace) = (lab[1], lab[2])
                try ada.hook("on-yield", "byline saved \"$BYLINE_ARTICLE\" --revision 42")
                try ada.succeed("claim", "story")
                try ada.succeed("unsaved", "story")
                try await grace.shows("unsaved changes", in: "locks")
                try await grace.shows("story (unsaved changes)", in: "who")
                let taken = try grace.succeed("take", "story", "--yes").output
                #expect(taken.contains("Ada on host-1 saved it as revision 42."), "\(taken)")
                try await ada.shows("you saved it as revision 42", in: "history", "story")
                try await ada.shows("`byline undo`", in: "notices", "--keep")
                try await ada.shows("The claim by you", in: "why", "story")
                let back = try ada.succeed("undo").output
                #expect(
                    back.contains("unknown whether Grace on host-2 had unsaved changes"), "\(back)")
                try await grace.shows("Ada on host-1 took it back at", in: "notices", "--keep")
                try await ada.shows("This machine may save", in: "why", "story")
                #expect(try ada.byline("undo").status == 3)
            }
        }

        @Test("byline edit runs its --on-yield command, and reports a failure")
        func edit() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let results = [
                    ("saves", "byline saved saves --revision 7", "saved it as revision 7"),
                    ("fails", "false", "unsaved changes by Ada may remain on host-1"),
                ]
                for (article, command, result) in results {
                    let edit = try Editing(lab[1], article, "--on-yield", command)
                    defer { edit.send(SIGTERM) }
                    try await lab[2].shows("\(article) (possibly unsaved)", in: "who")
                    let taken = try lab[2].succeed("take", article, "--yes").output
                    #expect(
                        taken.lowercased().contains(result.lowercased()), "\(taken) \(edit.said)")
                }
            }
        }

        @Test("a closed laptop keeps its unsaved article until somebody takes it")
        func closedLaptop() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace", "Linus"]) { lab in
                let (ada, grace) = (lab[1], lab[2])
                try ada.succeed("claim", "story")
                try ada.succeed("unsaved", "story")
                try ada.succeed("away", "lunch, back at 14:00")
                try await grace.shows("Ada (away: \"lunch, back at 14:00\")", in: "who")
                #expect(try grace.byline("claim", "story").errors.contains("lunch, back at 14:00"))
                let waiting = try Background(lab[3], "claim", "story", "--wait")
                defer { waiting.send(SIGTERM) }
                ada.suspend()
                try await grace.shows("orphaned", in: "locks")
                let refused = try grace.byline("claim", "story")
                #expect(refused.status == 3)
                #expect(refused.errors.contains("has unsaved changes in story on host-1 since"))
                try await eventually("Linus is told", within: .seconds(5)) {
                    waiting.said.contains("has unsaved changes in story")
                }
                #expect(try grace.succeed("take", "story").output.contains("remain on host-1"))
                try grace.succeed("saved", "story", "--revision", "9")
                ada.resume()
                try await ada.shows(
                    "Grace on host-2 has saved revision 9 since", in: "notices", "--keep")
                try ada.succeed("claim", "weather")
                try await eventually("her claim clears the note", within: .seconds(5)) {
                    try !grace.succeed("who").output.contains("away")
                }
            }
        }

        @Test(
            "several articles move together, with their notes", arguments: ["advisory", "quorum"])
        func several(policy: String) async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"], policy: policy) { lab in
                let (ada, grace) = (lab[1], lab[2])
                try ada.succeed("claim", "a", "c")
                try await grace.shows("a, c", in: "who")
                let refused = try grace.byline("claim", "a", "b", "c")
                #expect(
                    refused.status == 3 && refused.errors.contains("holds a;")
                        && refused.errors.contains("holds c;"))
                #expect(try ada.byline("release", "a", "b").status == 3)
                #expect(try grace.lock("b") == nil && ada.lock("a") != nil)
                #expect(try grace.byline("claim", "a", "b", "--wait").status == 64)
                try ada.succeed("release", "a", "c", "--note", "check the numbers")
                try await grace.shows("No article is held", in: "locks")
                let claimed = try grace.succeed("claim", "a", "b", "c").output
                #expect(
                    claimed.components(separatedBy: "left a note: \"check the numbers\"").count == 3
                )
                try grace.succeed("give", "--all", "Ada", "--note", "done")
                try await ada.shows("left a note: \"done\"", in: "why", "b")
            }
        }
    }
}
