internal import BylineClient
internal import DocumentIO
internal import FolderIdentity
internal import Folders

/// Makes sure that a new folder and the tools that sync it do each other no harm.
struct SyncSetup {
    let candidate: FolderCandidate
    /// Whether missing ignore rules are added without asking.
    let writesIgnores: Bool
    let dialogue: Dialogue

    private static let consequence = "your editor programs will not warn you of colleagues' locks"

    /// Verifies each tool's ignore rules, or asks the editor to confirm them.
    ///
    /// - Returns: the lines to print.
    func run(for entry: inout FolderSettings.Entry) throws -> [String] {
        let tools = SyncTool.carrying(candidate.root)
        let repairs = try tools.compactMap { try $0.repair() }
            .map { $0.prefix(1).uppercased() + $0.dropFirst() + "." }
        guard entry.isSafeToRead else {
            return repairs + [
                "On this file system an open file can make a save fail, so Byline reads no "
                    + "document that may be in use, and keeps few versions."
            ]
        }
        guard entry.mode == .copy else { return repairs }
        guard !tools.isEmpty else { return try confirmExclusions(of: &entry) }
        return try repairs + tools.map(verify) + [
            "Any other tool that syncs this folder must exclude: "
                + SyncTool.patterns.joined(separator: " ")
        ]
    }

    private func verify(_ tool: SyncTool) throws -> String {
        let name = tool.kind.rawValue
        let limit =
            tool.kind == .nextcloud
            ? " LibreOffice gets none, because Nextcloud would lock the holder out." : ""
        if tool.ignoresMarkers { return "The rules of \(name) ignore lock files.\(limit)" }
        guard let file = tool.rulesFile else {
            return "Lock files cannot be kept out of \(name), so \(Self.consequence)."
        }
        let question = "\(name) must ignore lock files. Add the rules to \(file)? [Y/n]"
        guard
            writesIgnores
                || dialogue.ask(question).map({ ["", "y", "yes"].contains($0.lowercased()) })
                    == true
        else {
            return "The rules of \(name) do not ignore lock files, so \(Self.consequence). Run "
                + "this command again with --write-ignores."
        }
        try tool.writeRules()
        return tool.ignoresMarkers
            ? "Added the rules for lock files to \(file).\(limit)"
            : "Added rules to \(file), but \(name) does not confirm them, so \(Self.consequence)."
    }

    private func confirmExclusions(of entry: inout FolderSettings.Entry) throws -> [String] {
        let options = SyncTool.patterns.map { "--exclude='\($0)'" }
        try dialogue.show([
            "Byline does not recognize the tool that syncs this folder. It must exclude these "
                + "files in both directions, or it can destroy a colleague's recovery file:",
            "    " + SyncTool.patterns.joined(separator: "  "),
            "For rsync:", "    " + options.joined(separator: " "),
        ])
        if entry.markersExcluded == nil,
            ["y", "yes"].contains(dialogue.ask("Does your tool exclude them? [y/N]")?.lowercased())
        {
            entry.markersExcluded = true
        }
        return entry.markersExcluded == true
            ? ["You have confirmed these exclusions."]
            : [
                "Until you confirm that, \(Self.consequence). To confirm it, run this command "
                    + "again with --markers-excluded."
            ]
    }
}
