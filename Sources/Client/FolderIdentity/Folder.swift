internal import BylineClient
internal import Crypto

/// A directory whose file `.byline` names it. Its files are articles.
public struct Folder: Hashable, Sendable {
    /// The file that makes a directory a folder.
    public static let nameFile = ".byline"

    /// Its directory: absolute, without symbolic links.
    public let root: String
    /// The name with which the ids of its articles begin.
    public let name: String
    /// Whether its file system finds a name in any letter case, as SMB and FAT do.
    package let ignoresCase: Bool
    /// In another git worktree: the directory that has the folder's `.byline`.
    package var mainRoot: String?

    package init(root: String, name: String, ignoresCase: Bool = false) {
        self.root = root
        self.name = name
        self.ignoresCase = ignoresCase
    }

    /// The folder whose root is this directory; nil if it has no `.byline`.
    ///
    /// - Throws: if that file cannot be read or holds no valid name.
    public static func at(_ root: String) throws(FolderError) -> Folder? {
        let path = Path.join(root, nameFile)
        // Ignore a directory named `.byline`, which may be a daemon's home.
        guard FileMetadata(path, followingLinks: true)?.isFile == true else { return nil }
        let bytes = try Files.read(path, limit: FolderLimits.markerBytes)
        do {
            return Folder(
                root: root, name: try FolderName.parse(bytes),
                ignoresCase: FileMetadata(Path.join(root, nameFile.uppercased())) != nil)
        } catch {
            throw FolderError("\(path): \(error)")
        }
    }

    /// The nearest folder that contains an absolute, resolved directory.
    public static func containing(_ directory: String) throws(FolderError) -> Folder? {
        for ancestor in Path.ancestors(from: directory) {
            if let folder = try at(ancestor) { return folder }
        }
        return nil
    }

    /// Whether its disk or server answers, and it still has its `.byline`.
    public var isAvailable: Bool {
        unlessHung { Files.askForFreeSpace(root) && (try? Self.at(mainRoot ?? root)) != nil }
            == true
    }

    /// Makes a directory a folder.
    public static func create(at root: String, name: String) throws(FolderError) -> Folder {
        try Files.create(Path.join(root, nameFile), mode: 0o666) {
            Files.writeAndSync(Array("\(name)\n".utf8), to: $0)
        }
        return Folder(root: root, name: name)
    }

    /// Writes a folder's name into its `.byline` if a power cut has left that file empty.
    package static func repair(at root: String, name: String) throws(FolderError) {
        try Files.fill(Path.join(root, nameFile), with: Array("\(name)\n".utf8))
    }

    /// The article id of a file: `NAME/relative/path`, in Unicode normal form C.
    ///
    /// A path that is too long for an id, or has characters that no id may have, keeps its end
    /// with `_` for those characters, and gets `~` and a hash of the whole path.
    ///
    /// `...` stands for the omitted beginning, and the hash is 16 hexadecimal digits of the path's
    /// SHA-256.
    public func article(of relativePath: String) -> String {
        if let id = try? ArticleName.normalized("\(name)/\(relativePath)") { return id }
        let path = relativePath.normalFormC
        let hash = SHA256.hash(data: Array(path.utf8)).prefix(8).hexadecimal
        var room = Limits.articleBytes - "\(name)/...~\(hash)".utf8.count
        let valid = path.map { (try? ArticleName.normalized("/\($0)/")) == nil ? "_" : $0 }
        let end = valid.reversed().prefix { character in
            room -= character.utf8.count
            return room >= 0
        }
        let ellipsis = end.count < valid.count ? "..." : ""
        return "\(name)/\(ellipsis)\(String(end.reversed()))~\(hash)".normalFormC
    }

    /// `NAME/relative/path` for an editor to read; nil if that is the file's id.
    package func fullName(of relativePath: String, withID article: String) -> String? {
        Self.mayBeShortened(article) ? "\(name)/\(relativePath)".normalFormC : nil
    }

    /// Where an article's file is, as far as its id tells; nil for an article elsewhere.
    public func path(ofArticle article: String) -> String? {
        remainder(of: article).map { Path.resolved(absolute($0)) }
            .flatMap { Path.relative($0, to: root) == nil ? nil : $0 }
    }

    /// A path with the letter case that it has on disk, so that one file has one id.
    package func spelling(of relativePath: String) -> String {
        guard ignoresCase, !relativePath.isEmpty else { return relativePath }
        let (typed, name) = Path.split(relativePath)
        let directory = spelling(of: typed)
        let matches = Files.names(in: absolute(directory)).filter { key($0) == key(name) }
        return Path.join(directory, matches.contains(name) ? name : matches.first ?? name)
    }

    /// A text that is equal for all spellings of one path.
    package func key(_ path: String) -> String { ignoresCase ? path.lowercased() : path }

    /// Whether an id ends like one that ``article(of:)`` has shortened.
    package static func mayBeShortened(_ article: String) -> Bool {
        article.dropLast(16).last == "~" && article.suffix(16).allSatisfy(\.isHexDigit)
    }

    /// The part of an id after this folder's name; nil for an article elsewhere.
    package func remainder(of article: String) -> String? { article.between(name + "/", "") }

    package func absolute(_ relativePath: String) -> String { Path.join(root, relativePath) }
}
