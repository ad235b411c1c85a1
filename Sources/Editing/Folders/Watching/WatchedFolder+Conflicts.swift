internal import BylineClient
internal import DocumentIO
internal import DocumentNames
internal import Documents
internal import FolderIdentity
internal import SystemAccess
internal import SystemPackage

/// Keeps the stored conflicts in line with the folder's files.
extension WatchedFolder {
    /// Gives a moved file the versions of its old name, unless that name was private and the new
    /// one is not. Restoring a version beside it would otherwise send that version to everybody.
    func copyVersions(from old: String, to new: String) {
        let article = folder.article(of: old)
        guard !context.versions.versions(of: article).isEmpty else { return }
        if mode == .copy {
            var rules = SyncRules(of: folder, isListing: false)
            if rules.verdict(on: old) != .carried, rules.verdict(on: new) == .carried { return }
        }
        context.versions.copyVersions(from: article, to: folder.article(of: new))
    }

    /// Copies a moved file's versions to its new article, and moves its conflict there.
    func moveVersionsAndConflict(from old: String, to new: String) {
        copyVersions(from: old, to: new)
        // Move the conflict only if the file has really left its old path, because programs move a
        // document aside while they save it.
        guard folder.absolute(old).isMissing, !folder.absolute(new).isMissing else {
            return
        }
        try? context.services.conflicts.move(
            FolderFile(folder: folder, relativePath: old),
            to: FolderFile(folder: folder, relativePath: new))
    }

    func updateConflicts(in tree: FolderTree) {
        let searched = exchange(&strayConflicts, with: [:])
        for entry in context.conflicts where folder.remainder(of: entry.conflict.article) != nil {
            let article = entry.conflict.article
            if entry.path.map({ FilePath($0).isMissing }) ?? true {
                strayConflicts[article] = tree.generation
                if searched[article] != tree.generation, findFile(of: entry, in: tree) { continue }
            }
            // Check the disk as well as the tree, because a directory that cannot be read lists no
            // files.
            let isGone = { (path: FilePath) in
                path.relative(to: self.folder.root).map(tree.conflictFiles.contains) == false
                    && path.isMissing
            }
            if entry.conflict.texts.compactMap(entry.conflictFile).contains(where: isGone) {
                _ = try? context.services.conflicts.endDeletedTexts(of: entry)
            }
        }
    }

    /// Looks for the file of a conflict, which another machine may have moved.
    private func findFile(of entry: ConflictStore.Entry, in tree: FolderTree) -> Bool {
        let article = entry.conflict.article
        if let path = path(of: article, in: tree) {
            _ = try? context.services.conflicts.update(article, at: folder.absolute(path).string) {
                _ in
            }
            return true
        }
        guard let old = entry.path.flatMap({ FilePath($0).relative(to: folder.root) }) else {
            return false
        }
        let known =
            entry.conflict.texts.compactMap(\.revision)
            + context.versions.versions(of: article).suffix(1).map(\.revision)
        let new = tree.findDocument { path, _ in
            PathText.split(path).name == PathText.split(old).name
                && VersionStore.content(of: folder.absolute(path), isIdle: false)
                    .map { known.contains($0.revision) } == true
        }
        new.map { moveVersionsAndConflict(from: old, to: $0) }
        return new != nil
    }
}
