import Testing

@testable import byline

@Suite struct TableTests {
    private var row: [Cell] {
        let path = "Articles/2026/council-approves-the-budget.odt"
        return [
            .path(path, among: ShortPaths([path])),
            .name("Alexandria Montgomery", remark: " (you)"),
            .detail("14:40"), .detail("idle 12 min", after: "unsaved"), Cell(""),
            .note("Council approves the budget"),
        ]
    }

    @Test(
        arguments: [
            (
                nil,
                "Articles/2026/council-approves-the-budget.odt|Alexandria Montgomery (you)|14:40|"
                    + "unsaved, idle 12 min||Council approves the budget"
            ),
            (
                125,
                "…/council-approves-the-budget.odt|Alexandria Montgomery (you)|14:40|"
                    + "unsaved, idle 12 min|Council approves the budget"
            ),
            (
                105,
                "…/council-approves-the-budget.odt|Alexandria Montgomery (you)|14:40|"
                    + "unsaved, idle 12 min|Council app…"
            ),
            (
                104,
                "…/council-approv…-the-budget.odt|Alexandria Montgomery (you)|14:40|"
                    + "unsaved, idle 12 min|Council app…"
            ),
            (71, "…/council-…udget.odt|Alexandria Mo… (you)|14:40|unsaved, idle 12 min"),
            (55, "…/council-ap…-budget.odt|Alexandria Mo… (you)|unsaved"),
            (20, "…/coun…t.odt|Alexandria … (you)|unsaved"),
        ] as [(Int?, String)])
    func `a table gives up one thing after another, but never a warning`(width: Int?, line: String)
    {
        #expect(Table.lines(nil, [row], within: width) == [line.replacing("|", with: "  ")])
    }

    @Test(arguments: [
        (80, "b (unsaved), d (possibly unsaved), a (linter), reading c"),
        (40, "b (unsaved), d (possibly unsaved), +2"),
        (10, "b (unsaved), +3 (1 possibly unsaved)"),
    ])
    func `a count replaces a person's later articles, and keeps their warnings`(
        width: Int, line: String
    ) {
        let articles = [
            ListedArticle(id: "a", agent: "linter"), ListedArticle(id: "b", warning: "unsaved"),
            ListedArticle(id: "c", isRead: true),
            ListedArticle(id: "d", warning: "possibly unsaved"),
        ]
        let cell = Cell.articles(articles, among: ShortPaths(articles.map(\.id)))
        #expect(Table.lines(nil, [[cell]], within: width) == [line])
    }

    @Test func `a paragraph continues below its beginning`() {
        let row = [Cell("warning"), .paragraph("run `byline doctor` on that machine")]
        #expect(
            Table.lines(nil, [row], within: 30)
                == ["warning  run `byline doctor`", "         on that machine"])
    }

    @Test(
        arguments: [
            ["council-approves-the-budget-for-2027", "harbour-ferry-returns-after-repairs"],
            ["council-approves-the-budget-for-2027", "council-approves-the-budget-for-2028"],
            ["2026/the-year-in-pictures-and-words", "2027/the-year-in-pictures-and-words"],
        ], [30, 40, 60])
    func `files of one name can be told apart`(stories: [String], width: Int) {
        let paths = stories.map { "Site/content/posts/\($0)/index.md" }
        let rows = paths.map { [Cell.path($0, among: ShortPaths(paths)), Cell("Grace")] }
        let lines = Table.lines(nil, rows, within: width)
        #expect(lines[0] != lines[1], "\(lines)")
        #expect(lines.allSatisfy { $0.cells <= width && $0.contains("/index.md") }, "\(lines)")
    }

    @Test(
        arguments: ["sport/report-#.odt", "posts/story-number-#-about-the-harbour/index.md"],
        12...30)
    func `shortened ids that differ only in the middle can be told apart`(form: String, width: Int)
    {
        let ids = (0...12).map { form.replacing("#", with: "\($0)") }
        let paths = ShortPaths(ids)
        let short = ids.map { paths.cut($0, toCells: width) }
        #expect(Set(short).count == ids.count && short.allSatisfy { $0.cells <= width }, "\(short)")
    }

    @Test(arguments: [
        ("Site/ferry/index.md", "…/ferry/index.md"), ("Articles/sport/regatta.md", "…/regatta.md"),
        ("Articles/sport/lead.md", "…/sport/lead.md"), ("lead.md", "lead.md"),
    ])
    func `a short name has a directory only where it needs one`(path: String, short: String) {
        #expect(ShortPaths([path, "Articles/news/lead.md"])[path] == short)
    }

    @Test func `commands and ids are never wrapped`() {
        Output.keepWhole(["Articles/Cup final report.md"])
        #expect(
            Output.wrapping("for Articles/Cup final report.md, run `a b`/`c d e f g h`", at: 12)
                == "for\nArticles/Cup final report.md,\nrun\n`a b`/`c d e f g h`")
    }
}
