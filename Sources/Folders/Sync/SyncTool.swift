internal import FoundationEssentials
internal import Glibc

/// A tool that carries a directory to other machines. It must not carry planted markers, or they
/// would lock the holder out of her own document.
public struct SyncTool: Hashable, Sendable {
    /// The tools that are recognised.
    public enum Kind: String, CaseIterable, Sendable {
        case syncthing = "Syncthing"
        case nextcloud = "Nextcloud"
        case git
        /// It has no ignore rules that could be verified.
        case dropbox = "Dropbox"
    }

    /// Which tool it is.
    public let kind: Kind
    /// The top of what it carries.
    let root: String
    /// The directory that is asked about.
    private let directory: String

    /// The rules that ignore all markers.
    static let patterns = [".~lock.*", ".*.sw?", ".#*", ".*.kate-swp"]
    /// Names that the rules must match. Two of each, so that a rule for one file is not enough.
    private static let samples = [
        ".~lock.a.odt#", ".~lock.Z 9#", ".a.md.swp", ".Z 9.swp", ".#a.md", ".#Z 9",
    ]

    /// The tools that carry an absolute, resolved directory.
    public static func carrying(_ directory: String) -> [SyncTool] {
        let ancestors = Path.ancestors(from: directory)
        let names = ancestors.map(Files.names)
        return Kind.allCases.compactMap { kind in
            zip(ancestors, names).first { $1.contains(where: kind.marksRoot) }
                .map { SyncTool(kind: kind, root: $0.0, directory: directory) }
        }
    }

    /// The file that takes its ignore rules; nil if it has none.
    public var rulesFile: String? {
        switch kind {
        case .syncthing: return Path.join(root, ".stignore")
        case .nextcloud: return Path.join(root, ".sync-exclude.lst")
        case .dropbox: return nil
        case .git:
            // In a linked work tree or a submodule, .git is a file.
            let isPlain = FileStamp(Path.join(root, ".git/HEAD")) != nil
            return Path.join(root, isPlain ? ".git/info/exclude" : ".gitignore")
        }
    }

    /// Whether it is known to leave the markers in this directory alone.
    public var ignoresMarkers: Bool {
        switch kind {
        case .syncthing: return Self.match(Self.samples, syncthingPatterns)
        case .git: return ignoredByGit == Self.samples.count
        case .dropbox: return false
        case .nextcloud:
            // Its client carries no symbolic links, so the marker of Emacs needs no rule.
            return Self.match(Self.samples.filter { !$0.hasPrefix(".#") }, nextcloudPatterns)
        }
    }

    /// Adds the rules for all markers to ``rulesFile``, and keeps what is there.
    public func writeRules() throws(FolderError) {
        guard let file = rulesFile.map(Path.resolved) else { return }
        let stamp = FileStamp(file)
        let old = stamp == nil ? [] : try Files.read(file, limit: .max)
        let comment = (kind == .syncthing ? "//" : "#") + " Markers of open documents, for Byline"
        // (?d) lets Syncthing delete a directory that holds nothing else.
        let lines = [comment] + Self.patterns.map { (kind == .syncthing ? "(?d)" : "") + $0 }
        let rules = Array((lines.joined(separator: "\n") + "\n").utf8)
        let gap = old.isEmpty || old.last == UInt8(ascii: "\n") ? [] : Array("\n".utf8)
        try Files.makeDirectory(Path.split(file).directory)
        // The first matching rule decides in Syncthing, and the last in git.
        try Files.replace(
            file, with: kind == .syncthing ? rules + old : old + gap + rules,
            mode: stamp.map { $0.mode & 0o777 } ?? 0o666)
    }

    /// Whether a name is one under which a sync tool downloads a file.
    static func isDownload(named name: String) -> Bool {
        if name.hasPrefix(".syncthing.") || name.hasPrefix("~syncthing~") { return true }
        let suffix = name.split(separator: ".").last ?? ""
        return name.hasPrefix(".") && suffix.count > 1 && suffix.first == "~"
            && suffix.dropFirst().allSatisfy(\.isHexDigit)
    }

    private static func match(_ names: [String], _ patterns: [String]) -> Bool {
        names.allSatisfy { name in patterns.contains { fnmatch($0, name, 0) == 0 } }
    }

    private static func lines(of file: String) -> [String]? {
        Files.text(of: file, limit: FolderLimits.settingsBytes)?
            .split(whereSeparator: \.isNewline).map { String($0).trimmed }
    }

    /// The rules for every directory that come before the first exception.
    private var syncthingPatterns: [String] {
        func rules(in file: String, depth: Int) -> [String] {
            (Self.lines(of: file) ?? []).flatMap { line -> [String] in
                guard let included = line.between("#include ", "") else { return [line] }
                let path = Path.join(Path.split(file).directory, included.trimmed)
                return depth < 4 ? rules(in: path, depth: depth + 1) : []
            }
        }
        return rules(in: rulesFile ?? "", depth: 0).map { rule in
            ["(?d)", "(?i)", "(?d)", "**/"].reduce(rule) { $0.between($1, "") ?? $0 }
        }.prefix { !$0.hasPrefix("!") }
    }

    /// The folder's own list, and the user's or else the system's.
    private var nextcloudPatterns: [String] {
        let environment = ProcessInfo.processInfo.environment
        let settings = environment["XDG_CONFIG_HOME"] ?? "\(environment["HOME"] ?? "")/.config"
        let general =
            Self.lines(of: "\(settings)/Nextcloud/sync-exclude.lst")
            ?? Self.lines(of: "/etc/Nextcloud/sync-exclude.lst")
        return ((Self.lines(of: rulesFile ?? "") ?? []) + (general ?? []))
            .map { $0.between("]", "") ?? $0 }
    }

    /// How many of the samples git says that it ignores.
    private var ignoredByGit: Int {
        var ends: [Int32] = [-1, -1]
        guard
            socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0, &ends) == 0
        else { return 0 }
        defer { for end in ends { close(end) } }
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO)
        posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0)
        let words = ["git", "-C", directory, "check-ignore", "--no-index", "--"] + Self.samples
        let arguments = words.map { strdup($0) } + [nil]
        defer { for argument in arguments { free(argument) } }
        var pid = pid_t(0)
        guard posix_spawnp(&pid, "git", &actions, nil, arguments, environ) == 0 else { return 0 }
        while waitpid(pid, nil, 0) < 0, errno == EINTR {}
        var output = [UInt8](repeating: 0, count: 1_024)
        recv(ends[0], &output, output.count, Int32(MSG_DONTWAIT))
        return output.count { $0 == UInt8(ascii: "\n") }
    }
}

extension SyncTool.Kind {
    /// Whether a directory with this entry is the top of what the tool carries.
    fileprivate func marksRoot(_ name: String) -> Bool {
        switch self {
        case .syncthing: name == ".stfolder"
        case .git: name == ".git"
        case .dropbox: name == ".dropbox.cache"
        case .nextcloud: (name.between(".sync_", ".db") ?? name.between("._sync_", ".db")) != nil
        }
    }
}
