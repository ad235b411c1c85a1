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
                let ada = lab[1]
                let grace = lab[2]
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
                try await grace.shows("Ada took it back at", in: "notices", "--keep")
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
    }
}
