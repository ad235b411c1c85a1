internal import BylineClient
internal import DocumentNames
internal import Documents
internal import Newsroom
internal import NewsroomAPI
internal import Replication
internal import Simulator

/// An editor's machine, with her daemon's clients and what they store.
final class Machine {
    let index: Int
    unowned let office: Office
    let directory: Directory
    let member: String
    var isAsleep = false
    var isAtHome = false
    var isOn = true
    /// Whether the editor has requested the article outside a program, or was given it.
    var hasTaken = false
    /// The start of the last tenure in which Byline could see that the editor had the article open.
    var openedTenure: Timestamp?
    /// Since when Byline can see that, under the tenure that began at `tenure`.
    var opening: (tenure: Timestamp, since: Duration)?
    var program: SimulatedProgram?
    var watcher: SimulatedWatcher?
    var agent: SimulatedAgent?
    /// The documents of all its processes.
    var clients: [SimulatedClient] = []

    var versions: Set<Int> = []
    /// By program.
    var bases: [Int: Base] = [:]
    /// The base of the unsaved text that a reloading editor has left.
    var leftBase: Base?
    /// The texts that she has saved without a marker, and kept.
    var markerlessSaves: Set<Int> = []
    /// The colleagues' messages that the daemon has received while no watcher ran.
    var missedMessages: [(message: ChangeMessage, stamp: UInt64, by: Holder)] = []
    /// The messages about replaced texts that wait for the daemon, and those that wait for the
    /// watcher.
    var unsentReplacements: [ReplacedText] = []
    var heardReplacements: [(text: ReplacedText, by: Holder)] = []
    private var seenReplacements: Set<Int> = []
    /// When a process here last read the article, and when its texts came from a sync tool.
    private(set) var lastRead: Duration?
    private(set) var downloads: [Duration] = []
    /// Whether the article was read after the last download, even within the same millisecond.
    private(set) var isLastDownloadRead = false
    /// The texts that were read here at a time when the reader could be taken for a window.
    private(set) var textsRead: Set<Int> = []
    var conflict = OpenConflict(of: Directory.article)
    var arrivals: [String: String] = [:]
    var storedSaves: [String: (save: Documents.Save, owner: SimulatedClient?)] = [:]
    /// What Syncthing has last scanned, by name.
    var syncIndex: [String: SyncedFile] = [:]
    /// The text that git has checked out.
    var head = Texts.template
    var isOnOtherBranch = false

    var alerts: [(alert: Alert, at: Duration)] = []
    /// When the daemon last told her of a lost lock.
    var lastLoss: Duration?
    /// The forks of which the daemon has told her.
    var forks: [(own: Int, other: Int)] = []
    private(set) var seenClaims: Set<String> = []
    /// The last answer for each article. Wording a lock is the largest cost of a run.
    private var shownLocks: [String: (changes: Int, lock: Lock?)] = [:]
    var lastDisturbance: Duration?
    /// What she has done so far.
    var acts: Set<Scenario.Act> = []
    private(set) var fileEvents: [String] = []

    init(_ index: Int, in office: Office, directory: Directory) {
        self.index = index
        self.office = office
        self.directory = directory
        member = office.newsroom.state(of: index).map { "\($0.member)" } ?? ""
        for operation in [FileOperation.create(Directory.article), .write(Directory.article)] {
            directory.apply(
                operation, text: Texts.template, of: office.texts,
                at: office.clock.wall - .seconds(3_600))
        }
        watcher = SimulatedWatcher(on: self)
    }

    func end() {
        for client in clients { client.end() }
        program = nil
        watcher = nil
        agent = nil
        storedSaves = [:]
    }

    var storage: Scenario.Storage { office.scenario.storage }
    var hasMarkerlessProgram: Bool { office.scenario.programs[index] == .unmarked }
    var lastDownload: Duration? { downloads.last }
    var isAwake: Bool { isOn && !isAsleep }
    var isReachable: Bool { isAwake && !isAtHome && isDaemonRunning }
    /// At home, the file server cannot be reached.
    var hasFolder: Bool { storage.isCopy || !isAtHome }
    var state: NewsroomState? { office.newsroom.state(of: index) }
    var isDaemonRunning: Bool { office.newsroom.isRunning(index) }
    var access: Document.Access { storage == .smb && office.bug != .harmless ? .whenIdle : .always }

    /// Runs work after a delay, and not while the machine sleeps.
    func later(_ delay: Duration, _ work: @escaping () -> Void) {
        office.newsroom.later(delay) { [unowned self] in
            if isAsleep { later(.milliseconds(200), work) } else { work() }
        }
    }

    func apply(_ operation: FileOperation, text: Int? = nil) {
        directory.apply(operation, text: text, of: office.texts, at: office.clock.wall)
        office.log(index, "\(operation) \(text.map(String.init) ?? "")")
        if fileEvents.last != "\(operation)" { fileEvents.append("\(operation)") }
        if case .rename(let old, Directory.article) = operation, FileName.isDownload(old) {
            downloads.append(office.now)
            isLastDownloadRead = false
            attractReaders()
        }
        watcher?.recordActivity(operation)
    }

