import Testing

extension LabSuite {
    /// The board with a folder of articles, used with real clicks.
    @Suite(.enabled(if: Browser.problem == nil && Lab.hasDesktop, "needs a browser and a desktop"))
    struct EditorsBoard {
        @Test(arguments: ["articles", "opening", "requests", "texts", "overlap"])
        func `an editor needs no terminal`(scenario: String) async throws {
            try await Lab.play(scenario, of: "board")
        }

        @Test func `a removal's dialog shows that it would block all claims`() async throws {
            try await Lab.play("last_majority", of: "board", policy: "quorum")
        }

        @Test(arguments: ["moved", "late", "parent", "typed", "unnamed"])
        func `the board shows a missing or wrong folder, and the editor can correct it there`(
            scenario: String
        ) async throws {
            try await Lab.play(scenario, of: "board_folders")
        }

        @Test(arguments: ["speech", "focus", "magnified", "scripts"])
        func `the board works with a screen reader, a keyboard, magnification and other scripts`(
            scenario: String
        ) async throws {
            try await Lab.play(scenario, of: "board_access")
        }

        @Test(arguments: ["mouse", "keyboard"])
        func `a press acts on the pressed article, although the rows change`(scenario: String)
            async throws
        {
            try await Lab.play(scenario, of: "presses")
        }

        @Test(arguments: ["board", "documents", "guest", "setup", "desktop", "choice"])
        func `the pages follow her language, and longer texts fit a phone`(scenario: String)
            async throws
        {
            try await Lab.play(scenario, of: "board_language")
        }

        @Test func `the board's file routes reach only documents, and serve no other origin`()
            async throws
        {
            try await Lab.play("limits", of: "board")
        }
    }

    @Suite(.enabled(if: Browser.problem == nil && Lab.hasDesktop, "needs a browser and a desktop"))
    struct FirstRun {
        @Test func `a new editor reaches her first article with four clicks and one paste`()
            async throws
        {
            try await Lab.play("clicks", of: "first_run")
        }

        @Test(arguments: ["refusals", "wrong_turn", "fresh_start"])
        func `after a refused code or a wrong choice, the first run can still be completed`(
            scenario: String
        ) async throws {
            try await Lab.play(scenario, of: "first_run")
        }
    }
}
