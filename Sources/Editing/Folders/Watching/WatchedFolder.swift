internal import BylineClient
internal import DocumentIO
internal import DocumentNames
internal import Documents
internal import FileFacts
internal import FolderIdentity
internal import SystemAccess

/// One folder: its tree, its markers, and the files that are open or held.
final class WatchedFolder {
    let folder: Folder
    let entry: FolderSettings.Entry
    let context: WatchContext
    let planter: MarkerPlanter
    /// Nil while the folder is unavailable.
    private(set) var tree: FolderTree?
    var table: MarkerTable
    private(set) var conflicts = ConflictTable()
    /// The documents whose saves without a marker are followed.
    ///
    /// This state outlasts the tree, so that no open document is forgotten when a share stalls.
    lazy var followed = MarkerlessSaves(
        isPolled: entry.mode == .share, isCarriedByGit: isCarriedByGit)
    /// Why saves without a marker are not kept or not judged, as far as the folder's kind shows.
    private(set) var knownLimitation: FolderLimitation?
    /// By article.
    private(set) var files: [String: WatchedFile] = [:]
    /// The newest files as last reported. Deriving their ids is most of the work of an idle pass.
    var listed: (version: Int, files: [FolderReport.File])?

    /// The articles of conflicts that have no file here, and the tree's generation at the last
    /// search.
    var strayConflicts: [String: Int] = [:]

    /// The directory listings of the latest tree, which are kept while the folder is unavailable.
    private(set) var listings = Listings(on: Mount())
    private var isHung = false
    private var probeCount = 0
    private var rootIdentity: FileMetadata.Identity?
    /// The held articles that have no file here, and the tree's generation at the last search.
    private var unresolved: [String: (generation: Int, at: ContinuousClock.Instant)] = [:]
    /// When a new marker was last compared with the running processes.
    private var lastSearch: [String: ContinuousClock.Instant] = [:]
    /// The programs that report their documents themselves, by the paths of their markers.
    private var reporters: [String: LocalProcess] = [:]
    /// The markers of documents that the sync tool leaves out, which are not claimed.
    private var ignoredMarkers: Set<String> = []
    /// When the document of a marker without a program was last opened.
    private var lastOpening: [String: ContinuousClock.Instant] = [:]

    init(_ folder: Folder, _ entry: FolderSettings.Entry, context: WatchContext) {
        self.folder = folder
        self.entry = entry
        self.context = context
        planter = MarkerPlanter(folder: folder, isConfirmed: entry.markersExcluded == true)
        table = MarkerTable(folder: folder, clock: context.services.clock)
    }

    /// Whether documents and markers may be opened at any time.
    var isSafeToRead: Bool { listings.mount.isSafeToRead }
    /// The folder's effective mode.
    ///
    /// A folder whose files must not be read counts as a share, because a copy needs its files'
    /// hashes and its markers' signatures.
    var mode: FolderMode { isSafeToRead ? entry.mode : .share }
    var isAvailable: Bool { tree != nil }
    /// Whether the folder is a copy whose tools' writes can be told from this editor's.
    var recognizesArrivals: Bool { tools.areRecognized }
    private var isCarriedByGit: Bool { tools.map(\.kind) == [.git] }
    private lazy var tools = mode == .copy ? SyncTool.carrying(folder.root) : []
    var probes: [ProgramProbe] { files.values.flatMap(\.probes) }

    /// Returns a test for the documents that the board and guests may list.
    func makeListingFilter() -> (String) -> Bool {
        var rules = mode == .copy ? SyncRules(of: folder, isListing: true) : nil
        let end = ContinuousClock.now + FolderLimits.filteredListing
        return { path in
            FileName.original(ofConflict: PathText.split(path).name) == nil && .now < end
                && rules?.verdict(on: path) != .leftOut
        }
    }

