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
}
