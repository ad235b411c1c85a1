import TestSupport
import Testing

@testable import DocumentIO

/// Whether git or an editor has written `a.md`.
@Suite struct GitTests {
    private let scratch: Scratch
    private var git: Git { Git(directory: scratch.root) }
    private var path: String { scratch.root + "/a.md" }

    init() throws {
        scratch = try Scratch()
        try scratch.sh(
            """
            export GIT_COMMITTER_DATE='2020-01-01 00:00'
            git init -qb main; git config user.name a; git config user.email a@b
            echo 1 > a.md; echo 1 > b.md; git add .; git commit -qm first
            git checkout -qb other; echo 2 > a.md; echo 2 > b.md; git commit -qam other
            git checkout -q main
            """)
    }

    @Test(
        .timed,
        arguments: [
            ("git merge -q other", true), ("git checkout -q other", true),
            ("echo 3 > b.md; git commit -qam b; ! git merge other", true),
            (
                "git checkout -q --orphan new; git commit -qm new; ! git merge "
                    + "--allow-unrelated-histories other",
                true
            ),
            ("echo 3 > a.md; git commit -qam a; git checkout -q other", true),
            ("echo 3 > a.md", false), ("echo 3 > a.md; git add a.md", false),
            ("echo 3 > a.md; git commit -qam a", false),
        ])
    func `a checkout or a merge is distinguished from an edit`(script: String, isByGit: Bool) throws
    {
        try scratch.sh(script)
        #expect(git.hasWritten(path) == isByGit)
    }

    @Test(
        .timed,
        arguments: [
            ("git restore a.md", true), ("git add a.md; git reset -q --hard", true),
            ("git stash -q", false),
            ("git commit -qam a; git checkout -q other", false),
        ])
    func `a save counts as discarded by git only if no commit contains its text`(
        script: String, isDiscarded: Bool
    ) throws {
        try scratch.sh("echo 3 > a.md; cp a.md kept; " + script)
        #expect(git.lacks(scratch.root + "/kept", at: path) == isDiscarded)
    }

    @Test func `a git command that hangs times out without a result`() throws {
        try scratch.sh("mkfifo pipe")
        #expect(git.run(["hash-object", "pipe"], within: .milliseconds(100)) == nil)
    }

    @Test(
        .timed,
        arguments: [
            ("echo 'notes/' > .gitignore", ["notes/c.md"]),
            ("echo '*.md' > .gitignore", ["notes/c.md", "d.md"]),
            ("echo '*' > .gitignore; git rm -qr --cached .", []),
            ("echo '*.md' > .gitignore; echo damaged > .git/index", []),
        ] as [(String, [String])])
    func `an untracked file that git ignores is private, if git carries the folder`(
        script: String, ignored: [String]
    ) throws {
        try scratch.sh("mkdir notes; touch notes/c.md d.md; " + script)
        let folder = Folder(root: scratch.root, name: "Articles")
        let files = ["a.md", "notes/c.md", "d.md"]
        #expect(files.filter(folder.listFilesIgnoredByGit()) == ignored)
        #expect(
            files.filter { FolderFile(folder: folder, relativePath: $0).isIgnoredByGit } == ignored)
    }
}
