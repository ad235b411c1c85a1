public import BylineClient
internal import Documents
internal import FoundationEssentials

/// Resolves the ways in which agents name a file. A name that is not recognized would be locked as
/// another article, and the agent would then write a colleague's file.
extension FolderFile {
    /// The file that an agent means by a path, a `file:` URI or an id; nil if it is in no folder.
    ///
    /// - Parameter lockedArticles: helps to recognize a file in a subdirectory by its name.
    /// - Throws: if a relative path leads nowhere from here, but fits a file in a folder.
    public static func meant(
        by argument: String, in home: HomeLocation, lockedArticles: [String] = []
    ) throws(FolderError) -> FolderFile? {
        let path = try expanded(argument)
        if let file = try named(path, in: home) { return file }
        for folder in folders(of: home) {
            guard let relative = folder.remainder(of: argument), folder.isAvailable,
                folder.path(ofArticle: argument) != nil, folder.article(of: relative) == argument
            else { continue }
            return FolderFile(folder: folder, relativePath: relative)
        }
        try refuseIfAmbiguous(path, in: home, lockedArticles: lockedArticles)
        return nil
    }

    /// The file at a path that a hook has received, like ``reachable(at:)``.
    ///
    /// - Throws: also if a relative path leads nowhere from here, but fits a file in a folder.
    public static func hooked(
        at argument: String, in home: HomeLocation?
    ) throws(FolderError) -> FolderFile? {
        let path = try expanded(argument)
        if let file = try reachable(at: path) { return file }
        if let home { try refuseIfAmbiguous(path, in: home, lockedArticles: []) }
        return nil
    }

    private static func expanded(_ argument: String) throws(FolderError) -> String {
        if let rest = argument.between("~/", "") {
            return Path.join(ProcessInfo.processInfo.environment["HOME"] ?? "~", rest)
        }
        guard argument.lowercased().hasPrefix("file:/") else { return argument }
        guard let url = URL(string: argument), ["", "localhost"].contains(url.host() ?? "") else {
            throw FolderError("\(argument) is not a file on this machine; give its absolute path")
        }
        return url.path(percentEncoded: false)
    }

    /// The home's folders, and the one around the working directory.
    private static func folders(of home: HomeLocation) -> [Folder] {
        let added = (try? FolderSettings.load(from: home))?.folders.compactMap(\.folder) ?? []
        let current = unlessHung { try? Folder.containing(Path.resolved(".")) } ?? nil
        return added + [current].compactMap(\.self)
    }

    private static func refuseIfAmbiguous(
        _ path: String, in home: HomeLocation, lockedArticles: [String]
    ) throws(FolderError) {
        guard !path.hasPrefix("/"), mayBePath(path), FileStamp(path) == nil else { return }
        let tail = path.split(separator: "/").drop { $0 == "." || $0 == ".." }
            .joined(separator: "/")
        for folder in folders(of: home) {
            let file = FolderFile(folder: folder, relativePath: folder.remainder(of: tail) ?? tail)
            let exists = unlessHung { file.stamp?.isFile } == true
            let locked = lockedArticles.first {
                folder.remainder(of: $0) != nil && $0.hasSuffix("/" + tail)
            }
            guard let article = exists ? file.article : locked else { continue }
            throw FolderError(
                "\(path) is not a file here, but may mean \(article) in \(folder.root); give the "
                    + "file's absolute path")
        }
    }
}
