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
        #expect(files.filter(folder.listLeftOutFiles()) == ignored)
        #expect(
            files.filter { FolderFile(folder: folder, relativePath: $0).isLeftOut } == ignored)
    }

    @Test(.timed) func `a submodule's ignored files are not listed`() throws {
        try scratch.sh(
            """
            git init -q sub; cd sub; echo note.md > .gitignore; touch note.md c.md; git add .
            git -c user.name=a -c user.email=a@b commit -qm sub; cd ..; git add sub 2> /dev/null
            """)
        let folder = Folder(root: scratch.root, name: "Articles")
        #expect(
            ["a.md", "sub/c.md", "sub/note.md"].filter(folder.listLeftOutFiles()) == ["sub/note.md"]
        )
        #expect(FolderFile(folder: folder, relativePath: "sub/note.md").isLeftOut)
    }

    @Test(.timed) func `no query runs a monitor that the repository names`() throws {
        try scratch.sh("git config core.fsmonitor 'touch \(scratch.root)/ran;'; touch a.md")
        let folder = Folder(root: scratch.root, name: "Articles")
        #expect(!git.mayHaveOwnFilters && !folder.listLeftOutFiles()("a.md"))
        #expect(!FolderFile(folder: folder, relativePath: "a.md").isLeftOut)
        _ = git.hasWritten(path)
        #expect(Files.isMissing(scratch.root + "/ran"))
        try scratch.sh("git status > /dev/null; test -e ran")
    }

    @Test(
        .timed,
        arguments: [
            "git config filter.x.clean cat", "git config lfs.extension.x.clean cat",
            "git config -f more filter.x.clean cat; git config include.path ../more",
            "echo '[' >> .git/config",
        ])
    func `a repository's own filters are found`(script: String) throws {
        try scratch.sh(script)
        #expect(git.mayHaveOwnFilters)
    }
}
