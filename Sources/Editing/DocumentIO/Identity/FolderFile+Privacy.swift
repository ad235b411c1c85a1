internal import Documents

extension FolderFile {
    private static let encryptedBeginnings = [
        "VimCrypt~", "-----BEGIN PGP MESSAGE", "-----BEGIN AGE", "$ANSIBLE_VAULT",
    ]

    /// Whether an editor's program decrypts it, so that its buffer must not be kept.
    package var isEncrypted: Bool {
        let suffix = Path.split(relativePath).name.fileExtension
        if ["gpg", "pgp", "age"].contains(suffix) { return true }
        // AsciiDoc has this suffix too, so the name decides only if the file cannot be read.
        guard isSafeToRead else { return suffix == "asc" }
        var head: [UInt8] = []
        try? Files.stream(document: path, limit: 64) { head += $0 }
        return Self.encryptedBeginnings.contains { head.starts(with: $0.utf8) }
    }

    /// Whether its only sync tool leaves it out, so that colleagues must not learn its name. Ask
    /// only in a copy. If git fails, the answer is false.
    package var isLeftOut: Bool {
        guard let git = Git.carrying(path) else {
            return folder.listFilesIgnoredBySyncthing(in: Path.split(path).directory)(relativePath)
        }
        return git.run(["check-ignore", "--quiet", "--", path]) != nil && folder.hasTrackedFile
    }
}

extension Folder {
    /// Returns ``FolderFile/isLeftOut`` as a test of many relative paths. It knows the files that
    /// exist now.
    package func listLeftOutFiles() -> (String) -> Bool {
        guard SyncTool.carrying(root).map(\.kind) == [.git] else {
            return listFilesIgnoredBySyncthing(in: root)
        }
        var ignored: Set<String> = []
        var visited: Set<String> = []
        lazy var isCarried = hasTrackedFile
        return { path in
            let ancestors = Path.ancestors(from: path)
            // A submodule has rules of its own.
            for directory in ancestors.dropFirst() where visited.insert(directory).inserted {
                guard directory.isEmpty || !Files.isMissing(absolute(directory) + "/.git") else {
                    continue
                }
                ignored.formUnion(filesIgnoredByGit(in: directory))
            }
            return ancestors.contains(where: ignored.contains) && isCarried
        }
    }

    /// A folder without one is not carried by git, as under a repository of dotfiles that ignores
    /// everything else.
    fileprivate var hasTrackedFile: Bool {
        Git(directory: root).run(["ls-files", "--", ".", ":!\(Self.nameFile)"])?.isEmpty == false
    }

    private func filesIgnoredByGit(in directory: String) -> [String] {
        let command = [
            "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory",
        ]
        let paths = Git(directory: absolute(directory)).run(command, separator: 0, bytes: .max)
        return (paths ?? []).map { Path.join(directory, $0.between("", "/") ?? $0) }
    }

    /// Ignores nothing unless Syncthing alone carries a directory, and the folder's root.
    fileprivate func listFilesIgnoredBySyncthing(in directory: String) -> (String) -> Bool {
        let tools = SyncTool.carrying(directory)
        guard tools.map(\.kind) == [.syncthing] else { return { _ in false } }
        let isIgnored = tools[0].listFilesIgnoredBySyncthing()
        return isIgnored(root) ? { _ in false } : { isIgnored(absolute($0)) }
    }
}
