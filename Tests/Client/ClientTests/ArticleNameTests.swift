import BylineClient
import Testing

@Suite struct ArticleNameTests {
    @Test(arguments: [
        " ", " front-page", "front-page ", "front-page\u{A0}", "\u{3000}front-page",
        "front\u{A0}page", "front\u{2009}page", "front-page\u{200B}", "\u{FEFF}front-page",
        "front\u{200B}page", "front-page\u{AD}", "\u{202E}front-page", "front-page\u{2069}",
        "front-page\u{200E}", "front-page\u{FE0F}", "front-page\u{200D}", "front\u{200C}page",
        "\u{2060}front-page", "front-page\u{3164}", "front-page\u{2800}", "🗞\u{200D}", "می\u{200C}",
    ])
    func `an id with an invisible character is rejected, and the error names the character`(
        typed: String
    ) {
        let error = #expect(throws: Obstacle.self) { try ArticleName.normalized(typed) }
        #expect(error?.description.contains("U+") == true)
        #expect(error?.description.contains("remove it") == true)
    }

    @Test(arguments: [".", ".."])
    func `a relative path segment is rejected, because browsers cannot request it`(typed: String) {
        let error = #expect(throws: Obstacle.self) { try ArticleName.normalized(typed) }
        #expect(error?.description.contains("a relative path segment") == true)
    }

    /// Covers an inner space, emoji with selectors, joiners and tags, Persian, and a Japanese
    /// variant.
    @Test(arguments: [
        "front page", "...", ".profile", "🗞️", "👩‍💻 desk", "🏴󠁧󠁢󠁥󠁮󠁧󠁿", "می‌روم",
        "葛\u{E0100}城", "葛\u{E0100}",
        "記事", "e\u{301}",
    ])
    func `an id of visible characters is accepted`(typed: String) throws {
        #expect(try ArticleName.normalized(typed) == typed)
    }
}
