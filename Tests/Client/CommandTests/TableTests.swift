import Testing

@testable import byline

@Suite struct TableTests {
    private let row = [
        Cell("2026-12-31 09:00", fit: .whole), Cell("Articles/2026/12/budget.odt", fit: .end),
        Cell(""), Cell("Grace on her laptop"),
    ]

    @Test(
        arguments: [
            (nil, "2026-12-31 09:00  Articles/2026/12/budget.odt    Grace on her laptop"),
            (200, "2026-12-31 09:00  Articles/2026/12/budget.odt    Grace on her laptop"),
            (48, "2026-12-31 09:00  …/budget.odt  Grace on her la…"),
            (30, "2026-12-31 09:00  …/budget.odt"),
        ] as [(Int?, String)])
    func `a table fits its width, and keeps times and the end of an id`(width: Int?, line: String) {
        #expect(Table.lines(nil, [row], within: width) == [line])
    }

    @Test func `a message continues below its beginning`() {
        let row = [Cell("warning"), Cell("run `byline doctor` on that machine", fit: .wrapped)]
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
        let rows = stories.map {
            [Cell("Site/content/posts/\($0)/index.md", fit: .end), Cell("Grace")]
        }
        let lines = Table.lines(nil, rows, within: width)
        #expect(lines[0] != lines[1], "\(lines)")
        #expect(lines.allSatisfy { $0.cells <= width && $0.contains("/index.md") }, "\(lines)")
    }

    @Test(arguments: [
        ("Site/ferry/index.md", "ferry/index.md"), ("Articles/sport/regatta.md", "regatta.md"),
        ("Articles/sport/lead.md", "sport/lead.md"),
    ])
    func `a short name has a directory only where it needs one`(path: String, short: String) {
        #expect(path.shortPath(among: [path, "Articles/news/lead.md"]) == short)
    }

    @Test func `commands and ids are never wrapped`() {
        Output.keepWhole(["Articles/Cup final report.md"])
        #expect(
            Output.wrapping("for Articles/Cup final report.md, run `a b`/`c d e f g h`", at: 12)
                == "for\nArticles/Cup final report.md,\nrun\n`a b`/`c d e f g h`")
    }
}
