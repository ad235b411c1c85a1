internal import BylineClient
internal import DocumentIO
internal import DocumentNames
internal import Documents
internal import FileFacts
internal import FolderIdentity
internal import Glibc
internal import SystemAccess

/// Makes the watcher's own markers in a folder match the locks.
///
/// Each pass states which markers should exist, so markers from before a crash need no special
/// case.
///
/// The planted markers are the regular files `.~lock.NAME#`, `.NAME.swp` and `.#NAME`, so Vim uses
/// `.NAME.swo` meanwhile. They stay until the colleague's lock has ended and her last save has
/// arrived, but at most `DocumentLimits.linger` longer than the lock. They are removed at once if
/// this editor gets the article, if the lock can no longer be confirmed, or if the watcher ends or
/// crashes. After a loss of power, they are removed at the next login.
///
/// A planted marker replaces one that a crash has left, unless that is a swap file with unsaved
/// changes.
final class MarkerPlanter {
    private let folder: Folder
    private let isConfirmed: Bool
    /// The cached verdict on each directory, and when it was made.
    private var verdicts: [String: (verdict: PlantingVerdict, at: ContinuousClock.Instant)] = [:]
    /// How often each wanted marker was planted.
    private var plantings: [String: Int] = [:]
    /// The wanted paths that had a marker after the last pass.
    private var occupied: Set<String> = []
    /// When another program removed the marker at each wanted path.
    ///
    /// Nano removes a marker before it creates its own, and continues without any marker if the
    /// name is taken again in between.
    private var vacated: [String: ContinuousClock.Instant] = [:]
    /// The problems with planting or removing markers in the last pass.
    var problems: [String] = []

    /// Creates the planter for a folder.
    ///
    /// - Parameter isConfirmed: the editor says that an unrecognized sync tool ignores markers.
    init(folder: Folder, isConfirmed: Bool) {
        self.folder = folder
        self.isConfirmed = isConfirmed
    }

    /// Returns which markers may be planted in a directory, because its sync tools ignore them.
    func verdict(
        on directory: String, maximumAge: Duration = FolderLimits.ignoreRules
    ) -> PlantingVerdict {
        if let (verdict, time) = verdicts[directory], time.duration(to: .now) <= maximumAge {
            return verdict
        }
        let verdict = PlantingVerdict(on: directory, in: folder, isConfirmed: isConfirmed)
        verdicts[directory] = (verdict, .now)
        return verdict
    }

    /// Clears the cached verdicts, because the sync tools' ignore rules may have just been written.
    func forgetIgnoreRules() { verdicts = [:] }

    /// Plants the markers for these files' locks, and removes all other planted ones.
    func plant(for files: [WatchedFile], in table: inout MarkerTable, user: LocalUser) {
        var wanted: [String: PlantedMarker] = [:]
        let markers = Dictionary(grouping: table.markers.values, by: \.document)
        for file in files {
            guard let lock = file.document.shownLock else { continue }
            let directory = PathText.split(file.path).directory
            let verdict = verdict(on: directory)
            if let problem = verdict.problem ?? travelling(to: file, markers[file.path] ?? [], user)
            {
                problems.append(problem)
                continue
            }
            for marker in PlantedMarker.all(for: lock, at: file.absolutePath)
            where verdict.safe.contains(marker.name.kind)
                && marker.name.fileName.utf8.count <= NAME_MAX
            {
                wanted[PathText.join(directory, marker.name.fileName)] = marker
            }
        }
        place(wanted, in: &table)
    }

    /// Creates and removes planted markers until they match `wanted`, whose keys are the markers'
    /// paths.
    func place(
        _ wanted: [String: PlantedMarker], in table: inout MarkerTable,
        at now: ContinuousClock.Instant = .now
    ) {
        plantings = plantings.filter { wanted[$0.key] != nil }
        vacated = vacated.filter { now < $0.value + DocumentLimits.flicker }
        for path in occupied where table.markers[path] == nil { vacated[path] = now }
        defer { occupied = Set(wanted.keys.filter { table.markers[$0] != nil }) }
        for (path, seen) in table.markers
        where seen.marker?.author == .planted && wanted[path]?.bytes != seen.bytes {
            // Briefly spare a new marker that has no document: it may be the temporary file into
            // which a sync tool downloads a colleague's marker.
            let hasDocument = seen.document.flatMap { FileMetadata(folder.absolute($0)) } != nil
            let age = Duration.wallClock - seen.metadata.changed
            if !hasDocument, (.zero..<DocumentLimits.flicker).contains(age) { continue }
            remove(path, from: &table)
            plantings[path] = nil
        }
        for path in wanted.keys where table.isLeftOver(path, by: .current) {
            remove(path, from: &table)
        }
        for (path, marker) in wanted where table.markers[path] == nil && vacated[path] == nil {
            create(marker, at: path)
            table.refresh(own: path)
        }
    }

