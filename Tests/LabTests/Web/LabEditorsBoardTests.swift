import Testing

extension LabSuite {
    /// The board with a folder of articles, used with real clicks.
    @Suite(.enabled(if: Browser.problem == nil && Lab.hasDesktop, "needs a browser and a desktop"))
    struct EditorsBoard {
        @Test(arguments: ["articles", "opening", "requests", "texts", "overlap"])
        func `an editor needs no terminal`(scenario: String) async throws {
            try await Lab.play(scenario, of: "board")
        }

        @Test(arguments: ["moved", "late", "parent", "typed"])
        func `a missing or wrong folder is shown and mended`(scenario: String) async throws {
            try await Lab.play(scenario, of: "board_folders")
        }

        @Test func `its routes reach only documents, and serve no other origin`() async throws {
            try await Lab.play("limits", of: "board")
        }
    }

    @Suite(.enabled(if: Browser.problem == nil && Lab.hasDesktop, "needs a browser and a desktop"))
    struct FirstRun {
        @Test func `four clicks and one paste lead to the first article`() async throws {
            try await Lab.play("clicks", of: "first_run")
        }

        @Test(arguments: ["refusals", "wrong_turn"])
        func `a mistake is no dead end`(scenario: String) async throws {
            try await Lab.play(scenario, of: "first_run")
        }
    }
}
