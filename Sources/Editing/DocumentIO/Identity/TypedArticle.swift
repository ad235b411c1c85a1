package import BylineClient
internal import Documents

/// A command's argument that names no existing file, and the articles that it may have meant.
///
/// The board calls `Articles/sport/regatta.md` just `regatta.md`. If Ada types that in another
/// directory, or `regatta` beside the file, it is an id of its own, whose lock protects no file.
package struct TypedArticle: Sendable {
    /// The id that the argument stands for.
    package let id: String
    private let parts: [[UInt8]]
    private let folders: [Folder]

    /// Returns nil if the argument names a file, is no valid id, or is on a server that is away.
    package init?(_ argument: String, in home: HomeLocation) {
        let added = FolderSettings.storedFolders(of: home)
        let named = added.filter { $0.remainder(of: argument) != nil }
        let places = [Path.lexical("."), Path.lexical(argument)] + named.map(\.root)
        let found = Self.unlessSlow(on: places.map { Mount(of: $0) }) {
            () -> (id: String, folders: [Folder])? in
            let here = try? Folder.containing(Path.resolved("."))
            let folders = added.filter { $0.root != here?.root } + [here].compactMap(\.self)
            let file =
                (try? FolderFile.named(argument))
                ?? folders.lazy.compactMap { folder in
                    folder.remainder(of: argument).map {
                        FolderFile(folder: folder, relativePath: $0)
                    }
                }.first
            guard file?.stamp?.isFile != true else { return nil }
            return (file?.article ?? (try? ArticleName.normalized(argument))).map { ($0, folders) }
        }
        let parts = Self.parts(of: argument)
        guard let found, !parts.isEmpty else { return nil }
        (id, folders, self.parts) = (found.id, found.folders, parts)
    }

    /// Whether another id contains the argument as whole path components, apart from letter case,
    /// word separators and an omitted extension.
    package func resembles(_ article: String) -> Bool {
        let others = Self.parts(of: article)
        return article != id && (others.firstRange(of: parts) != nil || ends(others))
    }

    /// Returns the ids of the files whose paths end like the argument, sorted. It is empty if the
    /// search was cut short, because the file that she means might then be missing.
    package func similarFiles() -> [String] {
        let mounts = folders.map { Mount(covering: $0.root) }
        return Self.unlessSlow(on: mounts) { search() }?.filter { $0 != id }.sorted() ?? []
    }

    private func search() -> Set<String>? {
        var (found, room) = (Set<String>(), FolderLimits.searchedEntries)
        var unread = folders.map { (folder: $0, directory: "") }
        while let (folder, directory) = unread.popLast() {
            let path = folder.absolute(directory)
            let entries = (try? Files.list(path))?.entries ?? []
            room -= entries.count
            if room < 0 || entries.isEmpty && Files.isUnreachable(path) { return nil }
            // A folder inside this one gives its files other ids.
            let isOtherFolder =
                !directory.isEmpty && entries.contains { $0.name == Folder.nameFile }
            for entry in entries where !isOtherFolder && FileName.isDocument(entry.name) {
                if entry.isDirectory {
                    unread.append((folder, Path.join(directory, entry.name)))
                } else if entry.isFile, isTypedName(Self.spelling(of: entry.name)) {
                    let file = Path.join(directory, entry.name)
                    guard ends(Self.parts(of: folder.name + "/" + file)) else { continue }
                    found.insert(folder.article(of: file))
                }
            }
        }
        return found
    }

    private func ends(_ path: [[UInt8]]) -> Bool {
        path.last.map(isTypedName) == true
            && path.dropLast().suffix(parts.count - 1).elementsEqual(parts.dropLast())
    }

    private func isTypedName(_ name: [UInt8]) -> Bool {
        guard let typed = parts.last, name.starts(with: typed) else { return false }
        return name.count == typed.count || name.lastIndex(of: UInt8(ascii: ".")) == typed.count
    }

    private static func parts(of path: String) -> [[UInt8]] {
        let dot = UInt8(ascii: ".")
        return spelling(of: path).split(separator: UInt8(ascii: "/")).map(Array.init)
            .filter { $0 != [dot] && $0 != [dot, dot] }
    }

    private static func spelling(of text: String) -> [UInt8] {
        let isASCII = text.utf8.allSatisfy { $0 < 0x80 }
        return (isASCII ? text : text.normalFormC.lowercased()).utf8.map { byte in
            switch byte {
            case UInt8(ascii: "A")...UInt8(ascii: "Z"): byte + 32
            case UInt8(ascii: " "), UInt8(ascii: "_"): UInt8(ascii: "-")
            default: byte
            }
        }
    }

    /// Runs file operations, and gives them only a moment if a file server is involved.
    private static func unlessSlow<Value: Sendable>(
        on mounts: [Mount], _ work: @escaping @Sendable () -> Value?
    ) -> Value? {
        guard mounts.contains(where: \.isOnNetwork) else { return work() }
        return unlessHung(after: FolderLimits.hintSearch, work) ?? nil
    }
}