    /// One pass.
    ///
    /// - Parameter outage: why the folder is unavailable now.
    func update(outage: RootProbe.Outage?, reports: [(message: ChangeMessage, by: Holder)]) async {
        isHung = outage?.isHung == true
        planter.problems = []
        // The directory may still be there without its name.
        if outage != nil, !isHung { planter.plant(for: [], in: &table, user: context.user) }
        readDisk(isAvailable: outage == nil)
        findHeldFiles()
        // The lock of a stale save may have ended already.
        for (message, _) in reports where message.replaced != nil {
            if let tree, let path = path(of: message.article, in: tree) { watch(path) }
        }
        for file in Array(files.values) {
            await file.update(
                reports: reports.filter { $0.message.article == file.document.article })
        }
        if let tree { followSaves(in: tree) }
        files = files.filter { !$0.value.document.isFinished }
        guard tree != nil else { return }
        // Right after its start, the watcher does not know yet which markers are still right.
        if context.newsroom.absence.map({ $0 > DocumentLimits.daemonRestart }) ?? true {
            planter.plant(
                for: mode == .copy ? Array(files.values) : [], in: &table, user: context.user)
        }
        planter.removeReplacements(except: Set(probes.map(\.markerPath)), in: &table)
    }

    /// Takes over a save that another process could not report.
    func recall(_ save: Save, of article: String) {
        guard let tree, let path = path(of: article, in: tree) else { return }
        watch(path).runner.observe(.recalled(save))
    }

    /// Removes the watcher's markers.
    ///
    /// - Parameter isFinal: no watcher will return. A document that is still open then gets its own
    ///   marker back; otherwise its save stays blocked.
    func removeOwnMarkers(isFinal: Bool) {
        guard !isHung else { return }
        readDisk(isAvailable: true)
        planter.plant(for: [], in: &table, user: context.user)
        let open = probes.filter(\.process.isRunning)
        planter.removeReplacements(except: Set(open.map(\.markerPath)), in: &table)
        if isFinal { for path in Array(table.markers.keys) { planter.restore(path, in: &table) } }
    }

    // MARK: The disk

    private func readDisk(isAvailable: Bool) {
        let identity = isAvailable ? FileMetadata(folder.root)?.identity : nil
        let isNewTree = exchange(&rootIdentity, with: identity) != identity
        let overflow = tree?.lastOverflow
        if isNewTree {
            tree = identity == nil ? nil : makeTree()
            listings = tree?.listings ?? listings
            table = MarkerTable(folder: folder, listings: listings, clock: context.services.clock)
            listed = nil
            for file in files.values where file.document.shownLock != nil {
                reportOpens(of: file.path)
            }
        }
        guard let tree else { return }
        let (markers, reported) = tree.update(at: context.now)
        if tree.isPolled { context.scanAgain(within: DocumentLimits.pollPause) }
        // Polling sees no write into an existing marker, and a server's directory times are cached.
        let doubtful = table.markers.filter { $0.value.marker == nil || tree.isOnNetwork }.keys
        table.refresh(markers.union(doubtful).union(probes.map(\.markerPath)))
        findPrograms(opened: Set(reported.filter(\.value.wasOpened).keys))
        if isNewTree, mode == .share { findProgramsWithLostMarkers(in: tree) }
        for (path, activity) in reported where activity.changes.lastWrite == .local {
            conflicts.recordLocalWrite(of: path)
        }
        conflicts.update(tree.conflictFiles, in: folder, listings: listings)
        for path in conflicts.documents { watch(path) }
        for (old, new) in tree.takeMoves() {
            moveVersionsAndConflict(from: old, to: new)
            for file in files.values { file.followMove(from: old, to: new) }
        }
        updateConflicts(in: tree)
        // Git may have discarded the last save.
        for (path, activity) in reported
        where isCarriedByGit && activity.changes.lastWrite == .local {
            let versions = context.versions.versions(of: folder.article(of: path))
            if versions.contains(where: { $0.reason == .saved }) { watch(path) }
        }
        // The first save of a claimed new file must not lose its event.
        for path in reported.keys where !unresolved.isEmpty {
            guard unresolved[folder.article(of: path)] != nil, tree.document(at: path) != nil else {
                continue
            }
            watch(path, isNew: true)
        }
        // The kernel reports a name as the program has spelled it.
        let activity = Dictionary(grouping: reported) { folder.key($0.key) }
        for file in files.values {
            if isNewTree || tree.lastOverflow != overflow { file.activity.hasGap = true }
            let directories = PathText.directories(above: folder.key(file.path))
            if directories.contains(where: { activity[$0] != nil }) {
                file.activity.wasChanged = true
            }
            for (_, new) in activity[folder.key(file.path)] ?? [] {
                file.activity.add(new.changes)
                file.wasOpened = file.wasOpened || new.wasOpened
            }
        }
    }

