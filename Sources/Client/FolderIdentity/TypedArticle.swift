package import BylineClient
internal import DocumentNames
internal import SystemAccess
internal import SystemPackage

/// A command's argument that names no existing file, and the articles that it may have meant.
///
/// The board calls `Articles/sport/regatta.md` just `regatta.md`. If Ada types that in another
/// directory, or `regatta` beside the file, it is an id of its own, whose lock protects no file.
package struct TypedArticle: Sendable {
    private static let namelessParts = [".", "..", "…"].map { Array($0.utf8) }

    package let argument: String
    /// The id that the argument stands for.
    package let id: String
    /// Whether that is the id of a file in a folder, which does not exist yet.
    package let isInFolder: Bool
    /// Whether this machine has a folder in which a file could have that name.
    package let mayNameFile: Bool
    /// The ids of the files whose paths end like the argument.
    package private(set) var similarFiles: Set<String> = []
    /// Those of them whose paths end in exactly the argument.
    package private(set) var missedFiles: Set<String> = []
    private let parts: [[UInt8]]

    /// Whether it was probably copied from a table, which omits a part of a long name.
    package var isShortened: Bool { argument.contains("…") }

    /// Returns the arguments that may have meant another article. That excludes an existing file,
    /// an invalid id, and a path that begins with `/`, `./` or `../`. It returns nothing if a disk
    /// or a file server is slow.
    ///
    /// - Parameter findsFiles: whether to search the folders for ``similarFiles``.
    package static func among(
        _ arguments: [String], in home: HomeLocation, findsFiles: Bool = false
    ) -> [Self] {
        let unclear = arguments.filter { !FolderFile.isClearlyPath($0) }
        guard !unclear.isEmpty else { return [] }
        let found = unlessHung(after: FolderLimits.hintSearch) { () -> [Self] in
            let here = try? Folder.containing(FilePath(".").resolved)
            let added = FolderSettings.storedFolders(of: home).filter { $0.root != here?.root }
            let folders = added + [here].compactMap(\.self)
            let articles = unclear.compactMap { Self($0, in: folders) }
            guard findsFiles, !articles.isEmpty else { return articles }
            return search(folders, for: articles) ?? articles
        }
        return found ?? []
    }

    /// Returns the ids of the arguments that name a file in a folder which does not exist.
    package static func missingFiles(among arguments: [String]) -> [String] {
        unlessHung(after: FolderLimits.hintSearch) {
            arguments.compactMap { try? FolderFile.named($0) }.filter { $0.metadata == nil }
                .map(\.article)
        } ?? []
    }

    private init?(_ argument: String, in folders: [Folder]) {
        let namedByID = folders.lazy.compactMap { folder in
            folder.remainder(of: argument).map { FolderFile(folder: folder, relativePath: $0) }
        }
        let file = (try? FolderFile.named(argument)) ?? namedByID.first
        guard let id = file?.article ?? (try? ArticleName.normalized(argument)) else { return nil }
        self.argument = argument
        self.id = id
        isInFolder = file != nil
        mayNameFile = !folders.isEmpty
        parts = Self.parts(of: argument)
        guard !parts.isEmpty, file?.metadata?.isFile != true else { return nil }
    }

    /// Whether another id contains the argument as whole path components, apart from letter case,
    /// word separators and an omitted extension.
    package func resembles(_ article: String) -> Bool {
        let others = Self.parts(of: article)
        return article != id
            && (others.firstRange(of: parts) != nil || ends(others) || isShortened(from: article))
    }

    /// Whether another id has the argument's text, with anything in place of each `…`.
    private func isShortened(from article: String) -> Bool {
        let pieces = argument.split(separator: "…", omittingEmptySubsequences: false)
        guard pieces.count > 1, let last = pieces.last, article.hasSuffix(last) else {
            return false
        }
        var rest = article.dropLast(last.count)
        for piece in pieces.dropLast() where !piece.isEmpty {
            guard let found = rest.firstRange(of: piece) else { return false }
            rest = rest[found.upperBound...]
        }
        return true
    }

    /// Returns the articles with their similar files; nil if the search was cut short, because the
    /// file that the user means might then be missing.
    private static func search(_ folders: [Folder], for articles: [Self]) -> [Self]? {
        var articles = articles
        var room = FolderLimits.searchedEntries
        for folder in folders {
            let result = folder.hasDocument(within: &room) { directory, name in
                let spelled = spelling(of: name)
                for index in articles.indices where articles[index].isTypedName(spelled) {
                    articles[index].addIfSimilar(PathText.join(directory, name), in: folder)
                }
                return false
            }
            if result == nil { return nil }
        }
        return articles
    }

    private mutating func addIfSimilar(_ file: String, in folder: Folder) {
        let article = folder.article(of: file)
        guard article != id, ends(Self.parts(of: folder.name + "/" + file)) else { return }
        similarFiles.insert(article)
        let isWholeID = isInFolder && argument == id
        if !isWholeID, ("/" + file).hasSuffix("/" + argument) { missedFiles.insert(article) }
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
        spelling(of: path).split(separator: UInt8(ascii: "/")).map(Array.init)
            .filter { !namelessParts.contains($0) }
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
}
