import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

/// Tests the layout of tables on a terminal, with any cell contents.
@Suite(.long, .timeLimit(.minutes(3))) struct TableCommandTests {
    @Test(
        arguments: [
            // An id and the spaces that pad it to the column's 9 cells.
            ("budget", 3), ("\u{4E88}\u{7B97}", 5), ("\u{1F5DE}\u{FE0F}", 7),
            ("\u{1F469}\u{200D}\u{1F4BB}", 7), ("\u{1F1EB}\u{1F1F7}", 7), ("a\u{0323}\u{0307}", 8),
            ("\u{1112}\u{1161}\u{11AB}", 7), ("\u{FF21}", 7),
        ] as [(String, Int)])
    func `columns are aligned by terminal cell width`(article: String, spaces: Int) async throws {
        let (ada, _) = try await TestOffice.pair()
        try await ada.claim(article)
        let locks = try await ada.command("locks")
        let lines = locks.output.split(separator: "\n")
        #expect(lines.first?.hasPrefix("ARTICLE  HOLDER") == true)
        let gap = String(repeating: " ", count: spaces)
        let name = article.precomposedStringWithCanonicalMapping
        #expect(lines.contains { $0.hasPrefix(name + gap + "you ") }, "\(locks)")
    }

    @Test func `who shows a count of many articles on a terminal, and lists them in a pipe`()
        async throws
    {
        let many = (1...2_000).map { "article-\($0)" }
        let members = [
            Sample.presence(Sample.ada, editing: ["budget", "mayor"]),
            Sample.presence(Sample.grace, editing: many),
        ]
        let terminal = try PseudoTerminal()
        try terminal.resize(lines: 0, columns: 50)
        _ = try await Command.run(
            ["who"], reading: members, at: .presence, output: terminal.user)
        let shown = terminal.read()
        #expect(shown.contains("budget, mayor\r\n"))
        #expect(shown.contains("article-1, article-10, +1998"), "\(shown)")
        let piped = try await Command.run(["who"], reading: members, at: .presence)
        #expect(piped.output.contains(many.sorted().joined(separator: ", ")))
    }

    @Test func `--all releases or gives every held article`() async throws {
        let (ada, _) = try await TestOffice.pair()
        for (words, line) in [
            (["release", "--all"], "You released budget. It is free.\n"),
            (["give", "--all", "Grace"], "You gave budget to Grace.\n"),
        ] {
            for article in ["budget", "essay"] {
                try await ada.claim(article)
            }
            let done = try await ada.command(words)
            #expect(done.status == 0 && done.output.hasPrefix(line), "\(done)")
            #expect(done.output.split(separator: "\n").count == 2)
            let nothing = try await ada.command(words)
            #expect(nothing.status == 0 && nothing.output == "You hold no articles.\n")
        }
        #expect(try await ada.lock(of: "mayor")?.holder.isSelf == false)
        for words in [["release"], ["release", "a", "--all"], ["give", "a", "b", "--all"]] {
            #expect(try await ada.command(words).status == 64, "\(words)")
        }
    }

    @Test func `release --all reports each article of several batches`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let articles = (10...42).map { "story-\($0)" }
        for article in articles { try await ada.claim(article) }
        let done = try await ada.command("release", "--all")
        #expect(done.status == 0)
        #expect(done.output == articles.map { "You released \($0). It is free.\n" }.joined())
    }

    @Test(
        arguments: [
            ("=1+1", "'=1+1"), ("+1", "'+1"), ("-1", "'-1"), ("@SUM(A1)", "'@SUM(A1)"),
            ("\u{FF1D}1", "'\u{FF1D}1"), ("\t=1", "\u{FFFD}=1"), ("a\u{202E}b", "a\u{FFFD}b"),
            ("1-1=0", "1-1=0"), ("a;=1", "\"a;'=1\""), ("\"=1", "\"\"\"'=1\""),
            ("\"\u{301},=1", "\"\"\"\u{301},=1\""),
        ])
    func `a CSV cell cannot inject a formula, reorder its line or escape its quotes`(
        note: String, cell: String
    ) async throws {
        let history = History(tenures: [Sample.tenure(note: note)], isCut: false, begins: nil)
        let csv = try await Command.run(["history", "--csv"], reading: history, at: .history)
        let record = csv.output.components(separatedBy: "\r\n")[1]
        #expect(Array(record.utf8).starts(with: Array("a,,,\(cell),Ada,".utf8)), "\(record)")
    }

    @Test func `byline history says when older entries were omitted`() async throws {
        let history = History(tenures: [Sample.tenure()], isCut: true, begins: Sample.noon)
        let said = try await Command.run(["history"], reading: history, at: .history)
        #expect(said.errors.contains("older entries were omitted"))
    }
}