    private func makeTree() -> FolderTree {
        knownLimitation = FolderLimitation.ofSaves(in: entry)
        let tree = FolderTree(
            root: folder.root, pollsOnly: entry.poll == true, documentEvents: makeDocumentEvents(),
            wake: context.services.wake)
        recognizeGlances(in: tree)
        return tree
    }

    private func findPrograms(opened: Set<String>) {
        let known = ignoredMarkers.union(files.values.flatMap(\.runningMarkers))
        // LibreOffice and Kate name no process. A search through all is made only for a new marker.
        lastSearch = lastSearch.filter { table.markers[$0.key] != nil }
        ignoredMarkers = ignoredMarkers.filter { table.markers[$0] != nil }
        lastOpening = lastOpening.filter { $0.value + FolderLimits.newMarker > context.now }
        for (path, process) in reporters {
            if table.markers[path] != nil, context.services.notes.isRegistered(process) { continue }
            // Ada's extension has turned itself off, so her open document is searched again.
            reporters[path] = nil
            lastSearch[path] = nil
        }
        var rules = SyncRules(of: folder, isListing: false)
        for (path, seen) in table.markers where !known.contains(path) {
            if mayBeReused(seen, opened: opened) { lastOpening[path] = context.now }
            let isNew = seen.isNew(at: context.now) || lastOpening[path] != nil
            let last = lastSearch[path].flatMap { $0 >= seen.seen ? $0 : nil }
            if isNew { context.scanAgain(within: DocumentLimits.pollPause) }
            guard
                last.map({ isNew && $0.duration(to: context.now) > DocumentLimits.settle }) ?? true
            else { continue }
            lastSearch[path] = context.now
            probeCount = probeCount + 1
            guard let document = seen.document,
                let probe = ProgramProbe(
                    seen, at: path, id: probeCount, in: folder, user: context.user,
                    processes: context.processes)
            else { continue }
            guard !context.services.notes.isRegistered(probe.process) else {
                reporters[path] = probe.process
                continue
            }
            if mode == .copy, rules.verdict(on: document) == .leftOut {
                ignoredMarkers.insert(path)
                continue
            }
            probe.lookBack(in: self)
            watch(document).probes.append(probe)
        }
    }

    /// Finds the programs whose markers a colleague has deleted or replaced before the watcher ran.
    private func findProgramsWithLostMarkers(in tree: FolderTree) {
        let known = Set(probes.map(\.markerPath))
        for process in LocalProcess.all where !context.services.notes.isRegistered(process) {
            for path in process.openFiles.markers(in: folder) where !known.contains(path) {
                probeCount += 1
                guard
                    let probe = ProgramProbe(
                        process, withLostMarker: path, id: probeCount, in: folder,
                        readsMarker: isSafeToRead),
                    let document = tree.document(at: probe.originalPath)
                else { continue }
                probe.lookBack(in: self)
                watch(document).probes.append(probe)
            }
        }
    }

    /// Whether LibreOffice may have just opened the document of an old marker, which after a crash
    /// it reuses without writing it.
    private func mayBeReused(_ seen: SeenMarker, opened: Set<String>) -> Bool {
        guard let marker = seen.marker, marker.program == .libreOffice, marker.author == .editor,
            marker.host.map(context.user.isOn) != false, let document = seen.document
        else { return false }
        reportOpens(of: document)
        return opened.contains(document)
            || tree?.isWatched(directory: PathText.split(document).directory) == false
    }

