package import BylineClient
package import DocumentIO
internal import Documents
internal import FoundationEssentials
internal import Glibc

/// What decides whether a directory can become one of the editor's folders.
package struct FolderSetup: Sendable {
    /// How a directory is added, and which earlier choice that corrects.
    struct Plan {
        let candidate: FolderCandidate
        /// The same folder at its old place, or a parent that was given its name by mistake.
        var replaced: FolderSettings.Entry?
        /// The editor's unused `.byline` above the directory.
        var leftover: String?
    }

    package static var userHome: String { ProcessInfo.processInfo.environment["HOME"] ?? "/" }

    let settings: FolderSettings
    let members: [Presence]
    let userHome: String
    private let notes: DocumentNotes

    package init(in home: HomeLocation, among members: [Presence], userHome: String = userHome)
        throws(FolderError)
    {
        settings = try FolderSettings.load(from: home)
        self.members = members
        self.userHome = userHome
        notes = DocumentNotes(in: home.state)
    }

    /// Resolves a path that was typed into a page, or pasted from a file manager or a terminal.
    package func directory(typed: String) -> String {
        if typed.hasPrefix("/"), !Files.isMissing(typed) { return Path.resolved(typed) }
        var path = typed.trimmed
        path =
            path.between("\"", "\"") ?? path.between("'", "'") ?? path.replacing("\\ ", with: " ")
        if let encoded = path.between("file://localhost", "") ?? path.between("file://", "") {
            path = PathSegment.decodeLeniently(encoded) ?? encoded
        }
        for name in ["~", "$HOME"] where path == name || path.hasPrefix(name + "/") {
            path = userHome + path.dropFirst(name.count)
        }
        return Path.resolved(path.hasPrefix("/") ? path : Path.join(userHome, path))
    }

    /// Refuses the editor's home directory and those above it.
    package func refuseHome(_ path: String) throws(FolderError) {
        guard Path.ancestors(from: Path.resolved(userHome)).contains(path) else { return }
        let values = ["path": path]
        throw FolderError {
            $0.t(
                "{path} has your private files, whose names colleagues would see; choose the "
                    + "folder that has only the articles.",
                values)
        }
    }

    /// - Parameter givenName: the name that the editor has chosen for it.
    func plan(for directory: String, givenName: String? = nil) throws(FolderError) -> Plan {
        try Path.checkLength(of: directory)
        let root = Path.resolved(directory)
        let outer = try? Folder.containing(Path.split(root).directory)
        let mistaken = outer.flatMap { isMistake($0, above: root) ? $0 : nil }
        let unused = mistaken.flatMap { outer in
            let staysWatched =
                settings.entry(of: outer.root) != nil && givenName ?? outer.name != outer.name
            return !staysWatched && isUnused(outer, above: root) ? outer : nil
        }
        var plan = Plan(candidate: try FolderCandidate(directory, ignoring: unused?.root))
        let chosen = FolderName.derived(from: givenName ?? plan.candidate.directoryName)
        let name = plan.candidate.existing?.name ?? chosen
        plan.replaced = settings.folders.first {
            $0.path != root && $0.name == name && ($0.path == mistaken?.root || $0.isGone)
        }
        // A folder that has its own name can stay inside one that is not watched.
        if plan.candidate.existing == nil || plan.replaced?.path == unused?.root {
            plan.leftover = unused?.absolute(Folder.nameFile)
        }
        return plan
    }

    /// Ada has named `Documents`, and now chooses a directory inside it. The first choice was a
    /// mistake if she has removed it, or if she gave it the inner directory's name.
    private func isMistake(_ outer: Folder, above root: String) -> Bool {
        let isHers =
            notes.hasNamed(outer)
            || !isShared(outer.root)
                && FileMetadata(outer.absolute(Folder.nameFile))?.owner == geteuid()
        return isHers && (settings.entry(of: outer.root) == nil || hasName(of: root, outer))
    }

    private func hasName(of root: String, _ outer: Folder) -> Bool {
        Path.split(root).name == outer.name && Path.split(outer.root).name != outer.name
    }

    /// Whether deleting a folder's `.byline` cannot affect a colleague.
    private func isUnused(_ outer: Folder, above root: String) -> Bool {
        let colleagues = members.filter { !$0.isSelf && $0.host == nil }
        let isAnnounced = colleagues.contains { $0.folders?.contains(outer.name) == true }
        guard isShared(outer.root) else {
            return !isAnnounced || hasName(of: root, outer) || isShared(root)
        }
        // A colleague who has logged out may announce no folders.
        return !isAnnounced && !members.isEmpty
            && colleagues.allSatisfy { $0.state == .here || $0.folders != nil }
    }

    private func isShared(_ root: String) -> Bool {
        Mount(of: root).isOnNetwork || !SyncTool.carrying(root).isEmpty
    }
}

extension FolderSettings.Entry {
    /// Whether the folder is known not to be at its path. A server that hangs may come back.
    var isGone: Bool { unlessHung { Files.isMissing(Path.join(path, Folder.nameFile)) } == true }
}
