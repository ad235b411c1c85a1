package import BylineClient

/// One file in a folder, as one process on this machine knows it. See Architecture.md, Documents.
///
/// ``reduce(_:at:)`` is the only way to change a document. The caller does all I/O: it performs the
/// returned effects in order and passes back their results. The document reconciles actual and
/// desired state after every observation, so a missed observation only causes a delay.
///
/// After each observation, all steps run in order, and each does only unfinished work. A step that
/// needs an answer returns `.waiting`, which ends the round.
///
/// An observation is known if a program has reported it and the file confirms it, and otherwise
/// inferred. A message names a person as the author of a change only if that person's machine knows
/// it.
package struct Document: Sendable {
    /// How the process learns what the editor's program does.
    package enum Role: Sendable {
        /// The process infers the program's actions from marker files and timing.
        case watcher
        /// The program reports its text.
        case buffer
        /// An agent or a command reports its writes. The calling code manages the lock.
        case writer
    }

    /// When Byline may open the file to read it. On SMB, a read can break another program's save.
    package enum Access: Sendable {
        case always
        /// Only while this machine holds the lock, and its program is known not to be saving.
        case whenIdle
        case never
    }

    /// Settings that stay fixed while the file is open.
    package struct Setup: Sendable {
        package var role: Role
        package var access: Access
        /// Whether each editor has her own copy of the file, not a share. Only the watcher knows.
        package var isCopy = true
        /// Whether every write by a sync tool is recognized as a download or a checkout.
        package var recognizesArrivals = false
        /// How long a document counts as open after Emacs or Kate has saved it. These programs give
        /// no sign of closing a document.
        package var quietTime = Duration.seconds(120)

        package init(_ role: Role, access: Access) {
            self.role = role
            self.access = access
        }
    }

    /// The kind of read or search whose result the document is waiting for.
    enum Question: Hashable, Sendable {
        case content, change, lastSave, newName, git
    }

    package let article: String
    package var setup: Setup
    package internal(set) var newsroom = ArticleView()
    package internal(set) var claim = SessionClaim()
    package internal(set) var buffer: Buffer?
    /// How soon the next scan is needed.
    package internal(set) var pause = DocumentLimits.idlePause
    var now = ClockReading(monotonic: .zero, wall: .zero)
    var file = KnownFile()
    var history = SaveHistory()
    var watch: Watch
    var writer = Writer()
    var question: Question?
    /// The request to the daemon whose answer the document is waiting for.
    var request: Request?
    private var effects: [Effect] = []

    /// - Parameter isNew: whether the file was created while somebody held the article. Its first
    ///   content then counts as a change.
    package init(_ article: String, _ setup: Setup, isNew: Bool = false) {
        self.article = article
        self.setup = setup
        watch = Watch(isNew: isNew)
    }

    package mutating func reduce(_ observation: Observation, at time: ClockReading) -> [Effect] {
        now = time
        apply(observation)
        if question == nil {
            switch setup.role {
            case .watcher: if request == nil { advanceWatcher() }
            case .buffer: advanceBuffer()
            case .writer: if request == nil { advanceWriter() }
            }
        }
        return exchange(&effects, with: [])
    }

    private mutating func apply(_ observation: Observation) {
        switch observation {
        case .scan(let scan):
            // The lock may already name a new save whose event has not arrived. Fetch the history
            // again in that case.
            if scan.newsroom.lock?.lastRevision != lock?.lastRevision { history.isCurrent = false }
            newsroom = scan.newsroom
            pause = DocumentLimits.idlePause
            if scan.hasNews { history.isCurrent = false }
            see(scan.file)
            updateClaimFromLock()
            if setup.role == .watcher {
                watch.update(with: scan, quietTime: setup.quietTime, at: now)
            }
        case .buffer(let event, let text, let signs):
            see(signs)
            queueBufferEvent(event, text)
        case .writer(let event, let signs):
            see(signs)
            queueWriterEvent(event)
        case .session(let event): handleSessionEvent(event)
        case .chose(let choice): handleChoice(choice)
        case .readerFound: watch.notices.schedule(.holder)
        case .reported(let notice, let by): handleChangeNotice(notice, by: by)
        case .received(let transfer): receive(transfer)
        case .recalled(let save): recall(save)
        case .unwatched: watch.abandon()
        case .read(let content): handleRead(content)
        case .foundName(let name):
            question = nil
            watch.writes.updateChange(newName: name)
        case .askedGit(let isCommitted):
            question = nil
            watch.writes.updateChange(isCheckout: isCommitted)
        case .lookedUp(let records):
            request = nil
            updateHistory(records)
        case .checked(let outcome):
            request = nil
            writer.check = outcome
        case .answered(let answer): if let sent = request.take() { handleAnswer(answer, to: sent) }
        }
    }

    private mutating func handleRead(_ content: FileContent?) {
        switch question.take() {
        case .change?: attachToPendingChange(content)
        case .lastSave?: keepAndQueueLastSave(content)
        default:
            file.content = content
            compareWithHistory()
        }
    }

    // MARK: Helpers for the extensions in other files

    var lock: Lock? { newsroom.lock }
    var isMine: Bool { lock?.holder.isSelf == true }
    var isHeldByAgent: Bool { isMine && lock?.holder.agent != nil }
    var isDaemonAway: Bool {
        guard let absence = newsroom.absence else { return false }
        return absence > DocumentLimits.briefAbsence
    }
    var isSafeToRead: Bool { setup.access == .always }

    func age(of moment: Duration) -> Duration { now.monotonic - moment }

    mutating func emit(_ effect: Effect) { effects.append(effect) }

    mutating func alert(_ alert: Alert) { emit(.alert(alert)) }

    mutating func scanAgain(within limit: Duration) { pause = min(pause, limit) }

    /// Emits an effect, and suspends further steps until the caller has passed back its result.
    mutating func ask(_ question: Question, _ effect: Effect) -> Progress {
        self.question = question
        emit(effect)
        return .waiting
    }

    mutating func send(_ request: Request) -> Progress {
        self.request = request
        emit(.send(request))
        return .waiting
    }

    /// Stores the content as a version, and returns whether a copy of it could be made.
    @discardableResult
    mutating func keep(_ content: FileContent?, because reason: VersionReason) -> Bool {
        guard let content else { return false }
        emit(.keep(.content(content), reason))
        return content.problem == nil
    }
}

/// Whether a processing step has finished, or is waiting for the result of an effect.
enum Progress {
    case done
    /// The step has emitted an effect, and runs again when the result arrives.
    case waiting
}

/// The time of an observation.
package struct ClockReading: Hashable, Sendable {
    /// Monotonic time from an arbitrary start, used for timeouts and ages.
    package let monotonic: Duration
    /// The time since 1970, as in files and locks.
    package let wall: Duration

    package init(monotonic: Duration, wall: Duration) {
        self.monotonic = monotonic
        self.wall = wall
    }
}

extension Timestamp {
    package init(since1970 time: Duration) {
        self.init(milliseconds: Int64(exactly: (time / .milliseconds(1)).rounded(.down)) ?? 0)
    }

    package var since1970: Duration { .milliseconds(milliseconds) }
}
