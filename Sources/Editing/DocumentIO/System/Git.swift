internal import Documents
internal import Glibc
internal import SystemCalls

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

    let directory: String

    /// Git for a file's directory; nil unless git is the only tool that syncs the file.
    static func carrying(_ path: String) -> Git? {
        let directory = Path.split(path).directory
        let existing =
            Path.ancestors(from: directory).first { FileMetadata($0) != nil } ?? directory
        return SyncTool.carrying(existing).map(\.kind) == [.git] ? Git(directory: existing) : nil
    }

    /// Whether the repository's own settings are all known to name no program. Many settings make
    /// git run one when it reads contents or history, and no option turns them all off.
    var hasOnlyHarmlessSettings: Bool {
        let harmless =
            #/
            core\.(repositoryformatversion|filemode|bare|logallrefupdates|ignorecase|symlinks)
            | core\.(precomposeunicode|autocrlf|eol) | extensions\.(objectformat|refstorage)
            | remote\..+\.(url|pushurl|fetch|tagopt) | branch\..+\.(remote|merge|rebase)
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
    func ignores(_ path: String) -> Bool? {
        run(["check-ignore", "--", path], successes: [0, 1]).map { !$0.isEmpty }
    }

    /// The absolute paths of the existing files and directories that git ignores; nil if it fails.
    var ignoredPaths: Set<String>? {
        let command = [
            "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory",
        ]
        return run(command, separator: 0, bytes: .max).map { paths in
            Set(paths.map { Path.join(directory, $0.between("", "/") ?? $0) })
        }
    }

    /// Whether git has written the file as it is, in a checkout or in a merge.
    func hasWritten(_ path: String) -> Bool {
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
    func lacks(_ copy: String, at path: String) -> Bool {
        guard let blob = run(["hash-object", "--path", path, "--", copy])?.first else {
            return false
        }
        return run(["rev-parse", "--quiet", "--verify", blob + "^{blob}"]) == nil
            || ask("log", "--all", "-m", "-1", "--format=%H", "--find-object=" + blob, about: path)
                == []
    }

    /// Whether a clean file was edited, and committed after that.
    private func wasCommittedHere(_ path: String) -> Bool {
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

    private func ask(_ command: String..., about path: String) -> [String]? {
        run(["--no-optional-locks", "--literal-pathspecs"] + command + ["--", path])
    }

    /// The first lines of a command's output; nil if it fails or takes too long.
    ///
    /// - Parameter successes: the exit statuses that are no failure.
    func run(
        _ command: [String], within limit: Duration = FolderLimits.gitAnswer,
        separator: UInt8 = UInt8(ascii: "\n"), bytes: Int = Int(PATH_MAX), successes: [Int32] = [0]
    ) -> [String]? {
        var ends: [Int32] = [-1, -1]
        guard
            socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0, &ends) == 0
        else { return nil }
        defer { close(ends[0]) }
        let pid = start(command, output: ends[1])
        close(ends[1])
        guard let pid else { return nil }
        let output = Self.read(ends[0], bytes: bytes, until: .now + limit)
        if output == nil { kill(pid, SIGKILL) }
        var status: Int32 = 0
        while waitpid(pid, &status, 0) < 0, errno == EINTR {}
        guard successes.contains(where: { status == $0 << 8 }) else { return nil }
        return output?.split(separator: separator).map { String(decoding: $0, as: UTF8.self) }
    }

    private func start(_ command: [String], output: Int32) -> pid_t? {
        let null = open("/dev/null", O_WRONLY | O_CLOEXEC)
        defer { close(null) }
        return try? spawn(
            Self.program + ["-C", directory] + command,
            [output: STDOUT_FILENO, null: STDERR_FILENO])
    }

    private static func read(_ socket: Int32, bytes: Int, until end: ContinuousClock.Instant)
        -> [UInt8]?
    {
        var output = [UInt8]()
        var part = [UInt8](repeating: 0, count: Int(PATH_MAX))
        while case let left = (end - .now) / .milliseconds(1), left > 0 {
            var wanted = pollfd(fd: socket, events: Int16(POLLIN), revents: 0)
            guard poll(&wanted, 1, Int32(left) + 1) > 0 else { continue }
            let count = recv(socket, &part, part.count, 0)
            guard count > 0 else { return output }
            if output.count < bytes { output += part[..<count] }
        }
        return nil
    }
}
