internal import DocumentIO
internal import DocumentNames
internal import Documents
internal import FileFacts
internal import FolderIdentity
internal import SystemAccess
internal import SystemPackage

/// Collects the status of one of this editor's programs, from its marker and its process.
final class ProgramProbe {
    let id: Int
    let markerPath: String
    /// The path under which the program saves.
    let originalPath: String
    private let program: EditorProgram
    let process: LocalProcess
    private let readsMarker: Bool
    /// Whether inotify misses the program's saves, because the program spells the directory
    /// differently, which to the cifs client is another directory.
    private let bypassesWatch: Bool
    private var openFile: FileMetadata.Identity?
    private var wasSaving = false
    private var storedBase: String?

    /// Nil unless a running program of this user on this machine has made the marker.
    init?(
        _ seen: SeenMarker, at markerPath: String, id: Int, in folder: Folder, user: LocalUser,
        processes: ProcessTable = ProcessTable()
    ) {
        guard let marker = seen.marker, let document = seen.document, marker.author != .planted,
            let process = Self.process(of: seen, at: markerPath, in: folder, user: user, processes)
        else { return nil }
        self.id = id
        program = marker.program
        self.markerPath = markerPath
        self.process = process
        originalPath = document
        readsMarker = marker.wasRead
        let open = processes.openFiles(of: process)
        bypassesWatch = open.misspells(PathText.split(document).directory, in: folder)
        if program.rules.opensDocument {
            openFile = open.file(movedFrom: folder.absolute(document).string)
        }
    }

    /// Follows a program that still has its marker open, although that is no longer in the folder.
    /// Nil unless the marker's program keeps it open, as Vim does.
    init?(
        _ process: LocalProcess, withLostMarker markerPath: String, id: Int, in folder: Folder,
        readsMarker: Bool
    ) {
        let (directory, name) = PathText.split(markerPath)
        guard let marker = MarkerName(name), marker.kind.program.rules.process == .opensMarker
        else { return nil }
        self.id = id
        program = marker.kind.program
        self.markerPath = markerPath
        self.process = process
        originalPath = PathText.join(directory, marker.document)
        self.readsMarker = readsMarker
        bypassesWatch = false
    }

    /// Collects what has happened before the program was found.
    func lookBack(in watched: WatchedFolder) {
        let folder = watched.folder
        storedBase =
            watched.context.services.notes.base(
                of: folder.article(of: originalPath), in: process.key)?.revision
        wasSaving =
            program.rules.saves == .renewedMarker
            && watched.context.processes.openFiles(of: process)
                .hasTemporaryFile(in: folder.absolute(originalPath).directory)
    }

    /// - Parameter path: where the document is now.
    func status(at path: String, in watched: WatchedFolder) -> ProgramStatus {
        var status = ProgramStatus(id: id, program)
        status.readsMarker = readsMarker
        status.bypassesWatch = bypassesWatch
        status.isRunning = process.isRunning
        status.bytesWritten = process.bytesWritten
        status.wasSaving = wasSaving
        status.storedBase = storedBase
        // After a crash, the marker is older than the process.
        status.hasWritten =
            program.rules.saves != .output && path == originalPath
            && watched.tree?.writes[markerPath].map { $0 > process.started } == true
        guard watched.isAvailable else { return status }
        // The marker of a program that has just ended may have gone since the kernel's last report.
        if !status.isRunning { watched.table.refresh(own: markerPath) }
        let folder = watched.folder
        let seen = watched.table.markers[markerPath]
        status.marker = seen.map { kind(of: $0.marker) }
        status.markerMetadata = seen?.metadata
        // A marker that inotify misses would always seem to be deleted by another machine.
        status.tellsLocalChanges = watched.tellsLocalChanges(of: markerPath) && !bypassesWatch
        if let tree = watched.tree {
            status.wasMarkerDeleted = tree.deletedMarkers.contains(markerPath)
        }
        lazy var open = watched.context.processes.openFiles(of: process)
        if program.rules.opensDocument {
            status.hasFileOpen = open.contains(
                path, in: folder, forWriting: !readsMarker, known: &openFile)
        } else if program.rules.process == .opensMarker,
            !readsMarker || seen?.marker?.pid != process.pid
        {
            status.hasFileOpen = open.contains(markerPath, in: folder)
        }
        if program.rules.saves == .documentTime {
            status.isWriting = open.contains(path, in: folder, forWriting: true)
            status.backup = watched.listings.metadata(of: folder.absolute(path + "~"))
        }
        guard path != originalPath else { return status }
        status.oldName = NewName(path: originalPath, article: folder.article(of: originalPath))
        status.oldNameMetadata = watched.listings.metadata(of: folder.absolute(originalPath))
        return status
    }

    private func kind(of marker: Marker?) -> ProgramStatus.Marker {
        guard let marker else { return .other }
        switch marker.author {
        case .planted: return .planted
        case .replaced(_, let revision): return .replaced(revision: revision)
        case .editor:
            return marker.pid ?? process.pid == process.pid
                ? .own(isDirty: marker.isDirty, documentTime: marker.documentTime) : .other
        }
    }

    private static func process(
        of seen: SeenMarker, at markerPath: String, in folder: Folder, user: LocalUser,
        _ table: ProcessTable
    ) -> LocalProcess? {
        guard let marker = seen.marker, let document = seen.document else { return nil }
        if marker.author == .editor, let host = marker.host, !user.isOn(host: host) {
            return seen.processUnderFormerName(in: folder, user: user)
        }
        guard marker.wasRead else {
            return process(marker.program, editing: document, markerPath, in: folder, table)
        }
        switch marker.program.rules.process {
        case .opensDocument(let name):
            guard marker.author != .editor || marker.login == user.login ?? marker.login else {
                return nil
            }
            return table.all.first {
                guard $0.executable.hasPrefix(name) else { return false }
                let open = table.openFiles(of: $0)
                return open.contains(document, in: folder) || open.file(movedFrom: document) != nil
            }
        case .opensMarker:
            let candidates = marker.pid.map { [LocalProcess(pid: $0)].compactMap(\.self) }
            return (candidates ?? table.all).first {
                table.openFiles(of: $0).contains(markerPath, in: folder)
            }
        case .hasPID(let name):
            // After a restart of the machine, another program may have that pid. The margin is for
            // the clock of a file server.
            return marker.pid.flatMap(LocalProcess.init).flatMap {
                $0.executable.contains(name)
                    && $0.started < seen.metadata.changed + .seconds(300) ? $0 : nil
            }
        case .none: return nil
        }
    }

    /// The process behind a marker that was not read, and may therefore be a colleague's.
    private static func process(
        _ program: EditorProgram, editing document: String, _ markerPath: String, in folder: Folder,
        _ table: ProcessTable
    ) -> LocalProcess? {
        table.all.first { process in
            switch program.rules.process {
            case .opensDocument(let name):
                process.executable.hasPrefix(name)
                    && table.openFiles(of: process).contains(document, in: folder, forWriting: true)
            case .opensMarker:
                table.openFiles(of: process).contains(markerPath, in: folder, forWriting: true)
            case .hasPID(let name):
                process.executable.contains(name)
                    && process.wasStarted(with: document, in: folder)
            case .none: false
            }
        }
    }
}