    /// Writes a colleague's name into this machine's own LibreOffice marker.
    ///
    /// LibreOffice then refuses to save, even after the colleague has finished. If the file is
    /// unchanged when it becomes free, the editor gets it back and can save again.
    func replace(
        _ path: String, revision: String, for holder: Holder, since: Timestamp,
        in table: inout MarkerTable
    ) {
        guard let seen = table.markers[path], seen.isFromThisMachine(in: folder, user: .current),
            verdict(on: PathText.split(path).directory).safe.contains(.libreOffice)
        else { return }
        let bytes = PlantedMarker.replacement(
            of: seen.bytes, revision: revision, for: holder, since: since)
        overwrite(path, with: bytes, in: &table)
    }

    /// Restores the original content of a LibreOffice marker that the watcher has replaced.
    func restore(_ path: String, in table: inout MarkerTable) {
        guard case .replaced(let original, _) = table.markers[path]?.marker?.author else { return }
        overwrite(path, with: original, in: &table)
    }

    /// Overwrites a marker, unless a program has changed it since it was read.
    private func overwrite(_ path: String, with bytes: [UInt8], in table: inout MarkerTable) {
        let absolute = folder.absolute(path)
        defer { table.refresh(own: path) }
        guard Marker.bytes(at: absolute) == table.markers[path]?.bytes else { return }
        do {
            try absolute.overwrite(with: bytes)
        } catch {
            problems.append(error.description)
        }
    }

    /// Removes the replaced markers whose documents have been closed.
    ///
    /// - Parameter open: the marker paths of the open documents.
    func removeReplacements(except open: Set<String>, in table: inout MarkerTable) {
        for (path, seen) in table.markers where !open.contains(path) {
            guard case .replaced = seen.marker?.author else { continue }
            remove(path, from: &table)
        }
    }

    /// Returns a warning if the holder's own marker has arrived from her machine, which shows that
    /// the sync tool copies markers.
    private func travelling(to file: WatchedFile, _ markers: [SeenMarker], _ user: LocalUser)
        -> String?
    {
        let hasArrived = markers.contains { seen in
            guard let marker = seen.marker, marker.author == .editor,
                marker.host != nil, let since = file.document.shownLock?.since.since1970
            else { return false }
            return seen.metadata.changed > since - FolderLimits.newMarker
                && !seen.isFromThisMachine(in: folder, user: user)
        }
        return hasArrived ? travellingProblem : nil
    }

    private var travellingProblem: String {
        "other machines create or remove lock files in \(folder.root); make your sync tool ignore "
            + "them, or add the folder with --share if all editors open the same files"
    }

    private func create(_ marker: PlantedMarker, at path: String) {
        guard plantings[path, default: 0] < FolderLimits.plantings else {
            return problems.append(travellingProblem)
        }
        do {
            try marker.create(at: folder.absolute(path))
            plantings[path, default: 0] += 1
        } catch {
            // It is no error if one of this editor's programs created the marker first, or if the
            // directory has just moved.
            let absolute = folder.absolute(path)
            guard FileMetadata(absolute) == nil, !absolute.directory.isMissing
            else { return }
            problems.append(error.description)
        }
    }

    /// Removes a marker, unless a program has changed it since it was read.
    private func remove(_ path: String, from table: inout MarkerTable) {
        let absolute = folder.absolute(path)
        do {
            if Marker.bytes(at: absolute) == table.markers[path]?.bytes {
                try absolute.removeIfPresent()
            }
        } catch {
            problems.append(error.description)
        }
        table.refresh(own: path)
    }
}
