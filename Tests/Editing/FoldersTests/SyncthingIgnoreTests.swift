import TestSupport
import Testing

@testable import DocumentIO

/// Which files of the folder `Articles`, below Syncthing's root, stay on this machine.
@Suite struct SyncthingIgnoreTests {
    private static let files = [
        "a.md", "note.md", "notes/b.md", "sport/note.md", "sport/notes/c.md",
    ]

    private func leftOut(by rules: String, after script: String = "true") throws -> [String] {
        let scratch = try Scratch()
        try scratch.write(".stignore", rules)
        try scratch.write("more", "note.md")
        try scratch.sh("mkdir -p .stfolder Articles; " + script)
        let folder = Folder(root: scratch.root + "/Articles", name: "Articles")
        let listed = Self.files.filter(folder.listLeftOutFiles())
        #expect(
            Self.files.filter { FolderFile(folder: folder, relativePath: $0).isLeftOut } == listed)
        return listed
    }

    @Test(
        arguments: [
            ("note.md", ["note.md", "sport/note.md"]),
            ("#include more", ["note.md", "sport/note.md"]),
            ("/Articles/note.md", ["note.md"]), ("/note.md", []),
            ("notes", ["notes/b.md", "sport/notes/c.md"]),
            ("(?d)notes/", ["notes/b.md", "sport/notes/c.md"]),
            ("sport/*.md", ["sport/note.md"]), ("// note.md\n\n", []), ("!a.md\n*.md", []),
            ("Articles", []),
        ] as [(String, [String])])
    func `a pattern matches as in Syncthing, unless it covers the folder`(
        rules: String, files: [String]
    ) throws {
        #expect(try leftOut(by: rules) == files)
    }

    @Test func `a second sync tool may carry the file`() throws {
        #expect(try leftOut(by: "note.md", after: "mkdir .dropbox.cache").isEmpty)
    }
}