    /// A process other than the watcher reads the article.
    ///
    /// - Parameter isBeforeDownload: whether that is the sync tool, which then replaces the text.
    func recordRead(isBeforeDownload: Bool = false) {
        let isAfterDownload = lastDownload.map { office.now - $0 < .seconds(2) } ?? false
        if !isBeforeDownload, !isAfterDownload, let text = directory.text(of: Directory.article) {
            textsRead.insert(text)
        }
        isLastDownloadRead = true
        let isFirst = exchange(&lastRead, with: office.now) == nil
        if isFirst || office.bug != .freeSaveIsQuiet { watcher?.follower?.recordRead() }
    }

    /// Has the programs read the article that react to a new text on a local disk.
    func attractReaders() {
        if office.scenario.indexed.contains(index) {
            let delay = Duration.milliseconds(Int.random(in: 1...1_000, using: &office.random))
            later(delay) { [unowned self] in recordRead() }
        }
        guard office.scenario.selfReloading.contains(index), hasMarkerlessProgram else { return }
        later(.milliseconds(10)) { [unowned self] in
            if let program, !program.isDirty, directory.busy == 0 { program.reload() }
        }
    }

    // MARK: The daemon

    func lock(of name: String) -> Lock? {
        guard isDaemonRunning else { return nil }
        let changes = office.newsroom.changes[index]
        if let shown = shownLocks[name], shown.changes == changes { return shown.lock }
        guard let state, let article = try? ArticleID(name) else { return nil }
        let lock = ProgramView(state).lock(of: article)
        shownLocks[name] = (changes, lock)
        return lock
    }

    func view(of name: String) -> ArticleView {
        var view = ArticleView()
        guard let state, let article = try? ArticleID(name) else { return view }
        view.lock = lock(of: name)
        view.absence = nil
        if let lock = view.lock { seenClaims.insert(lock.claim) }
        view.isConnected = state.peers.connectivity == .connected
        view.isOffline = ![nil, .listening, .sleeping, .syncing].contains(
            state.peers.connectivity.cutOffReason)
        guard let holder = state.locking.claims.lock(of: article)?.claim.member else { return view }
        view.isHolderHere = state.locking.presence(of: holder, editing: [])?.status == .here
        view.isHolderWatching = office.machines.contains {
            $0.member == "\(holder)" && $0.watcher != nil
        }

        return view
    }

    /// Sends a command, and passes on its answer after a moment. That is nil if the daemon is away.
    func send(_ command: Command, then reply: @escaping (Reply?, LockAnswer?) -> Void = { _, _ in })
    {
        var isAnswered = false
        let answer = { [unowned self] (result: Reply?, answer: LockAnswer?) in
            guard !exchange(&isAnswered, with: true) else { return }
            later(office.latency()) { reply(result, answer) }
        }
        guard isDaemonRunning else { return answer(nil, nil) }
        pendingAnswers.append { answer(nil, nil) }
        office.newsroom.send(command, to: index) {
            answer($0, ProgramView($1).answer(to: command, $0))
        }
    }

    private var pendingAnswers: [() -> Void] = []

    func endDaemon(isOrderly: Bool) {
        if isOrderly { office.newsroom.stop(index) } else { office.newsroom.crash(index) }
        office.newsroom.later(.milliseconds(isOrderly ? 51 : 0)) { [unowned self] in
            for fail in exchange(&pendingAnswers, with: []) { fail() }
            for client in clients { client.loseConnection() }
        }
    }

    func hear(_ announcement: Announcement, _ view: ProgramView) {
        switch announcement {
        case .lost, .yield, .moved:
            guard let event = view.event(announcement) else { return }
            if event.name == .lost {
                lastLoss = office.now
                office.expectUnsavedText(on: self)
            }
            for client in clients { client.hear(event) }
        case .revisionForked(let fork):
            let texts = [fork.own, fork.other].map { Texts.text(of: "\($0.name)") }
            guard let own = texts[0], let other = texts[1] else { break }
            forks.append((own, other))
            office.checkFork(own, other)
            if "\(fork.article)" == Directory.article,
                let saves = view.event(announcement)?.saves
            {
                office.store(saves.map(ConflictText.init), on: self)
            }
        case .action(let action) where "\(action.id.member)" != member:
            let index = Int(String(decoding: action.payload, as: UTF8.self)) ?? 0
            let sender = view.holder(action.id.member)
            if "\(action.type)" == AncestryReport.actionType {
                conflict.apply(office.record.reports[index], by: TextAuthor(sender))
            } else if "\(action.type)" == ReplacedText.actionType {
                let isNew = seenReplacements.insert(index).inserted
                if isNew { heardReplacements.append((office.record.replacements[index], sender)) }
            } else if let watcher {
                watcher.receive(office.record.messages[index], action.id.lamport.value, by: sender)
            } else {
                missedMessages.append(
                    (office.record.messages[index], action.id.lamport.value, sender))
            }
        default: break
        }
        watcher?.wake()
        program?.server?.wake(hasNews: true)
    }

    func show(_ alert: Alert, about name: String) {
        office.log(index, alert.text(about: name, now: Timestamp(since1970: office.clock.wall)))
        alerts.append((alert, office.now))
        office.check(alert, about: name, on: self)
    }
}
