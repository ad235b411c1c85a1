internal import BylineClient
internal import DocumentIO
internal import Documents
internal import FoundationEssentials
internal import JSONRPC

/// An editor that sends its text, but shows states and locks itself, as VS Code's extension does.
struct StateClient {
    /// The URIs of its workspace's directories.
    private var workspace: Set<String> = []
    /// The folders that contain those directories.
    private(set) var folders: [Folder] = []
    var published: [FileLock]?

    init(workspace: [String]) { change(adding: workspace, removing: []) }

    mutating func change(adding added: [String], removing removed: [String]) {
        workspace = workspace.subtracting(removed).union(added)
        let paths = workspace.sorted().compactMap(LSPServer.path)
        folders =
            unlessHung { paths.compactMap { try? Folder.containing(Path.resolved($0)) } } ?? []
    }
}

/// An item of `byline/locks`.
struct FileLock: Encodable, Hashable {
    let uri: String
    let holder: Holder
    let since: Timestamp
    let note: String?
    let summary: String
}

extension LSPServer {
    func publishLocks() {
        guard let client = states else { return }
        let locks = isDaemonAway ? [] : fileLocks(in: client.folders)
        guard locks != client.published else { return }
        states?.published = locks
        connection.notify("byline/locks", ["locks": locks])
    }

    private func fileLocks(in workspace: [Folder]) -> [FileLock] {
        let newsroom = mirror.view
        let locks = newsroom.snapshot.heldArticles.sorted().compactMap(newsroom.lock)
        guard !locks.isEmpty else { return [] }
        let added = FolderSettings.storedFolders(of: home)
        let all = added + workspace + documents.values.map(\.runner.file.folder)
        let folders = Dictionary(all.map { ($0.root, $0) }) { first, _ in first }
        let words = newsroom.wording(about: "", in: language)
        return folders.sorted { $0.key < $1.key }.flatMap { _, folder in
            locks.compactMap { lock -> FileLock? in
                // The path is not resolved, because its server may be away.
                guard let relative = folder.remainder(of: lock.article),
                    !relative.split(separator: "/").contains("..")
                else { return nil }
                return FileLock(
                    uri: URL(filePath: folder.absolute(relative)).absoluteString,
                    holder: lock.holder, since: lock.since, note: lock.note,
                    summary: words.summary(of: lock))
            }
        }
    }

    // MARK: Locks that outlive the server

    /// Keeps the locks of unsaved buffers for a while, in sessions that the next server can name.
    /// The editor starts that server when it reloads its window, and restores the buffers.
    func leaveUnsavedLocks() async {
        let unsaved = documents.values.filter { $0.showsState && $0.isOpen && $0.isDirty }
        guard !unsaved.isEmpty else { return }
        for file in unsaved { file.leaveBase() }
        let held = unsaved.filter(\.document.claim.isHeld).map {
            ($0.document.article, $0.document.reporterContext)
        }
        // A task of its own, because a signal has cancelled this one.
        let work = Task { [client] in
            for (article, context) in held {
                let link = SessionLink(id: Self.lastingSession(of: article), client: client)
                await link.waitUntilOpen(for: LanguageServerLimits.daemonResponse)
                var request = LockRequest { 
                $0.session = link.id
                $0.context = context
 }
                request.lease = LanguageServerLimits.reloadSeconds
                _ = try? await client.perform(.claim, article, request)
                _ = try? await client.reportChanges(
                    article, LockRequest { 
                    $0.session = link.id
                    $0.changes = .unsaved
 })
                withExtendedLifetime(link) {}
            }
        }
        let deadline = Task {
            try await Task.sleep(for: LanguageServerLimits.daemonResponse)
            work.cancel()
        }
        await work.value
        deadline.cancel()
    }

    /// Ends the session that an earlier server has left, once this buffer holds the lock itself, or
    /// its unsaved text is gone.
    func resumeLock(of file: OpenFile) async {
        let isTextGone = file.wasLeftUnsaved && !file.isDirty
        guard file.mayResume, file.document.claim.isHeld || isTextGone else { return }
        file.mayResume = false
        _ = try? await client.endSession(Self.lastingSession(of: file.document.article))
    }

    private static func lastingSession(of article: String) -> String {
        let hash = Array("reload \(article)".utf8).revision
        return String(String(repeating: hash, count: 4).prefix(32))
    }
}

extension OpenFile {
    /// The next server belongs to another process, so it cannot find the base under its own name.
    private static let leftWriter = "lsp reloading"

    fileprivate func leaveBase() {
        runner.services.notes.store(runner.storedBase, of: document.article, in: Self.leftWriter)
    }

    func takeLeftBase() -> Base? {
        let base = runner.services.notes.base(of: document.article, in: Self.leftWriter)
        runner.services.notes.store(nil, of: document.article, in: Self.leftWriter)
        if base != nil { wasLeftUnsaved = true }
        return base
    }
}

extension Wording {
    /// A few words for a status bar.
    func summary(of lock: Lock?) -> String {
        guard let lock else { return t("Free") }
        return lock.holder.isSelf && lock.holder.agent == nil ? t("Yours") : subject(lock.holder)
    }
}
