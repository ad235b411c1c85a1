internal import DocumentNames
package import Documents
internal import FileFacts
package import FolderIdentity
internal import SystemAccess
internal import SystemPackage

/// Asks the sync tools of a folder which of its files they carry to other machines.
///
/// It asks every Syncthing root above a file, and the nearest root of each other tool. It reads
/// each directory and each list once, so create a new one for each task.
package struct SyncRules {
    /// One tool's answer for an absolute path.
    private struct Judge {
        let kind: SyncTool.Kind
        let verdict: (FilePath) -> SyncVerdict
        /// True for a git repository that tracks nothing yet. It can keep a file private, but it
        /// carries none, and so overrules no other list.
        var isEmpty = false
    }

    private let folder: Folder
    /// Whether many files are asked about. Git then lists all that it ignores at once, and so knows
    /// only the files that exist now.
    private let isListing: Bool
    private var judges: [FilePath: [Judge]] = [:]

    package init(of folder: Folder, isListing: Bool) {
        self.folder = folder
        self.isListing = isListing
    }

    /// A file is carried if one tool carries it, or if there is no tool.
    package mutating func verdict(on relativePath: String) -> SyncVerdict {
        let path = folder.absolute(relativePath)
        var result: SyncVerdict?
        for judge in judges(in: path.directory) {
            let verdict = judge.verdict(path)
            if verdict == .carried, judge.isEmpty { continue }
            guard verdict != .carried else { return .carried }
            if result != .unknown { result = verdict }
        }
        return result ?? .carried
    }

    private mutating func judges(in directory: FilePath) -> [Judge] {
        if let known = judges[directory] { return known }
        var found: [Judge] = []
        for ancestor in directory.ancestors.reversed() {
            found = judges[ancestor] ?? adding(judgesOf: ancestor, to: found)
            judges[ancestor] = found
        }
        return found
    }

    private func adding(judgesOf directory: FilePath, to outer: [Judge]) -> [Judge] {
        let names = directory.names
        var all = outer
        for kind in SyncTool.Kind.allCases {
            let isRoot = names.contains(where: kind.marksRoot)
            let hasOwnList = kind == .nextcloud && names.contains(SyncTool.nextcloudListName)
            guard isRoot || hasOwnList && outer.contains(where: { $0.kind == kind }),
                let verdict = judge(kind, at: directory, isRoot: isRoot)
            else { continue }
            let isEmpty = kind == .git && !isAboveFolder(directory) && tracksNothing(directory)
            if kind != .syncthing, !isEmpty { all.removeAll { $0.kind == kind } }
            all.append(Judge(kind: kind, verdict: verdict, isEmpty: isEmpty))
        }
        return all
    }

    /// Returns nil for a tool whose root lies above the folder, and which takes none of its
    /// documents. The folder then travels in another way, so that tool's rules do not apply.
    private func judge(_ kind: SyncTool.Kind, at directory: FilePath, isRoot: Bool)
        -> ((FilePath) -> SyncVerdict)?
    {
        let list: IgnoreList
        switch kind {
        case .dropbox: return { _ in .carried }
        case .git: return gitJudge(at: directory)
        case .syncthing:
            let file = directory.appending(".stignore")
            guard FileMetadata(file) != nil else { return { _ in .carried } }
            list = IgnoreList(stignore: file.string) { try? FilePath($0).read(limit: $1) }
        case .nextcloud:
            let files = SyncTool.nextcloudLists(of: directory, isRoot: isRoot)
            list = IgnoreList(
                nextcloudLists: files.map { try? $0.read(limit: IgnoreList.bytesLimit + 1) })
        }
        let verdict = { (path: FilePath) in
            path.relative(to: directory).map(list.verdict) ?? .carried
        }
        return isAboveFolder(directory) && !takesDocument(verdict) ? nil : verdict
    }

    private func isAboveFolder(_ directory: FilePath) -> Bool {
        directory != folder.root && folder.root.starts(with: directory)
    }

    private func takesDocument(_ verdict: @escaping (FilePath) -> SyncVerdict) -> Bool {
        let isTaken = { (path: String) in verdict(folder.absolute(path)) != .leftOut }
        // An ordinary list takes any new document, and so needs no search.
        if isTaken("sample.md") { return true }
        var room = FolderLimits.searchedEntries
        return folder.hasDocument(within: &room) { isTaken(PathText.join($0, $1)) } == true
    }

    private func tracksNothing(_ repository: FilePath) -> Bool {
        Git(directory: repository).run(["ls-files", "--", ".", ":!\(Folder.nameFile)"])?.isEmpty
            == true
    }

    private func gitJudge(at repository: FilePath) -> ((FilePath) -> SyncVerdict)? {
        let isAbove = isAboveFolder(repository)
        let git = Git(directory: isAbove ? folder.root : repository)
        if isAbove {
            guard let tracked = git.run(["ls-files", "--", ".", ":!\(Folder.nameFile)"]) else {
                return { _ in .unknown }
            }
            // For example, a repository of dotfiles ignores everything else in the home directory.
            guard !tracked.isEmpty else { return nil }
        }
        guard isListing else {
            return { git.ignores($0).map { $0 ? .leftOut : .carried } ?? .unknown }
        }
        guard let ignored = git.ignoredPaths else { return { _ in .unknown } }
        return { $0.ancestors.contains { ignored.contains($0.string) } ? .leftOut : .carried }
    }
}

extension FolderFile {
    /// Whether the file reaches other machines. Do not ask on SMB, where git would open files.
    package var syncVerdict: SyncVerdict {
        var rules = SyncRules(of: folder, isListing: false)
        return rules.verdict(on: relativePath)
    }
}
