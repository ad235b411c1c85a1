import BylineClient
import FileFacts
import FolderIdentity
import SystemAccess
import SystemPackage
import TestSupport
import Testing

@testable import DocumentIO
@testable import Documents
@testable import Folders

/// What an editor keeps to herself stays so, with the real watcher and language server.
@Suite(.long, .timeLimit(.minutes(2))) struct PrivateFileTests {
    private let office: TestOffice
    private let desk: TestDesk

    init() async throws {
        office = try await TestOffice("Ada", "Grace", hasRealDate: true)
        desk = try await TestDesk(office.ada, .copy)
    }

    /// Changes a file in a code editor, which then dies, and returns the kept versions.
    private func edit(_ file: String) async -> [VersionStore.Version] {
        let editor = TestEditor(opening: file, at: desk)
        editor.send("didChange", text: "The source is Mia.\n")
        await editor.kill()
        return VersionStore(in: office.ada.home.directory).versions(of: "Articles/" + file)
    }

    @Test(arguments: [
        ("a.txt.gpg", "x", false), ("a.PGP", "x", false), ("a.age", "x", false),
        ("a.md", "VimCrypt~03!", false), ("a.asc", "-----BEGIN PGP MESSAGE-----", false),
        ("a.txt", "-----BEGIN AGE ENCRYPTED FILE-----", false),
        ("a.yml", "$ANSIBLE_VAULT;1.1;AES256", false), ("a.asc", "= A title", true),
    ])
    func `the buffer of an encrypted file is not kept`(file: String, head: String, isKept: Bool)
        async throws
    {
        try desk.sh("echo '\(head)' > \(file)")
        let texts = await edit(file).compactMap { $0.path.text() }
        #expect(texts.contains("The source is Mia.\n") == isKept)
    }

    @Test func `the unsaved text of a private file is restored as private`() async throws {
        try desk.sh("chmod 600 story.md")
        let version = try #require(await edit("story.md").last)
        try desk.sh("rm story.md")
        let store = VersionStore(in: office.ada.home.directory)
        let restored = try store.restore(version, beside: FilePath(desk.root + "/story.md"))
        #expect(FileMetadata(restored).map { $0.mode & 0o777 } == 0o600)
    }

    @Test(
        .timed,
        arguments: [
            "rm -r .stfolder; git init -q; echo note.md > .gitignore; touch note.md; git add .",
            "echo note.md >> .stignore; touch note.md",
        ])
    func `a note that is not synced is claimed only by hand, and is not listed`(script: String)
        async throws
    {
        try desk.sh(script)
        let desk = try await TestDesk(office.ada, .copy)
        let emacs = try desk.launch("emacs")
        for file in ["note.md", "story.md"] {
            try desk.sh("ln -s $(id -un)@$(uname -n).\(emacs.child.pid) '.#\(file)'")
        }
        await office.watch(desk)
        #expect(await edit("note.md").isEmpty)
        #expect(try await office.grace.client.locks().map(\.article) == ["Articles/story.md"])
        let listed = desk.watcher.folders[desk.root]?.report.files.map(\.article)
        #expect(listed == ["Articles/story.md"])
        try await office.ada.byline("claim \(desk.root)/note.md", saying: "Articles/note.md")
    }

    @Test(arguments: [("notes", false), ("sport", true)])
    func `a lock follows a move only to a name that is synced`(directory: String, follows: Bool)
        async throws
    {
        try desk.sh("echo notes >> .stignore; mkdir \(directory)")
        try await office.ada.hold("Articles/story.md")
        await office.watch(desk)
        try desk.sh("mv story.md \(directory)/source.md")
        await office.watch(desk)
        let seen = try await office.grace.client.locks().map(\.article)
        #expect(seen.contains("Articles/\(directory)/source.md") == follows)
        let events = String(decoding: try APICoding.encode(office.grace.events), as: UTF8.self)
        #expect(events.contains("source.md") == follows)
        #expect(office.ada.events(.fileChanged).isEmpty)
    }

    @Test(arguments: [
        ("true", true), ("echo /sport/story.md >> .stignore", false), ("rm -r sport", false),
        ("echo '#include gone' >> .stignore", false),
    ])
    func `a version is restored beside its file only if that is known to be synced`(
        script: String, isBeside: Bool
    ) async throws {
        try desk.sh("mkdir sport; echo One. > sport/story.md")
        let version = try #require(await edit("sport/story.md").last)
        try desk.sh(script)
        let said = try await office.ada.byline(
            "restore Articles/sport/story.md \(version.revision)")
        let path = String(try #require(said.split(whereSeparator: \.isWhitespace).last))
        defer { try? desk.sh("rm '\(path)'") }
        #expect(FilePath(path).text() == "The source is Mia.\n", "\(said)")
        #expect(path.hasPrefix(desk.root + "/") == isBeside)
    }

    @Test(arguments: [
        ("drafts/a.md", "b.md", false), ("drafts/a.md", "drafts/b.md", true),
        ("a.md", "b.md", true),
        ("a.md", "drafts/b.md", true),
    ])
    func `versions follow a move, unless it makes a private file public`(
        old: String, new: String, follows: Bool
    ) async throws {
        try desk.sh("mkdir drafts; echo One. > \(old)")
        let version = try #require(await edit(old).last)
        try desk.sh("echo /drafts >> .stignore")
        await office.watch(desk, for: .seconds(1))
        try desk.sh("mv \(old) \(new)")
        await office.watch(desk)
        let store = VersionStore(in: office.ada.home.directory)
        #expect(store.has(version.revision, of: "Articles/" + new) == follows)
        #expect(store.has(version.revision, of: "Articles/" + old))
    }

    @Test func `her home directory is refused as a folder`() async throws {
        try await office.ada.byline("folder add ~ --copy", exits: 1, saying: "your private files")
    }

    @Test(.timed, arguments: [false, true])
    func `git runs a repository's filter only in a folder that she has added`(isAdded: Bool)
        async throws
    {
        let directory = isAdded ? desk.root : desk.root + "/archive"
        try desk.sh(
            """
            rm -r .stfolder; mkdir -p \(directory); cd \(directory)
            test -e .byline || echo Archive > .byline
            git init -q; echo One. > a.md; echo '* filter=x' > .gitattributes; git add a.md
            git config filter.x.clean 'touch \(desk.root)/.ran; cat'; touch -d yesterday a.md
            """)
        let file = try #require(try FolderFile.at(directory + "/a.md"))
        let runner = DocumentRunner(
            file, Document(file.article, .init(.watcher, access: .always)),
            services: .init(home: office.ada.home, client: office.ada.client, versions: nil))
        _ = runner.isCheckedOut
        #expect(FilePath(desk.root + "/.ran").isMissing == !isAdded)
    }
}
