internal import DocumentIO
internal import FileFacts
internal import FolderIdentity
internal import SystemAccess
internal import SystemPackage

/// Which markers may be planted in a directory of a copy.
struct PlantingVerdict {
    private(set) var safe = SyncTool.plantedKinds
    /// The warning to show if no marker may be planted.
    private(set) var problem: String?

    /// Decides from the ignore rules of the sync tools that carry a directory.
    ///
    /// - Parameter isConfirmed: the editor says that an unrecognized sync tool ignores markers.
    init(on directory: String, in folder: Folder, isConfirmed: Bool) {
        let tools = SyncTool.carrying(folder.absolute(directory))
        let command = "byline folder add \(folder.root.string.quotedForShell)"
        let consequence = "so editor programs there do not warn of colleagues' locks"
        if tools.isEmpty, !isConfirmed {
            safe = []
            problem =
                "the sync tool of \(folder.root) is unknown and may carry lock files, "
                + "\(consequence); run `\(command)`, which lists what the tool must exclude"
        }
        for tool in tools where problem == nil {
            safe.formIntersection(tool.safeMarkers)
            guard safe.isEmpty else { continue }
            let isOwn = SyncTool.carrying(folder.root).contains { $0.rulesFile == tool.rulesFile }
            let remedy = tool.rulesFile.map { file in
                isOwn
                    ? "; run `\(command) --write-ignores`"
                    : "; add \(SyncTool.patterns.joined(separator: " ")) to \(file), one a line"
            }
            problem =
                "\(tool.kind.rawValue) may carry lock files out of "
                + "\(isOwn ? folder.root : folder.absolute(directory)), \(consequence)"
                + (remedy ?? "")
        }
    }
}
