import Foundation
import TestSupport
import Testing

private let hasFormTools = [
    "\(Command.root.path)/.build/django/packages", "/usr/share/javascript/codemirror",
].allSatisfy(FileManager.default.fileExists)

extension LabSuite {
    /// The recipe for Django, and real editors inside `<byline-lock>`.
    @Suite(.enabled(if: Browser.problem == nil && hasFormTools, "needs a browser and Django"))
    struct Forms {
        @Test(arguments: ["handover", "old_pages", "posts"])
        func `in Django's admin, an old form never overwrites a newer text`(
            scenario: String
        ) async throws {
            try await Lab.play(scenario, of: "forms")
        }

        @Test func `in Django's admin, an editor who works alone is never refused`() async throws {
            try await Lab.play("alone", of: "forms")
        }

        @Test(arguments: ["outages", "dialogs", "pages", "handing_over", "first_keys", "kept_text"])
        func `a form loses no key and no click`(scenario: String) async throws {
            try await Lab.play(scenario, of: "lone_editor")
        }

        @Test(arguments: ["take_back", "take_over", "ask", "wait"])
        func `a lock from the board ends with the page that edits it`(scenario: String)
            async throws
        {
            try await Lab.play(scenario, of: "board_and_form")
        }

        @Test func `going back brings no old words`() async throws {
            try await Lab.play("last_words", of: "back")
        }

        @Test func `a new element starts from its own revision`() async throws {
            try await Lab.play("new_element", of: "lone_editor")
        }

        @Test(arguments: ["advisory", "quorum"])
        func `an editor can choose to save without a lock`(policy: String) async throws {
            try await Lab.play("without_a_lock", of: "lone_editor", policy: policy)
        }

        @Test func `after a loss, rich text stays whole and can be copied`() async throws {
            try await Lab.play("editors", of: "forms")
        }

        @Test func `the bar follows the page's language`() async throws {
            try await Lab.play("elements", of: "german")
        }
    }
}
