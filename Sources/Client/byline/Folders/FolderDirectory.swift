internal import BylineClient
internal import DocumentIO
internal import Documents
internal import PrivateFiles

/// An argument that names a directory of a folder, rather than an article.
struct FolderDirectory {
    private let typed: String
    /// The beginning of the ids of its files.
    private let prefix: String

    init?(_ argument: String) {
        let found = unlessHung { () -> String? in
            guard FileStamp(argument, followingLinks: true)?.isDirectory == true else { return nil }
            let path = Path.resolved(argument)
            guard let folder = try? Folder.containing(path) else { return nil }
            return folder.name + path.dropFirst(folder.root.count) + "/"
        }
        guard let prefix = found ?? nil else { return nil }
        (typed, self.prefix) = (argument, prefix.normalFormC)
    }

    func contains(_ lock: Lock) -> Bool { lock.article.hasPrefix(prefix) }

    /// Says that a claim of the directory protects none of its files.
    func claimWarning(among locks: [Lock]) -> String {
        let inside = locks.filter { contains($0) && !$0.holder.isSelf }
        let holders = Dictionary(grouping: inside) { "\($0.holder)" }.map { holder, locks in
            "\(holder) holds \(Phrases.articles(locks.map(\.article))); "
        }
        let files = typed.quotedForShell + (typed.hasSuffix("/") ? "*" : "/*")
        return "\(typed) is a directory, and this claim locks none of its files; "
            + holders.sorted().joined() + "to claim the files, run `byline claim \(files)`"
    }
}
