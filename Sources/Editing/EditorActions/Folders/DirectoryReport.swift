internal import BylineClient
package import DocumentIO
internal import Documents

/// What the board must know of a directory before it adds that as a folder.
package struct DirectoryReport: Encodable, Sendable {
    let path: String
    /// The name in its `.byline`.
    private(set) var name: String?
    /// Nil if the editor must be asked.
    private(set) var mode: FolderMode?
    private(set) var tool: String?
    /// The files to which Byline would add ignore rules.
    private(set) var rulesFiles: [String] = []
    /// Why it cannot be added.
    private(set) var problem: String?
    /// The names of its subdirectories, for browsing.
    private(set) var directories: [String]?

    init(_ directory: String) {
        path = Path.resolved(directory)
        do {
            try Self.refuseHome(path)
            let candidate = try FolderCandidate(path)
            let tools = SyncTool.carrying(path)
            (name, mode) = (candidate.existing?.name, candidate.recognizedMode)
            tool = tools.first?.kind.rawValue
            guard mode != .share else { return }
            rulesFiles = tools.filter { !$0.ignoresMarkers }.compactMap(\.rulesFile)
        } catch {
            problem = error.cause
        }
    }

    /// Refuses the editor's home directory and those above it.
    package static func refuseHome(_ directory: String) throws(FolderError) {
        let path = Path.resolved(directory)
        guard Path.ancestors(from: Path.resolved(FolderSuggestions.userHome)).contains(path) else {
            return
        }
        throw FolderError(
            "\(path) has your private files, whose names colleagues would see; "
                + "choose the folder that has only the articles")
    }

    package init(browsing directory: String) throws {
        let report = unlessHung(after: ActionLimits.documentListing) {
            var report = DirectoryReport(directory)
            report.directories = (try? Files.list(report.path))?.entries.visibleDirectories ?? []
            return report
        }
        guard let report else {
            throw Problem(
                .failed, directory,
                detail: "the server of \(directory) does not answer; check the network")
        }
        self = report
    }
}

extension [Files.Entry] {
    var visibleDirectories: [String] {
        filter { $0.isDirectory && !$0.name.hasPrefix(".") }.map(\.name).sorted()
    }
}
