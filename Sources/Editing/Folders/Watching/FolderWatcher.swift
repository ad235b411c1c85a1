public import BylineClient
internal import DocumentIO
internal import Documents
internal import FileFacts
internal import FolderIdentity
internal import FoundationEssentials
public import SystemAccess

/// Claims the documents that this editor opens in her folders, and shows her colleagues' locks to
/// her programs.
///
/// The watcher is a client of the daemon. All work happens in passes, one at a time. A pass
/// compares the disk and the newsroom with their desired state, so a missed event only causes a
/// delay.
public final class FolderWatcher {
    /// A change of the watcher's contact with its daemon.
    public enum Contact: Sendable {
        /// The daemon answers, for the first time or again.
        case restored
        /// It has been away for a while, and a document is open.
        case missed
    }

    /// Called in a pass, so it must not block. It is never called on the always-on member.
    public var onContact: (Contact) -> Void = { _ in }

    private let home: HomeLocation
    private let context: WatchContext
    private let wakes: AsyncStream<Void>
    private let endWakes: @Sendable () -> Void
    private var settings: FolderSettings
    /// The folders that are nested inside those that the editor has added.
    ///
    /// A file belongs to the folder with the nearest `.byline`.
    private var innerEntries: [FolderSettings.Entry] = []
    private var settingsMetadata: FileMetadata?
    /// The watched folders by path, without those that have never been available.
    private(set) var folders: [String: WatchedFolder] = [:]
    /// The reason why each unavailable folder is unavailable, by path.
    private var outages: [String: RootProbe.Outage] = [:]
    private var probes: [String: RootProbe] = [:]

    private let stalls = StallMonitor()
    private var guestListing = GuestListing()
    private var absence = DaemonAbsence()
    private var conflictSync = ConflictSync()
    private var warnings: Set<String> = []
    private var sent: (request: FoldersRequest, connection: Int)?
    private var nextReport: ContinuousClock.Instant
    private var nextRecall: ContinuousClock.Instant
    private var lastPrune: ContinuousClock.Instant?
    private var sparedContents: Set<String> = []

    /// Creates a watcher for the folders in a home's settings.
    ///
    /// - Parameters:
    ///   - clock: the time by which changes settle and reports are due.
    ///   - log: receives one line for each event worth logging.
    public init(
        home: HomeLocation, clock: @escaping @Sendable () -> ContinuousClock.Instant = { .now },
        log: @escaping @Sendable (String) -> Void
    ) throws(FileError) {
        self.home = home
        OwnRead.announceNone()
        settingsMetadata = FileMetadata(home.folderSettings)
        settings = try FolderSettings.load(from: home)
        let (wakes, waker) = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
        self.wakes = wakes
        context = WatchContext(
            home: home, versions: VersionStore(in: home.directory, limits: settings.versions),
            clock: clock, wake: { waker.yield() }, log: log)
        endWakes = { waker.finish() }
        nextReport = clock()
        nextRecall = clock()
    }

    /// Watches until `stop` ends. The sessions of open documents stay behind, so a watcher that
    /// starts within ten seconds keeps their locks.
    public func run(until stop: AsyncStream<Void>) async {
        let mirror = NewsroomMirror()
        let client = context.client
        let wake = context.services.wake
        async let _: Void = mirror.follow(client, keeping: Self.needs, wake: wake)
        let stalls = stalls
        let endWakes = endWakes
        async let _: Void = stalls.run(reportingTo: client)
        async let _: Void = {
            for await _ in stop {}
            endWakes()
        }()
        let session = SessionLink(id: context.sessionID(for: "folders"), client: client) {
            if case .item = $0 { wake() }
        }
        var timer: Task<Void, any Error>?
        wake()
        for await _ in wakes {
            timer?.cancel()
            await pass(mirror, session)
            timer = Task { [pause = context.pause] in
                try await Task.sleep(for: pause)
                wake()
            }
            // Pause between passes, so that a flood of events is handled in batches.
            try? await Task.sleep(for: .milliseconds(10))
        }
        timer?.cancel()
        await finish(mirror, session)
    }

    /// Runs the last passes until saves and closes are reported, and then removes the watcher's
    /// markers, and its copies of texts that were only read.
    ///
    /// The passes are needed because the machine may be shutting down right after the editor has
    /// saved and quit.
    func finish(_ mirror: NewsroomMirror, _ session: SessionLink) async {
        let end = context.now + FolderLimits.lastPasses
        repeat {
            let isLast = context.now >= end
            await pass(mirror, session)
            guard !isLast, files.contains(where: \.document.isSettling) else { break }
        } while (try? await Task.sleep(for: DocumentLimits.busyPause)) != nil
        for folder in folders.values { folder.removeOwnMarkers(isFinal: false) }
        context.copies.forEach(context.versions.discard)
    }

    /// Whether a pass needs the event itself, and not only the state after it.
    @Sendable static func needs(_ event: Event) -> Bool {
        let actions = [
            ChangeMessage.actionType, Resolution.actionType, AncestryReport.actionType,
            ReplacedText.actionType,
        ]
        return actions.contains { $0 == event.action?.type } || event.saves != nil
            || event.name == .snapshot
            || event.name == .claimed && event.lock?.isClaimedByHand == true
    }

