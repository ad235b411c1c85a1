package import BylineClient
internal import DocumentIO
internal import Documents
internal import FoundationEssentials

/// The directories that may be the newsroom's folders, from a bounded search of the editor's sync
/// tools, home directory and mounted shares.
package struct FolderSuggestions: Encodable {
    /// The colleagues' folders that this machine lacks.
    let wanted: [String]
    let candidates: [DirectoryReport]
    /// Whether LibreOffice is installed without Byline's extension.
    let lacksExtension: Bool

    package static var userHome: String { ProcessInfo.processInfo.environment["HOME"] ?? "/" }

    package init(in home: HomeLocation) async throws {
        let settings = try FolderSettings.load(from: home)
        let members = try await DaemonClient(socketPath: home.socket).presence()
        let wanted = FolderNaming.missing(among: members, settings).map(\.name)
        let synced = Self.syncedDirectories
        let shares = Mount.networkPoints.filter { !$0.hasPrefix("/proc") && !$0.hasPrefix("/sys") }
        let found = (synced + [Self.userHome] + shares).prefix(ActionLimits.searchedPlaces)
            .flatMap { place in unlessHung { Self.search(place, for: wanted) } ?? [] }
        var seen = Set(settings.folders.map(\.path))
        let paths = found.filter(\.isNamed) + found.filter { !$0.isNamed }
        self.wanted = wanted
        candidates = Array(
            paths.map(\.path).filter { seen.insert($0).inserted }.lazy
                .compactMap { path in unlessHung { DirectoryReport(path) } }
                .filter { $0.problem == nil }.prefix(ActionLimits.suggestedFolders))
        lacksExtension = FileStamp("/usr/lib/libreoffice") != nil && !OfficeExtension.isInstalled
    }

    /// Finds the folders with a wanted name and the directories that are called so. If none is
    /// wanted, it finds all folders, and the directories that Syncthing shares.
    private static func search(_ place: String, for wanted: [String]) -> [(
        path: String, isNamed: Bool
    )] {
        let end = ContinuousClock.now + ActionLimits.folderSearch
        var (directories, index) = ([Path.resolved(place)], 0)
        var found: [(path: String, isNamed: Bool)] = []
        while index < min(directories.count, FolderLimits.searchedDirectories), .now < end {
            let path = directories[index]
            index += 1
            let entries = (try? Files.list(path))?.entries ?? []
            if entries.contains(where: { $0.name == Folder.nameFile }),
                let folder = try? Folder.at(path)
            {
                if wanted.isEmpty || wanted.contains(folder.name) { found.append((path, true)) }
                continue
            }
            let name = Path.split(path).name.normalFormC.lowercased()
            if wanted.contains(where: { $0.lowercased() == name })
                || wanted.isEmpty && entries.contains(where: { $0.name == ".stfolder" })
            {
                found.append((path, false))
            }
            directories += entries.visibleDirectories.map { Path.join(path, $0) }
        }
        return found
    }

    /// The directories in the settings of Syncthing and Nextcloud.
    private static var syncedDirectories: [String] {
        func paths(in file: String, _ pattern: Regex<(Substring, Substring)>) -> [String] {
            let text = Files.text(of: Path.join(userHome, file), limit: FolderLimits.settingsBytes)
            return (text ?? "").matches(of: pattern).map { String($0.1) }
        }
        let syncthing = [".local/state", ".config"].flatMap {
            paths(in: $0 + "/syncthing/config.xml", /<folder [^>]*path="(\/[^"]+)"/)
        }
        return syncthing + paths(in: ".config/Nextcloud/nextcloud.cfg", /localPath=(\/.+)/)
    }
}
