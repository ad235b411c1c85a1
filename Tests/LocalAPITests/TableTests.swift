import BylineClient
import Foundation
import LocalAPI
import TestSupport
import Testing

/// Tests the layout of tables on a terminal, with any cell contents.
@Suite(.timeLimit(.minutes(1))) struct TableTests {
    @Test(
        arguments: [
            // An id and the spaces that pad it to the column's 9 cells.
            ("budget", 3), ("\u{4E88}\u{7B97}", 5), ("\u{1F5DE}\u{FE0F}", 7),
            ("\u{1F469}\u{200D}\u{1F4BB}", 7), ("\u{1F1EB}\u{1F1F7}", 7), ("a\u{0323}\u{0307}", 8),
            ("\u{1112}\u{1161}\u{11AB}", 7), ("\u{FF21}", 7),
        ] as [(String, Int)])
    func `columns are aligned by terminal cell width`(article: String, spaces: Int) async throws {
        try await TestServer.run { server async throws in
            _ = try await server.client.perform(.claim, article)
            let locks = try await Command.run(["locks"], home: server.home)
            let lines = locks.output.split(separator: "\n")
            #expect(lines.first?.hasPrefix("ARTICLE  STATE") == true)
            let gap = String(repeating: " ", count: spaces)
            let name = article.precomposedStringWithCanonicalMapping
            #expect(lines.contains { $0.hasPrefix(name + gap + "held ") }, "\(locks)")
        }
    }

    @Test func `who shows a count of many articles on a terminal, and lists them in a pipe`()
        async throws
    {
        try await TestServer.run { server async throws in
            let many = (1...2_000).map { "article-\($0)" }
            server.newsroom.show([
                FakeNewsroom.presence(FakeNewsroom.ada, editing: ["budget", "mayor"]),
                FakeNewsroom.presence(FakeNewsroom.grace, editing: many),
            ])
            let terminal = try PseudoTerminal()
            _ = try await Command(["who"], home: server.home, output: terminal.user).result()
            let shown = terminal.read()
            #expect(shown.contains("budget, mayor "))
            #expect(shown.contains(" 2,000 articles "), "\(shown)")
            let piped = try await Command.run(["who"], home: server.home)
            #expect(piped.output.contains(many.joined(separator: ", ")))
        }
    }

    @Test func `--all releases or gives every held article`() async throws {
        try await TestServer.run { server async throws in
            for (words, line) in [
                (["release", "--all"], "You released budget; it is free.\n"),
                (["give", "--all", "Grace"], "You gave budget to Grace on host-2.\n"),
            ] {
                for article in ["budget", "essay"] {
                    _ = try await server.client.perform(.claim, article)
                }
                let done = try await Command.run(words, home: server.home)
                #expect(done.status == 0 && done.output.hasPrefix(line), "\(done)")
                #expect(done.output.split(separator: "\n").count == 2)
                let nothing = try await Command.run(words, home: server.home)
                #expect(nothing.status == 0 && nothing.output == "You hold no articles.\n")
            }
            #expect(try await server.newsroom.lock(of: "mayor")?.holder.isSelf == false)
            for words in [["release"], ["release", "a", "--all"], ["give", "a", "b", "--all"]] {
                #expect(try await Command.run(words, home: server.home).status == 64, "\(words)")
            }
        }
    }
}
