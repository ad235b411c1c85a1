import Documents
import FolderIdentity
import SystemAccess
import SystemPackage
import TestSupport
import Testing

@testable import DocumentIO

/// Whether git or an editor has written `a.md`.
@Suite struct GitTests {
    private let scratch: Scratch
    private var git: Git { Git(directory: scratch.root) }
    private var path: String { "\(scratch.root)/a.md" }

    /// Returns the files with a verdict, on which a listing and single questions must agree.
    private func files(_ verdict: SyncVerdict, among files: String...) -> [String] {
        let folder = Folder(root: scratch.root, name: "Articles")
        var rules = SyncRules(of: folder, isListing: true)
        let listed = files.filter { rules.verdict(on: $0) == verdict }
        let asked = files.filter {
            FolderFile(folder: folder, relativePath: $0).syncVerdict == verdict
        }
        #expect(asked == listed)
        return listed
    }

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
        #expect(git.hasWritten(FilePath(path)) == isByGit)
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
        #expect(git.lacks(scratch.root.appending("kept"), at: FilePath(path)) == isDiscarded)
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
            ("rm -rf .git; git init -q; echo d.md > .gitignore", ["d.md"]),
        ] as [(String, [String])])
    func `an untracked file that git ignores is private`(
        script: String, ignored: [String]
    ) throws {
        try scratch.sh("mkdir notes; touch notes/c.md d.md; " + script)
        #expect(files(.leftOut, among: "a.md", "notes/c.md", "d.md") == ignored)
    }

    @Test(.timed, arguments: [false, true])
    func `a repository above the folder counts once it tracks one of its files`(tracks: Bool) throws
    {
        try scratch.sh("echo '*' > .gitignore; mkdir desk; touch desk/c.md desk/d.md")
        if tracks { try scratch.sh("git add -f desk/c.md") }
        let folder = Folder(root: scratch.root.appending("desk"), name: "Articles")
        let verdict = FolderFile(folder: folder, relativePath: "d.md").syncVerdict
        #expect(verdict == (tracks ? .leftOut : .carried))
    }

    @Test(
        .timed,
        arguments: [
            "rm -rf .git; mkdir .stfolder; echo notes > .stignore; git init -q",
            "rm -rf .git; mkdir .stfolder; echo notes > .stignore; git init -q notes",
            "echo notes > .gitignore; git init -q notes",
        ])
    func `an empty repository overrules no other list`(script: String) throws {
        try scratch.sh("mkdir notes; touch notes/c.md; " + script)
        #expect(files(.leftOut, among: "a.md", "notes/c.md") == ["notes/c.md"])
    }

    @Test(.timed) func `a file is unknown if git fails`() throws {
        try scratch.sh("echo damaged > .git/index")
        #expect(files(.unknown, among: "a.md") == ["a.md"])
    }

    @Test(.timed) func `a submodule's ignored files are not listed`() throws {
        try scratch.sh(
            """
            git init -q sub; cd sub; echo note.md > .gitignore; touch note.md c.md; git add .
            git -c user.name=a -c user.email=a@b commit -qm sub; cd ..; git add sub 2> /dev/null
            """)
        #expect(files(.leftOut, among: "a.md", "sub/c.md", "sub/note.md") == ["sub/note.md"])
    }

    @Test(.timed) func `no query runs a monitor that the repository names`() throws {
        try scratch.sh("git config core.fsmonitor 'touch \(scratch.root)/ran;'; touch a.md")
        #expect(files(.carried, among: "a.md") == ["a.md"])
        _ = git.hasWritten(FilePath(path))
        #expect(scratch.root.appending("ran").isMissing)
        try scratch.sh("git status > /dev/null; test -e ran")
    }

    @Test(
        .timed,
        arguments: [
            "git config filter.x.clean cat", "git config lfs.extension.x.clean cat",
            "git config -f more filter.x.clean cat; git config include.path ../more",
            "echo '[' >> .git/config", "git config log.diffMerges remerge",
            "git config merge.x.driver true", "git config remote.a.url.b.uploadpack true",
        ])
    func `a setting that may name a program is found`(script: String) throws {
        try scratch.sh(script)
        #expect(!git.hasOnlyHarmlessSettings)
    }

    @Test(.timed) func `a fresh clone has only harmless settings`() throws {
        try scratch.sh("git clone -q . clone; git -C clone checkout -q other")
        try scratch.sh("git -C clone config branch.other.vscode-merge-base origin/main")
        #expect(Git(directory: scratch.root.appending("clone")).hasOnlyHarmlessSettings)
    }
}