    @discardableResult
    private func watch(_ path: String, isNew: Bool = false) -> WatchedFile {
        let article = folder.article(of: path)
        let file = files[article] ?? WatchedFile(article, at: path, in: self, isNew: isNew)
        files[article] = file
        return file
    }

    // MARK: Locks

    private func findHeldFiles() {
        guard let tree else { return }
        let held = context.newsroom.snapshot.heldArticles.filter {
            files[$0] == nil && folder.remainder(of: $0) != nil
        }
        let earlier = exchange(&unresolved, with: [:])
        for article in held {
            // A shortened id takes a search of the whole tree.
            let pause =
                Folder.mayBeShortened(article) ? FolderLimits.newMarker : DocumentLimits.retry
            if let last = earlier[article],
                last.generation == tree.generation || last.at.duration(to: context.now) < pause
            {
                unresolved[article] = last
            } else if let path = path(of: article, in: tree) {
                watch(path, isNew: earlier[article] != nil)
            } else {
                unresolved[article] = (tree.generation, context.now)
            }
        }
    }

    /// The existing document of an article. Its id comes from a colleague, and is not trusted.
    func path(of article: String, in tree: FolderTree) -> String? {
        guard let path = folder.remainder(of: article) else { return nil }
        if let found = tree.document(at: path), folder.article(of: found) == article {
            return found
        }
        guard Folder.mayBeShortened(article) else { return nil }
        return tree.findDocument { found, _ in folder.article(of: found) == article }
    }

    /// Where a file is now that has left its path.
    func newName(of file: WatchedFile, _ metadata: FileMetadata) -> NewName? {
        let moved = file.movedTo.flatMap { tree?.document(at: $0) }
        guard let path = newPath(of: metadata, from: file.path) ?? moved else { return nil }
        var name = NewName(
            path: path, article: folder.article(of: path),
            isRespelled: folder.key(path) == folder.key(file.path))
        var rules = SyncRules(of: folder, isListing: false)
        name.isPrivate =
            mode == .copy && rules.verdict(on: path) == .leftOut
            && rules.verdict(on: file.path) != .leftOut
        return name
    }

    private func newPath(of metadata: FileMetadata, from old: String) -> String? {
        // A save may have changed its letter case.
        if case let path = folder.spelling(of: old), path != old { return tree?.document(at: path) }
        return tree?.findDocument { path, inode in
            // On SMB, a listing may have other inode numbers, and the last save's time may change.
            guard inode == metadata.identity.inode || !isSafeToRead,
                let new = listings.metadata(of: folder.absolute(path))
            else { return false }
            return new.isRename(of: metadata)
                || !isSafeToRead && (new.identity, new.size) == (metadata.identity, metadata.size)
        }
    }

    /// Moves this editor's programs and versions to a file's new name.
    func perform(_ transfer: Transfer, from old: WatchedFile) {
        let new = watch(transfer.name.path, isNew: transfer.leftBehind != nil)
        let ids = transfer.programs.map(\.id)
        copyVersions(from: old.path, to: new.path)
        new.probes += old.probes.filter { ids.contains($0.id) }
        old.probes.removeAll { ids.contains($0.id) }
        new.runner.observe(.received(transfer))
        context.services.wake()
    }

    // MARK: Questions of its files

    /// Whether the kernel reports exactly this machine's changes of a file.
    func tellsLocalChanges(of path: String) -> Bool {
        guard let tree, mode == .share, tree.isOnNetwork, listings.mount.kind != .gvfs else {
            return false
        }
        // The file's own directory may have gone with it.
        let directory = PathText.directories(above: path).first(where: tree.has)
        return tree.isWatched(directory: directory ?? "")
    }

    func reportOpens(of path: String) { tree?.reportOpens(in: PathText.split(path).directory) }
}
