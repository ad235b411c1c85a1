internal import DocumentNames
internal import Documents
internal import FileFacts
internal import FolderIdentity
internal import Glibc
internal import SystemAccess
internal import SystemPackage

/// Asks git about the files of a directory.
///
/// The model of a document needs its answers synchronously, which swift-subprocess does not offer.
struct Git {
    /// Git without the programs that a repository's settings can name: a file monitor, hooks, a
    /// check of signatures, and the fetch of a partial clone.
    private static let program = [
        "env", "GIT_ALLOW_PROTOCOL=", "git", "-c", "core.fsmonitor=", "-c",
        "core.hooksPath=/dev/null",
        "-c", "log.showSignature=false",
    ]

    let directory: FilePath

    /// Git for a file's directory; nil unless git is the only tool that syncs the file.
    static func carrying(_ path: FilePath) -> Git? {
        let directory = path.directory
        let existing =
            directory.ancestors.first { FileMetadata($0) != nil } ?? directory
        return SyncTool.carrying(existing).map(\.kind) == [.git] ? Git(directory: existing) : nil
    }

    /// Whether the repository's own settings are all known to name no program. Many settings make
    /// git run one when it reads contents or history, and no option turns them all off.
    var hasOnlyHarmlessSettings: Bool {
        let harmless =
            #/
            core\.(repositoryformatversion|filemode|bare|logallrefupdates|ignorecase|symlinks)
            | core\.(precomposeunicode|autocrlf|eol) | extensions\.(objectformat|refstorage)
            | remote\..+\.(url|pushurl|fetch|tagopt)
            | branch\..+\.(remote|merge|rebase|vscode-merge-base)
            | submodule\.(active|.+\.active|.+\.url) | lfs\.repositoryformatversion
            | user\.(name|email) | pull\.(rebase|ff) | push\.default
            /#
        let settings = run(["config", "--list", "--show-scope", "--name-only"], bytes: .max)
        return settings?.allSatisfy { line in
            let name = line.between("local\t", "") ?? line.between("worktree\t", "")
            return name.map { $0.wholeMatch(of: harmless) != nil } ?? true
        } ?? false
    }

    /// Returns whether git ignores a path, which need not exist; nil if git fails.
    func ignores(_ path: FilePath) -> Bool? {
        run(["check-ignore", "--", path.string], successes: [0, 1]).map { !$0.isEmpty }
    }

    /// The absolute paths of the existing files and directories that git ignores; nil if it fails.
    var ignoredPaths: Set<String>? {
        let command = [
            "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory",
        ]
        return run(command, separator: 0, bytes: .max).map { paths in
            Set(paths.map { directory.appending($0).string })
        }
    }

    /// Whether git has written the file as it is, in a checkout or in a merge.
    func hasWritten(_ path: FilePath) -> Bool {
        guard
            let lines = ask("status", "--porcelain", "--untracked-files", "--ignored", about: path)
        else { return false }
        guard let state = lines.first?.prefix(2) else { return !wasCommittedHere(path) }
        if state.contains("U") || state == "AA" || state == "DD" { return true }
        // A merge that has stopped at another file leaves this one staged.
        return state.last == " "
            && (run(["rev-parse", "--quiet", "--verify", "MERGE_HEAD"]) != nil
                || run(["ls-files", "--unmerged", "--", ":/"])?.isEmpty == false)
    }

    /// Whether no commit or stash has the text of `copy` at `path`.
    func lacks(_ copy: FilePath, at path: FilePath) -> Bool {
        guard let blob = run(["hash-object", "--path", path.string, "--", copy.string])?.first
        else {
            return false
        }
        return run(["rev-parse", "--quiet", "--verify", blob + "^{blob}"]) == nil
            || ask("log", "--all", "-m", "-1", "--format=%H", "--find-object=" + blob, about: path)
                == []
    }

    /// Whether a clean file was edited, and committed after that.
    private func wasCommittedHere(_ path: FilePath) -> Bool {
        guard let written = FileMetadata(path)?.changed.components.seconds else { return false }
        let commit = ask(
            "log", "--walk-reflogs", "-1", "--date=unix", "--format=%H %gd",
            "--since=@\(written - 1)",
            "--extended-regexp", #"--grep-reflog=^commit( \(amend\))?:"#, about: path)?.first?
            .split(separator: " ")
        guard let commit, commit.count == 2, Int64(commit[1].filter(\.isNumber)) ?? 0 >= written
        else { return false }
        return ask("diff", "--name-only", String(commit[0]), "HEAD", about: path) == []
    }

    private func ask(_ command: String..., about path: FilePath) -> [String]? {
        run(["--no-optional-locks", "--literal-pathspecs"] + command + ["--", path.string])
    }

    /// The first lines of a command's output; nil if it fails or takes too long.
    ///
    /// - Parameter successes: the exit statuses that are no failure.
    func run(
        _ command: [String], within limit: Duration = FolderLimits.gitAnswer,
        separator: UInt8 = UInt8(ascii: "\n"), bytes: Int = Int(PATH_MAX), successes: [Int32] = [0]
    ) -> [String]? {
        guard let (reader, writer) = try? FileDescriptor.pipe(options: .closeOnExec) else {
            return nil
        }
        defer { try? reader.close() }
        let pid = start(command, output: writer)
        try? writer.close()
        guard let pid else { return nil }
        let output = Self.read(reader, bytes: bytes, until: .now + limit)
        if output == nil { kill(pid, SIGKILL) }
        var status: Int32 = 0
        while waitpid(pid, &status, 0) < 0, errno == EINTR {}
        guard successes.contains(where: { status == $0 << 8 }) else { return nil }
        return output?.split(separator: separator).map { String(decoding: $0, as: UTF8.self) }
    }

    private func start(_ command: [String], output: FileDescriptor) -> pid_t? {
        guard let null = try? FilePath("/dev/null").open(.writeOnly) else { return nil }
        defer { null.close() }
        return try? spawn(
            Self.program + ["-C", directory.string] + command,
            [output: .standardOutput, null.descriptor: .standardError])
    }

    private static func read(_ pipe: FileDescriptor, bytes: Int, until end: ContinuousClock.Instant)
        -> [UInt8]?
    {
        var output = [UInt8]()
        var part = [UInt8](repeating: 0, count: Int(PATH_MAX))
        while case let left = (end - .now) / .milliseconds(1), left > 0 {
            var wanted = pollfd(fd: pipe.rawValue, events: Int16(POLLIN), revents: 0)
            guard poll(&wanted, 1, Int32(left) + 1) > 0 else { continue }
            let count = try? part.withUnsafeMutableBytes { try pipe.read(into: $0) }
            guard let count, count > 0 else { return output }
            if output.count < bytes { output += part[..<count] }
        }
        return nil
    }
}
