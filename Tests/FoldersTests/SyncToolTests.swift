import BylineClient
import Foundation
import TestSupport
import Testing

@testable import Folders

@Suite struct SyncToolTests {
    @Test(
        arguments: [
            ("mkdir .stfolder; printf '!*.swp\\r\\nold' > .stignore", .syncthing),
            ("touch .sync_1a2b.db; printf old > .sync-exclude.lst", .nextcloud),
            ("git init -q .; printf old > .git/info/exclude", .git),
        ] as [(String, SyncTool.Kind)])
    func `added ignore rules are verified, and existing rules are kept`(
        setUp: String, kind: SyncTool.Kind
    )
        throws
    {
        let scratch = try Scratch()
        try scratch.sh("mkdir -p a/b; " + setUp)
        let tools = SyncTool.carrying(scratch.root + "/a/b")
        try #require(tools.map(\.kind) == [kind] && !tools[0].ignoresMarkers)
        try tools[0].writeRules()
        #expect(tools[0].ignoresMarkers)
        let lines = tools[0].rulesFile.flatMap { Files.text(of: $0) }?.split(
            whereSeparator: \.isNewline)
        #expect(lines?.contains("old") == true)
    }

    @Test(
        arguments: [
            (".*", true), ("(?d)(?i).~lock.*#\r\n**/*.swp\r\n.#*", true), ("#include more", true),
            (".~lock.*\n*.swp", false), ("/.*", false), ("!/a\n.*", false), ("// .*", false),
        ])
    func `Syncthing rules count only if they apply to every directory`(rules: String, count: Bool)
        throws
    {
        let scratch = try Scratch()
        try scratch.write(".stfolder/x")
        try scratch.write("more", ".*")
        try scratch.write(".stignore", rules)
        #expect(SyncTool.carrying(scratch.root).map(\.ignoresMarkers) == [count])
    }

    @Test func `an exception in a deeper gitignore is noticed`() throws {
        let scratch = try Scratch()
        try scratch.sh(
            "git init -q .; echo '.*' > .gitignore; mkdir a; echo '!*.swp' > a/.gitignore")
        #expect(SyncTool.carrying(scratch.root).map(\.ignoresMarkers) == [true])
        #expect(SyncTool.carrying(scratch.root + "/a").map(\.ignoresMarkers) == [false])
    }
}
