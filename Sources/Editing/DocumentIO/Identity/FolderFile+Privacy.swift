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

    /// Whether git keeps it on this machine, so that colleagues must not learn its name. Ask only
    /// in a copy. If git fails, the answer is false.
    package var isIgnoredByGit: Bool {
        guard let git = Git.carrying(path) else { return false }
        return git.run(["check-ignore", "--quiet", "--", path]) != nil && folder.hasTrackedFile
    }
}

extension Folder {
    /// A folder without one is not carried by git, as under a repository of dotfiles that ignores
    /// everything else.
    fileprivate var hasTrackedFile: Bool {
        Git(directory: root).run(["ls-files", "--", ".", ":!\(Self.nameFile)"])?.isEmpty == false
    }

    /// Returns a test of whether git ignores a relative path, for a copy that git alone carries. It
    /// knows the files that exist now.
    package func listFilesIgnoredByGit() -> (String) -> Bool {
        let command = [
            "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory",
        ]
        let paths = Git(directory: root).run(command, separator: 0, bytes: .max) ?? []
        let ignored = Set(paths.map { $0.between("", "/") ?? $0 })
        guard !ignored.isEmpty, hasTrackedFile else { return { _ in false } }
        return { Path.ancestors(from: $0).contains(where: ignored.contains) }
    }
}
