import Documents
import Testing

@Suite struct IgnoreListTests {
    private func list(_ files: [String: String]) -> IgnoreList {
        IgnoreList(stignore: "/r/.stignore") { path, limit in
            files[String(path.dropFirst(3))].map { Array($0.utf8.prefix(limit)) }
        }
    }

    private func verdict(_ rules: String, _ path: String) -> SyncVerdict {
        list([".stignore": rules]).verdict(on: path)
    }

    @Test(arguments: [
        ("drafts", "a/drafts/b.md", "a/drafts.md"), ("/drafts", "drafts/b.md", "a/drafts/b.md"),
        ("*/drafts", "a/b/drafts/c.md", "drafts/c.md"), ("drafts/", "drafts/a.md", "drafts"),
        ("**/drafts", "drafts/a.md", "mydrafts/a.md"), ("/a*.md", "ab.md", "a/b.md"),
        ("/a**.md", "a/b.md", "b/a.md"), ("a?.md", "ab.md", "a/.md"), ("[a-c]x", "bx", "dx"),
        ("a[!xy]b", "a/b", "axb"), ("*.{odt,docx}", "a.docx", "a.doc"), (#"a\*"#, "a*", "ab"),
        ("(?d)(?i)ÄRGER", "Ärger/a.md", "Arger"), ("(?i)!A.md\n*.md", "b.md", "a.MD"),
        ("  #a \r\n// b", "#a", "// b"), ("München", "Mu\u{308}nchen/a.md", "Munchen"),
        ("!keep.md\n*", "a/b.md", "a/keep.md"),
    ])
    func `a pattern matches as in Syncthing`(rules: String, leftOut: String, carried: String) {
        #expect(verdict(rules, leftOut) == .leftOut)
        #expect(verdict(rules, carried) == .carried)
    }

    @Test(arguments: [
        ("a***b", "ab"), ("ä?", "äb"), ("a?", "aä"), ("a[b", "abc"), ("a{b}", "ab"),
        ("a[x-z0]", "ab"), ("a\\", "ab"), ("(?d)", "a"), ("Mu\u{308}nchen", "München"),
        ("/a/**/b", "a/b/c.md"), ("#escape=|\na|*", "b"), ("#include gone\n!a", "a"),
        ("!a[b\n*", "ab"),
    ])
    func `a form on which Syncthing's versions differ is unknown`(rules: String, path: String) {
        #expect(verdict(rules, path) == .unknown)
    }

    @Test func `a possible match that agrees with the decision changes nothing`() {
        #expect(verdict("a[b\nab", "ab") == .leftOut)
        #expect(verdict("!a[b", "ab") == .carried)
        #expect(verdict("a[b", "b") == .carried)
    }

    @Test func `an include is relative to its file, and a cycle ends`() {
        let rules = list([
            ".stignore": "#include sub/one", "sub/one": "#include two",
            "sub/two": "#include two\nnote.md",
        ])
        #expect(rules.verdict(on: "note.md") == .leftOut && rules.verdict(on: "a.md") == .carried)
    }

    @Test func `a list that is too large or too slow is unknown`() {
        #expect(verdict(String(repeating: "\n", count: IgnoreList.bytesLimit + 1), "a") == .unknown)
        let stars = String(repeating: "*a", count: 1_000) + "b"
        #expect(verdict(stars, String(repeating: "a", count: 200)) == .carried)
        #expect(verdict(stars, String(repeating: "a/", count: 2_000)) == .unknown)
    }

    @Test(
        arguments: [
            ("a.md", .carried), ("x/a.part", .leftOut), ("x/Thumbs.db", .leftOut),
            ("sport/notes/a.md", .leftOut), ("x/sport/notes/a.md", .carried),
            ("x/private/a.md", .leftOut), ("old.md", .carried), ("Icons.md", .unknown),
            ("#a#", .leftOut), ("drafts/a.md", .carried),
        ] as [(String, SyncVerdict)])
    func `a list of Nextcloud has its own syntax`(path: String, verdict: SyncVerdict) {
        let lines = [
            "# a.md", "*", "*.part", "]Thumbs.db", "sport/notes", "private/", "#!version < 2.5.0",
            "old.md", #"]Icon\r*"#, ##"\#*#"##, "/drafts", "]/drafts/a.md",
        ]
        let list = IgnoreList(nextcloudLists: [Array(lines.joined(separator: "\n").utf8)])
        #expect(list.verdict(on: path) == verdict)
    }
}