    private var entries: [FolderSettings.Entry] { settings.folders + innerEntries }
    var files: [WatchedFile] { folders.values.flatMap(\.files.values) }

    /// Removes the markers that a watcher has left in the folders.
    ///
    /// - Parameter path: the root of one folder that is being removed; nil for all.
    public func cleanUp(_ path: String? = nil) {
        for entry in settings.folders where entry.path == path ?? entry.path && entry.mode == .copy
        {
            // Removing markers does not need the folder's name, and its `.byline` may be gone.
            WatchedFolder(Folder(root: entry.root, name: "-"), entry, context: context)
                .removeOwnMarkers(isFinal: path != nil)
        }
    }

    func pass(_ mirror: NewsroomMirror, _ session: SessionLink) async {
        var (newsroom, events) = mirror.take()
        if newsroom.restoreShortTenures(from: events) { context.services.wake() }
        let messages = events.flatMap {
            $0.newChangeMessages(in: newsroom, recordingIn: context.services.conflicts)
        }
        for (message, sender) in messages {
            context.holderAlerts.add(message, by: sender, in: newsroom)
        }
        let reports = messages.filter { !$0.by.isSelf }
        for event in events { context.services.conflicts.apply(event) }
        context.beginPass(newsroom)
        events.compactMap(\.action).forEach(context.tellOfReplacedText)
        await reloadSettings()
        await findInnerFolders()
        for entry in entries {
            let isNew = folders[entry.path]?.isAvailable != true
            await locate(entry)
            guard let folder = folders[entry.path], let probe = probes[entry.path] else { continue }
            stalls.begin(entry.path, probe, request: sent?.request)
            await folder.update(outage: outages[entry.path], reports: reports)
            if isNew, folder.isAvailable, !innerEntries.contains(entry) {
                repairSyncRules(of: entry)
            }
            if stalls.end() { sent = nil }
            if isNew, let tree = folder.tree {
                context.log(
                    "watching \(folder.folder.name) at \(entry.path): a \(entry.mode.rawValue) "
                        + "with \(tree.fileCount) files\(tree.isPolled ? ", polled" : "")")
            }
        }
        recallSaves()
        reportAbsence(isAway: newsroom.absence != nil)
        guestListing.update(folders, in: home)
        await conflictSync.update(context, connection: session.connection)
        await context.holderAlerts.send(through: context.client)
        await report(in: session)
        prune()
    }

    private func reportAbsence(isAway: Bool) {
        guard !context.isUnattended else { return }
        let hasOpenDocument = files.contains { $0.document.programs.contains(where: \.isOpen) }
        absence.update(isAway: isAway, hasOpenDocument: hasOpenDocument, at: context.now)
            .map(onContact)
    }

    /// Takes over the saves that a stopped watcher or a language server could not report.
    private func recallSaves() {
        guard nextRecall <= context.now else { return }
        nextRecall = context.now + DocumentLimits.idlePause
        if !outages.values.contains(where: \.isHung) {
            context.services.notes.removeAbandonedFiles()
        }
        for (article, save) in context.services.notes.abandonedSaves {
            for folder in folders.values { folder.recall(save, of: article) }
        }
    }

    private func reloadSettings() async {
        let metadata = FileMetadata(home.folderSettings)
        guard exchange(&settingsMetadata, with: metadata) != metadata else { return }
        do {
            settings = try FolderSettings.load(from: home)
        } catch {
            return context.log("warning: \(error)")
        }
        context.versions = VersionStore(in: home.directory, limits: settings.versions)
        outages = [:]
        nextReport = context.now
        for (path, folder) in folders {
            let entry = entries.first { $0.path == path }
            // If a folder's options have changed, it is read again and continues its sessions.
            if entry == nil { await stopWatching(folder) }
            if entry != folder.entry { folders[path] = nil }
            folder.planter.forgetIgnoreRules()
        }
    }

    private func findInnerFolders() async {
        var found: [FolderSettings.Entry] = []
        for outer in entries {
            // While a folder is unavailable, its inner folders cannot be listed, so keep the known
            // ones.
            let roots =
                folders[outer.path]?.tree?.innerFolders
                ?? innerEntries.map(\.path).filter { $0.hasPrefix(outer.path + "/") }
            for root in roots where !(settings.folders + found).contains(where: { $0.path == root })
            {
                let entry = innerEntries.first { $0.path == root } ?? outer.inherited(by: root)
                // A name identifies one folder, so do not watch a backup that has another folder's
                // name.
                if entry.name != nil, !(settings.folders + found).map(\.name).contains(entry.name) {
                    found.append(entry)
                }
            }
        }
        let kept = Array(found.prefix(max(FolderLimits.folders - settings.folders.count, 0)))
        for old in exchange(&innerEntries, with: kept)
        where !entries.contains(where: { $0.path == old.path }) {
            if let folder = folders.removeValue(forKey: old.path) { await stopWatching(folder) }
        }
    }

