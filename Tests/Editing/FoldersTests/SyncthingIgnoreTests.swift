import Documents
import FolderIdentity
import SystemPackage
import TestSupport
import Testing

@testable import DocumentIO

/// Which files of the folder `Articles`, below the root of a sync tool, reach other machines.
@Suite struct SyncthingIgnoreTests {
    private static let files = [
        "a.md", "note.md", "notes/b.md", "sport/note.md", "sport/notes/c.md",
    ]

    private func files(
        _ verdict: SyncVerdict = .leftOut, by rules: String, after script: String = "true"
    ) throws -> [String] {
        let scratch = try Scratch()
        try scratch.write(".stignore", rules)
        try scratch.write("more", "note.md")
        try scratch.sh("mkdir -p .stfolder Articles/sport; " + script)
        var rules = SyncRules(
            of: Folder(root: scratch.root.appending("Articles"), name: "Articles"), isListing: true)
        return Self.files.filter { rules.verdict(on: $0) == verdict }
    }

    @Test(
        arguments: [
            ("#include more", ["note.md", "sport/note.md"]), ("/Articles/note.md", ["note.md"]),
            ("/note.md", []), ("Articles", []), ("Articles/", []),
            ("note.md\n!/Articles/\n*", ["note.md", "sport/note.md"]),
        ] as [(String, [String])])
    func `patterns begin at Syncthing's root, and do not count if they cover the folder`(
        rules: String, leftOut: [String]
    ) throws {
        #expect(try files(by: rules) == leftOut)
    }

    @Test func `a list above the folder counts if it takes one document`() throws {
        let rules = "!/Articles/sport/note.md\n*"
        #expect(try files(by: rules, after: "touch Articles/a.md").isEmpty)
        let leftOut = try files(by: rules, after: "touch Articles/sport/note.md")
        #expect(leftOut == Self.files.filter { $0 != "sport/note.md" })
    }

    @Test func `a list in the folder itself always counts`() throws {
        let script = "rmdir .stfolder; cd Articles; mkdir .stfolder; echo '*' > .stignore"
        #expect(try files(by: "", after: script) == Self.files)
    }

    @Test func `an include that is a named pipe makes the remaining files unknown`() throws {
        let unknown = try files(.unknown, by: "note*\n#include pipe", after: "mkfifo pipe")
        #expect(unknown == ["a.md"])
    }

    @Test(
        arguments: [
            ("mkdir .dropbox.cache", []), ("mkdir Articles/sport/.stfolder", ["note.md"]),
            (
                "cd Articles/sport; mkdir .stfolder; echo note.md > .stignore",
                ["note.md", "sport/note.md"]
            ),
        ] as [(String, [String])])
    func `a file is left out only if every tool leaves it out`(script: String, leftOut: [String])
        throws
    {
        #expect(try files(by: "note.md", after: script) == leftOut)
    }

    @Test func `a list of Nextcloud in a subdirectory replaces the others`() throws {
        let script = """
            rmdir .stfolder; touch .sync_1.db; echo note.md > .sync-exclude.lst
            echo notes/c.md > Articles/sport/.sync-exclude.lst
            """
        #expect(try files(by: "", after: script) == ["note.md", "sport/notes/c.md"])
    }
}
