internal import BylineClient
internal import Documents
internal import Newsroom
internal import NewsroomAPI
internal import Replication
internal import Simulator

/// Runs the model of one document in a simulated process, as `DocumentRunner` does in a real one.
final class SimulatedClient {
    private(set) var document: Document
    unowned let machine: Machine
    private(set) var isRunning = true
    /// Performs the effects that differ between shells.
    var shell: (Documents.Effect) -> Documents.Observation? = { _ in nil }
    var wake: () -> Void = {}
    var bufferText: () -> Int? = { nil }
    /// The program whose base it stores.
    var writer = 0

    let session: SessionID
    private var wantsSession = false
    private var isConnected = false
    private var events: [SessionEvent] = []
    private var queue: [Documents.Effect] = []
    /// Whether a request is on its way.
    private(set) var isBusy = false
    private var lastView = ArticleView()
    private var lastLive = Duration.zero

    /// - Parameter session: the number of a session that a later process continues.
    init(_ document: Document, on machine: Machine, session: UInt64? = nil) {
        self.document = document
        self.machine = machine
        self.session = SessionID(
            high: session ?? 0, low: session == nil ? UInt64(machine.office.nextNumber()) : 0)
        machine.clients.append(self)
    }

    var office: Office { machine.office }
    var name: String { document.article }
    var isCheckedOut: Bool {
        machine.storage == .git && machine.directory.text(of: name) == machine.head
    }

    /// The process ends, or drops the document.
    func end() {
        closeConnection()
        isRunning = false
        shell = { _ in nil }
        wake = {}
        bufferText = { nil }
        machine.clients.removeAll { $0 === self }
    }

    /// While the daemon is away, the last view stays.
    func view() -> ArticleView {
        guard machine.isDaemonRunning else {
            lastView.absence = office.now - lastLive
            return lastView
        }
        lastView = machine.view(of: name)
        lastLive = office.now
        return lastView
    }

    func status() -> FileScan? {
        guard machine.hasFolder else { return nil }
        var status = FileScan(machine.directory.files[name]?.metadata)
        if office.isOpenInWord, name == Directory.article {
            status.outside = .init(article: name, program: "Microsoft Office", user: nil)
        }
        return status
    }

    func observe(_ observation: Documents.Observation) {
        guard isRunning else { return }
        var observations =
            (isBusy ? [] : exchange(&events, with: []).map(Documents.Observation.session)) + [
                observation
            ]
        while !observations.isEmpty {
            observations += document.reduce(observations.removeFirst(), at: office.clock)
                .compactMap(perform)
        }
        flush()
    }

    private func perform(_ effect: Documents.Effect) -> Documents.Observation? {
        let source = (office.now, machine.index, name)
        office.effects?.mix(contentsOf: (source, effect))
        switch effect {
        case .read: return .read(read())
        case .keep(.buffer, .unsaved)
        where office.bug == .unsavedIsKept && document.buffer?.isDirty != true: break
        case .storeBase(let base, let program): machine.bases[program ?? writer] = base
        case .leaveBase(let base): machine.leftBase = base
        case .storeConflict(let texts):
            if name == Directory.article { office.store(texts, on: machine) }
        case .storeUndoneText(let revision): machine.conflict.markUndone([revision])
        case .keep(let kept, _):
            let text =
                if case .content(let content) = kept { Texts.text(of: content.revision) } else {
                    bufferText()
                }
            if let text { machine.versions.insert(text) }
        case .storeSave(let save): machine.storedSaves[name] = save.map { ($0, self) }
        case .leaveSave(let save): machine.storedSaves[name] = (save, nil)
        case .storeArrival(let revision): machine.arrivals[name] = revision
        case .askGit: return .askedGit(isCommitted: isCheckedOut && office.bug != .noFalseAlarm)
        case .openSession:
            wantsSession = true
            machine.later(office.latency()) { [self] in connect() }
        case .alert(let alert):
            if office.bug == .noTextIsLost, alert.event == .fileChanged { break }
            machine.show(alert, about: name)
        case .send, .broadcast, .reportActivity, .moveClaim, .leaseLock, .endLease:
            queue.append(effect)
        case .findName, .transfer, .blockSave, .unblockSave, .permit, .permitSave, .yield:
            return shell(effect)
        }
        return nil
    }

    private func read() -> FileContent? {
        office.checkRead(of: name, by: self)
        guard let file = machine.directory.files[name] else { return nil }
        // A file that has just been created is empty.
        var content = FileContent(digest: file.text.map(Texts.revision) ?? "e3b0c44298fc1c14")
        content.metadata = file.metadata
        content.isComparable = true
        content.text = file.text.map { TextID(UInt64($0) + 1) } ?? .empty
        return content
    }

    // MARK: The session

    private func connect() {
        guard isRunning, wantsSession, !isConnected else { return }
        guard machine.isDaemonRunning else {
            return machine.later(Reconnection.pause) { [self] in connect() }
        }
        isConnected = true
        machine.send(.openSession(session)) { [self] reply, _ in
            guard case .session(let articles) = reply else { return }
            deliver(.connected(hasArticle: !articles.isEmpty))
        }
    }

    private func deliver(_ event: SessionEvent) {
        guard wantsSession else { return }
        events.append(event)
        wake()
    }

    func loseConnection() {
        guard exchange(&isConnected, with: false) else { return }
        deliver(.disconnected)
        connect()
    }

    func closeConnection() {
        if isConnected { office.newsroom.disconnect(session, on: machine.index) }
        wantsSession = false
        isConnected = false
        events = []
    }

    func hear(_ event: BylineClient.Event) {
        guard isConnected, (event.sessions ?? [event.session ?? ""]).contains("\(session)"),
            let event = SessionEvent(event)
        else { return }
        machine.later(office.latency()) { [self] in deliver(event) }
    }

    // MARK: Requests

    private func flush() {
        guard !isBusy, !queue.isEmpty else { return }
        let effect = queue.removeFirst()
        isBusy = true
        machine.later(office.latency()) { [self] in
            guard isRunning else { return }
            send(effect) { [self] answer in
                // The events of the session wait behind the answer.
                if let answer { observe(answer) }
                isBusy = false
                flush()
                if !isBusy, !events.isEmpty { wake() }
            }
        }
    }
}
