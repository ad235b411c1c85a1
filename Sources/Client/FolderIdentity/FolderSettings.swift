public import BylineClient
internal import FileFacts
internal import FoundationEssentials
public import SystemAccess
public import SystemPackage

/// The folders of one home, as `folders.json` stores them.
public struct FolderSettings: Codable, Hashable, Sendable {
    public struct Entry: Codable, Hashable, Sendable {
        /// Its root: absolute, without symbolic links.
        public var path: String
        /// Share or copy.
        public var mode: FolderMode
        /// True to look for changes at intervals, and use no reports of the kernel.
        public var poll: Bool?
        /// How long after a save Emacs and Kate count as open; nil for two minutes.
        public var quietSeconds: Double?
        /// The name in its `.byline` when that was last read, for use while its server is away.
        public var name: String?
        /// Whether the editor has confirmed that an unrecognized sync tool leaves markers out.
        public var markersExcluded: Bool?

        public init(path: String, mode: FolderMode) {
            self.path = path
            self.mode = mode
        }

        package var root: FilePath { FilePath(path) }

        /// The entry of a folder inside this one. Another tool may sync it.
        package func inherited(by root: String) -> Entry {
            var inner = Entry(
                path: root, mode: Mount(of: FilePath(root)).isOnNetwork ? .share : mode)
            inner.poll = poll
            inner.quietSeconds = quietSeconds
            inner.name = inner.folder?.name
            return inner
        }

        /// The folder under its stored name.
        package var storedFolder: Folder? { name.map { Folder(root: root, name: $0) } }

        /// The folder with its stored name, or else that in `.byline`; nil if reading it times out.
        public var folder: Folder? {
            storedFolder ?? unlessHung { [root] in try? Folder.at(root) } ?? nil
        }

        /// Whether its documents can be read at any time, unlike those on SMB.
        public var isSafeToRead: Bool { Mount(covering: root).isSafeToRead }

        /// The warning about a mode that does not exist, such as a misspelled one.
        package func modeProblem(in home: HomeLocation) -> String? {
            guard mode != .share, mode != .copy else { return nil }
            return "\(home.folderSettings) gives \(path) the unknown mode "
                + "\"\(mode.rawValue.prefix(64))\"; change it to \"share\" or \"copy\""
        }

        package var quietTime: Duration { .seconds(min(max(quietSeconds ?? 120, 0), 86_400)) }
    }

    public private(set) var folders: [Entry] = []
    /// How many versions are kept; nil for the defaults.
    public var versions: VersionLimits?

    /// Reads a home's settings; they are empty if it has none.
    public static func load(from home: HomeLocation) throws(FileError) -> FolderSettings {
        let paths = [home.folderSettings, home.dormantFolderSettings]
        guard let path = paths.first(where: { FileMetadata($0) != nil }) else {
            return FolderSettings()
        }
        let bytes = try path.read(limit: FolderLimits.settingsBytes)
        guard var settings = try? APICoding.decode(Self.self, from: Data(bytes)),
            settings.folders.allSatisfy({ $0.path.hasPrefix("/") })
        else {
            throw FileError(
                "\(path) is damaged",
                command: "delete it, and add your folders again with `byline folder add`"
            )
        }
        settings.versions?.migrate()
        return settings
    }

    /// Returns a home's folders by their stored names, without asking their disks. It is empty if
    /// the settings cannot be read.
    package static func storedFolders(of home: HomeLocation) -> [Folder] {
        ((try? load(from: home))?.folders ?? []).compactMap(\.storedFolder)
    }

    /// Stores them. Without a folder, the limits go to a second file, because `folders.json` starts
    /// the watcher.
    public func save(in home: HomeLocation) throws(FileError) {
        let path = folders.isEmpty ? home.dormantFolderSettings : home.folderSettings
        let other = folders.isEmpty ? home.folderSettings : home.dormantFolderSettings
        guard let json = try? APICoding.encode(self, isPretty: true) else {
            throw FileError("the settings cannot be written to \(path); check their values")
        }
        try home.directory.makeDirectory()
        try path.replace(with: Array(json) + "\n".utf8)
        try other.removeIfPresent()
    }

    /// The entry of a directory as it was typed.
    public func entry(of directory: FilePath) -> Entry? {
        // Try the path as typed first, because resolving links can hang on a file server.
        folders.first { $0.path == directory.lexical.string }
            ?? folders.first { [root = directory.resolved.string] in $0.path == root }
    }

    /// Checks that a folder can be watched beside the others.
    public func checkRoom(for root: FilePath, named name: String) throws(FileError) {
        let others = folders.filter { $0.path != root.string }
        guard others.count < FolderLimits.folders else {
            throw FileError(
                "this machine has \(others.count) folders, which is the limit",
                command: "remove one with `byline folder remove`")
        }
        guard let namesake = others.first(where: { $0.folder?.name == name }) else {
            return
        }
        let values = ["path": namesake.path, "folder": name]
        throw FileError {
            $0.t(
                "{path} is already watched as {folder}, and one name stands for one folder; "
                    + "remove that one, or use another name.",
                values)
        }
    }

    /// Adds a folder, or replaces its entry.
    public mutating func set(_ entry: Entry) {
        remove(entry)
        folders = (folders + [entry]).sorted { $0.path < $1.path }
    }

    public mutating func remove(_ entry: Entry) { folders.removeAll { $0.path == entry.path } }
}
