/// A file in a folder. It need not exist.
public struct FolderFile: Hashable, Sendable {
    public let folder: Folder
    /// Its path below the folder's root.
    public let relativePath: String

    package init(folder: Folder, relativePath: String) {
        self.folder = folder
        self.relativePath = relativePath
    }

    public var article: String { folder.article(of: relativePath) }
    /// Its absolute path.
    public var path: String { folder.absolute(relativePath) }

    /// Whether it can be read at any time, unlike a file on SMB.
    public var isSafeToRead: Bool { Mount(of: path).isSafeToRead }

    /// The file's metadata, found without opening the file.
    package var metadata: FileMetadata? {
        let listings = Listings(on: Mount(of: path))
        return listings.metadata(of: path)
            ?? listings.metadata(of: folder.absolute(folder.spelling(of: relativePath)))
    }

    /// Whether it is a document, and not a temporary file or a file in a hidden directory.
    public var isDocument: Bool {
        let (directory, name) = Path.split(relativePath)
        return FileName.isDocument(name)
            && !Path.components(of: directory).contains { $0.utf8.starts(with: ".".utf8) }
    }

    /// The file at a path, with symbolic links resolved; nil outside a folder.
    public static func at(_ path: String) throws(FolderError) -> FolderFile? {
        try all(at: [path])[0]
    }

    /// The same for many paths. It looks at each directory once.
    package static func all(at paths: [String]) throws(FolderError) -> [FolderFile?] {
        var listed: Set<String> = []
        var folders: [String: Folder?] = [:]
        return try paths.map { path throws(FolderError) in
            try Path.checkLength(of: path)
            if listed.insert(Path.split(path).directory).inserted { fillCache(for: path) }
            let resolved = Path.resolved(path)
            let directory = Path.split(resolved).directory
            if folders[directory] == nil {
                folders[directory] = .some(try Folder.containing(directory))
            }
            guard case let folder?? = folders[directory],
                let relative = Path.relative(resolved, to: folder.root)
            else { return nil }
            return FolderFile(folder: folder, relativePath: folder.spelling(of: relative))
        }
    }

    /// The file that a command's argument names; nil if the argument is an id.
    ///
    /// It is a path if a file has that name, if it begins with `/`, `./` or `../`, or if it has an
    /// extension and its directory exists. Outside a folder, nothing is a path.
    ///
    /// - Throws: if the folder's name cannot be read, or a symbolic link leads out of the folder.
    package static func named(_ argument: String) throws(FolderError) -> FolderFile? {
        try Path.checkLength(of: argument)
        fillCache(for: argument)
        let metadata = FileMetadata(argument, followingLinks: true)
        guard metadata?.isFile ?? looksLikePath(argument) else { return nil }
        guard let file = try at(argument) else {
            if let link = linkLeavingFolder(in: argument) { throw leavesFolder(link) }
            return nil
        }
        return metadata == nil && file.folder.remainder(of: argument) != nil ? nil : file
    }

    package static func leavesFolder(_ link: String) -> FolderError {
        FolderError(
            "\(link) is a symbolic link that leads out of the folder, and Byline does not follow "
                + "it; move its target into the folder")
    }

    /// Whether an argument has the form of a path.
    package static func mayBePath(_ argument: String) -> Bool {
        isClearlyPath(argument) || Path.split(argument).name.fileExtension.first?.isLetter == true
    }

    static func isClearlyPath(_ argument: String) -> Bool {
        ["/", "./", "../"].contains(where: argument.hasPrefix)
    }

    private static func looksLikePath(_ argument: String) -> Bool {
        isClearlyPath(argument)
            || mayBePath(argument)
                && FileMetadata(Path.resolved(Path.split(argument).directory))?.isDirectory == true
    }

    /// On SMB, looking a file up opens it, unless its directory has just been listed.
    private static func fillCache(for path: String) {
        let directory = Path.resolved(Path.split(path).directory)
        if !Mount(of: directory).isSafeToRead { _ = Files.names(in: directory) }
    }

    private static func linkLeavingFolder(in path: String) -> String? {
        Path.ancestors(from: path).first { step in
            FileMetadata(step)?.isLink == true
                && (try? Folder.containing(Path.resolved(Path.split(step).directory))) != nil
        }
    }
}