    /// Finds out whether a folder is available, and under which name.
    private func locate(_ entry: FolderSettings.Entry) async {
        // After an outage other than a hang, create a new probe, because a share may have been
        // mounted since the last pass.
        let known = outages[entry.path].map(\.isHung) ?? true ? probes[entry.path] : nil
        let probe =
            known
            ?? RootProbe(
                root: entry.root, isOnNetwork: Mount(of: entry.root).isOnNetwork,
                isCopy: entry.mode == .copy)
        probes[entry.path] = probe
        switch await probe.read() {
        case .failure(let outage): outages[entry.path] = outage
        case .success(let folder):
            outages[entry.path] = nil
            guard folders[entry.path]?.folder != folder else { return }
            if let renamed = folders[entry.path] { await stopWatching(renamed) }
            folders[entry.path] = WatchedFolder(
                folder, store(name: folder.name, in: entry), context: context)
        }
    }

    /// Stores a folder's name in the settings, because commands need it while the folder's server
    /// is unreachable.
    private func store(name: String, in entry: FolderSettings.Entry) -> FolderSettings.Entry {
        guard entry.name != name, var current = try? FolderSettings.load(from: home),
            current.folders.contains(entry)
        else { return entry }
        var named = entry
        named.name = name
        current.set(named)
        return (try? current.save(in: home)) == nil ? entry : named
    }

    private func repairSyncRules(of entry: FolderSettings.Entry) {
        // On SMB, git would open files that a colleague's git may be replacing.
        let isSafe = Mount(of: entry.root).isSafeToRead
        for tool in SyncTool.carrying(entry.root) where isSafe || tool.kind != .git {
            do {
                if let change = try tool.repair() { context.log(change) }
            } catch {
                context.log("warning: \(error)")
            }
        }
    }

    private func stopWatching(_ folder: WatchedFolder) async {
        for file in folder.files.values {
            file.runner.observe(.unwatched)
            await file.runner.flush()
        }
        folder.removeOwnMarkers(isFinal: true)
        context.log("no longer watching \(folder.folder.name) at \(folder.folder.root)")
    }

    /// Logs new warnings, and sends the folders' report to the daemon if it has changed.
    private func report(in session: SessionLink) async {
        let connection = session.connection
        guard nextReport <= context.now || connection ?? sent?.connection != sent?.connection else {
            return context.scanAgain(within: DocumentLimits.flicker)
        }
        nextReport = context.now + DocumentLimits.pollPause
        var request = FoldersRequest(session: session.id, folders: entries.map(report))
        let current = Set(request.folders.flatMap(\.warnings))
        for warning in current.subtracting(warnings).sorted() { context.log("warning: \(warning)") }
        warnings = current
        guard let connection, sent?.request != request || sent?.connection != connection else {
            return
        }
        let whole = request
        for _ in 0..<8 where (try? APICoding.encode(request).count) ?? 0 > Limits.requestBytes {
            for index in request.folders.indices { request.folders[index].halve() }
        }
        if (try? await context.client.report(request)) != nil { sent = (whole, connection) }
    }

    private func report(of entry: FolderSettings.Entry) -> FolderReport {
        let folder = folders[entry.path]
        var report =
            folder?.report
            ?? FolderReport(name: entry.name ?? "", path: entry.path, mode: entry.mode)
        report.openOutside = folder?.openOutside ?? []
        report.warnings = outages[entry.path].map { [$0.description] } ?? folder?.warnings ?? []
        if !innerEntries.contains(entry), let problem = entry.modeProblem(in: home) {
            report.warnings.insert(problem, at: 0)
        }
        for root in folder?.tree?.innerFolders.prefix(FolderLimits.warnings) ?? []
        where !entries.contains(where: { $0.path == root }) {
            report.state = .partial
            report.warnings.append(
                "\(root) has its own .byline, but cannot be watched as a folder; to see why, add "
                    + "it with `byline folder add`, or delete that file")
        }
        if folder?.isAvailable != true { report.state = .unavailable }
        if outages[entry.path]?.isUnnamed == true { report.unnamed = true }
        return report
    }

    private func prune() {
        let contents = Set(files.flatMap(\.document.contentsInUse))
        let inUse = contents.union(folders.values.flatMap(\.followed.copies))
        context.copies.formUnion(context.versions.takeDeletions())
        context.copies.subtracting(inUse).forEach(context.versions.discard)
        context.copies.formIntersection(inUse)
        let pause = Duration.seconds(context.hasCopied || contents != sparedContents ? 5 : 3_600)
        let isDue = lastPrune.map { $0.duration(to: .now) > pause } ?? true
        guard exchange(&context.hasCopiedMuch, with: false) || isDue else { return }
        lastPrune = .now
        context.hasCopied = false
        sparedContents = contents
        context.versions.prune(sparing: inUse)
        context.services.notes.prune()
    }
}

extension FolderReport {
    /// Shortens the report's lists, so that the report fits into a request.
    fileprivate mutating func halve() {
        if files.isEmpty { warnings.removeLast(warnings.count / 2) }
        files = Array(files.prefix(files.count / 2))
        if openOutside.count > files.count { openOutside.removeLast(openOutside.count / 2) }
    }
}
