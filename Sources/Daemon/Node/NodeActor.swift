public import BylineClient
public import Logging
public import NIOCore
public import Newsroom
public import Redux
internal import Replication
public import Storage
public import Transport
public import Wire

/// The sole owner of the store. It dispatches incoming events and performs effects in order.
///
/// It runs on the transport's event loop, so a datagram is reduced and answered without switching
/// threads.
///
/// The next action starts only after all effects of the previous one have been issued. An effect
/// never dispatches directly: its result is queued as a new action.
///
/// A long computation on the loop would delay the beacons, and make the daemon look dead to its
/// colleagues. So lists and snapshots are built on other threads, from a copy of the state. A large
/// frame is verified on another thread, and merged in parts.
public actor NodeActor {
    /// Receives a command's result and the state at that moment.
    public typealias ReplyHandler = (Result<Reply, Obstacle>, NewsroomState) -> Void

    public nonisolated let eventLoop: any EventLoop
    /// The node's time and timers.
    public nonisolated let clock: any NodeClock
    /// The executor of ``eventLoop``.
    public nonisolated var unownedExecutor: UnownedSerialExecutor {
        eventLoop.executor.asUnownedSerialExecutor()
    }

    /// Yields when the number of members that are present has changed. Only one task may read it.
    public nonisolated let presenceChanges: AsyncStream<Void>
    private let presenceChanged: AsyncStream<Void>.Continuation
    private var peersHere = 0
    /// Yields when the list of members (the roster) has changed. Only one task may read it.
    public nonisolated let rosterChanges: AsyncStream<Void>
    private let rosterChanged: AsyncStream<Void>.Continuation

    let store: Store<NewsroomReducer>
    private let records: any RecordStore
    private let journal: Journal?
    let logger: Logger
    private var protocolLog: ProtocolLog?
    private let keyMaker: KeyMaker
    var packets: PacketCodec
    let surveyor: (any NodeSurveyor)?
    private(set) var transport: (any NodeTransport)?
    /// The digest of the roster last passed to the transport.
    private var rosterDigest: Bytes32?
    private var listener: (@Sendable (Announcement, NewsroomState) -> Void)?
    private var writes = WriteQueue()
    /// When the write that is in progress began.
    private var writeBegan: Moment?
    private var waiting: [RequestID: ReplyHandler] = [:]
    private var requests: UInt64 = 0
    /// Transport events received before the node starts; nil after the start.
    var early: [TransportEvent]? = []
    /// When to tick; nil while the node is not running.
    private var ticks: TickSchedule?
    private var cancelTick: () -> Void = {}
    /// Whether the node has stopped. Writes may still complete, but nothing is dispatched.
    private var isClosed = false
    /// Datagrams and frames that were dropped before they reached the store, by reason.
    public internal(set) var drops: [WireError: UInt64] = [:]
    /// How many times the event loop has run no action for over a second while the machine was
    /// awake.
    public private(set) var stalls: UInt64 = 0
    private var lastDispatch: Moment?
    /// The interfaces that are unused because they exceed the transport's limit.
    var interfacesLeftOut: [String] = []
    /// The configured interfaces that are not up.
    public internal(set) var interfacesMissing: [String] = []

    /// Creates a node, which is idle until ``start(_:over:announcing:)``.
    ///
    /// A node without a `journal` keeps no history, and one without a `surveyor` sends no probes. A
    /// `recorder` receives every action, and the result of every use of the member's private key,
    /// so that the run can be replayed without that key.
    public init(
        boot: Boot, signer: Signer, keyMaker: KeyMaker, records: any RecordStore,
        journal: Journal?, eventLoop: any EventLoop, clock: any NodeClock = SystemTime(),
        logger: Logger,
        recorder: Recorder<TimedAction, KeyUse>?, surveyor: (any NodeSurveyor)?
    ) {
        self.eventLoop = eventLoop
        self.clock = clock
        (presenceChanges, presenceChanged) = AsyncStream.makeStream(
            bufferingPolicy: .bufferingNewest(1))
        (rosterChanges, rosterChanged) = AsyncStream.makeStream(
            bufferingPolicy: .bufferingNewest(1))
        self.records = records
        self.journal = journal
        self.logger = logger
        protocolLog = ProtocolLog(to: logger)
        packets = PacketCodec(newsroom: boot.newsroom, member: boot.member)
        self.keyMaker = keyMaker
        self.surveyor = surveyor
        store = Store(
            NewsroomState(member: boot.member, newsroom: boot.newsroom, at: clock.now),
            reducer: NewsroomReducer(
                signing: recorder.map { Signer(recording: signer, $0.note) } ?? signer),
            middleware: recorder.map { [$0.middleware()] } ?? [])
    }

    /// Returns the result of calling `body` with the current state. A copy of the state that
    /// outlives this call forces the next action to copy everything it changes.
    public func read<Value: Sendable, Failure: Error>(
        _ body: @Sendable (NewsroomState) throws(Failure) -> Value
    ) throws(Failure) -> Value {
        try body(store.state)
    }

    /// Checks a save of `article` and calls `body`. It updates the state's clock first, because a
    /// request may arrive between a wake from sleep and the next tick.
    public func check<Value: Sendable>(
        _ article: ArticleID, revision: Text?, _ body: @Sendable (NewsroomState) -> Value
    ) -> Value {
        dispatch(.checked(article, revision: revision))
        return body(store.state)
    }

    /// The current warnings about the network interfaces.
    public var interfaceWarnings: [DaemonWarning] {
        [
            InterfaceWarnings.leftOut(interfacesLeftOut).map {
                DaemonWarning(.interfacesUnused, $0)
            },
            InterfaceWarnings.missing(interfacesMissing).map {
                DaemonWarning(.interfaceMissing, $0)
            },
        ]
        .compactMap(\.self)
    }

    /// A warning if the current disk write is taking too long; otherwise nil.
    public var diskWarning: DaemonWarning? {
        guard let writeBegan, clock.awake - writeBegan > NodeLimits.diskStall else { return nil }
        return DaemonWarning(
            .diskStalled,
            "the disk that holds the data directory has not finished a write for several seconds; "
                + "check the disk or file server, and the kernel's log")
    }

    /// The number of received statements that were skipped because this version cannot read them.
    public var skippedStatements: UInt64 { packets.skipped + skippedOffLoop }
    var skippedOffLoop: UInt64 = 0

    /// The transport's counters, or nil while the node is not running.
    public var traffic: TransportCounters? { transport?.counters }

    // MARK: Running

    /// Starts the node on a transport that is already running.
    public func start(
        _ boot: Boot, over transport: any NodeTransport,
        announcing listener: @escaping @Sendable (Announcement, NewsroomState) -> Void
    ) {
        self.transport = transport
        self.listener = listener
        ticks = TickSchedule(at: store.state.now.monotonic)
        // Use the time at which the state was created, because a replay creates its state with the
        // time of the first recorded action.
        dispatch(.started(boot), at: store.state.now)
        let missed = early ?? []
        early = nil
        for action in missed { handle(action) }
    }

    /// Sends the goodbye message and stops the node.
    public func stop() async {
        ticks = nil
        cancelTick()
        dispatch(.stopping)
        await awaitPendingWrites()
        await transport?.stop()
        // Discard late results from other threads, because the transport's loops now stop.
        transport = nil
        isClosed = true
        // order-free: the requests are independent
        for asker in waiting.values { asker(.failure(.stopped), store.state) }
        waiting = [:]
    }

    /// Waits for pending disk writes, and for the effects that they hold back. The goodbye may be
    /// one of those, because no message is sent until its Lamport stamp has been reserved on disk
    /// (see `LamportClock`).
    private func awaitPendingWrites() async {
        while writes.isBusy {
            await withCheckedContinuation { continuation in
                records.write([]) { [eventLoop] _ in
                    eventLoop.execute { continuation.resume() }
                }
            }
        }
    }

    /// Dispatches a command, and returns what `answer` makes of the reply. `answer` is called
    /// before any other action runs, so the state that it receives matches the reply.
    public func perform<Value: Sendable>(
        _ command: Command, answer: @escaping @Sendable (Reply, NewsroomState) -> Value
    ) async -> Result<Value, Obstacle> {
        await withCheckedContinuation { continuation in
            begin(command) { result, state in
                continuation.resume(returning: result.map { answer($0, state) })
            }
        }
    }

    /// Dispatches a command, and passes its reply to the callback `asker`, so that the caller needs
    /// no task. `asker` is called in order with the other effects.
    public func begin(_ command: Command, for asker: @escaping ReplyHandler) {
        guard !isClosed else { return asker(.failure(.stopped), store.state) }
        requests += 1
        waiting[RequestID(requests)] = asker
        dispatch(.command(RequestID(requests), command))
    }

    /// Returns the first non-nil value of `selection`, now or after a later action. Returns nil if
    /// the task is cancelled.
    public func first<Value: Equatable & Sendable>(
        _ selection: @escaping @Sendable (NewsroomState) -> Value?
    ) async -> Value? {
        if let value = selection(store.state) { return value }
        let (values, continuation) = AsyncStream<Value>.makeStream()
        let subscription = store.subscribe(to: selection) { value in
            if let value { continuation.yield(value) }
        }
        defer { subscription.end() }
        return await values.first { _ in true }
    }

    /// Dispatches the end of a session's connection.
    public func sessionClosed(_ id: SessionID) {
        dispatch(.sessionClosed(id))
    }

    /// Dispatches an action and performs its effects. Does nothing after the node has stopped.
    public func dispatch(_ action: Action, at time: Time? = nil) {
        guard !isClosed else { return }
        detectStall()
        store.dispatch(TimedAction(at: time ?? clock.now, action)) { timed, effects in
            let outline = StateOutline(store.state.locking.claims.log.peers)
            packets.update(
                roster: outline.rosterDigest, outline.members,
                instance: outline.instance, key: outline.newsroomKey, at: timed.time.monotonic)
            followRoster(outline.rosterDigest)
            protocolLog?.record(timed.action, effects, in: store.state)
            performEffects(effects)
            if exchange(&peersHere, with: outline.peersHere) != outline.peersHere {
                presenceChanged.yield()
            }
            scheduleTick(after: timed, effects, beaconDue: outline.beaconDue)
        }
    }

    private func detectStall() {
        let now = clock.awake
        defer { lastDispatch = ticks == nil ? nil : now }
        guard let lastDispatch, now - lastDispatch > NodeLimits.stall else { return }
        stalls += 1
        logger.warning(
            """
            the daemon's loop was held for \((now - lastDispatch).milliseconds) ms, in which it \
            sent no beacon; check whether the machine is overloaded, and otherwise report this
            """)
    }

    private func scheduleTick(after timed: TimedAction, _ effects: [Effect], beaconDue: Moment) {
        switch ticks?.advance(after: timed, effects, beaconDue: beaconDue) {
        case nil: return
        case .tick: store.enqueue(TimedAction(at: clock.now, .tick))
        case .setTimer(let delay):
            cancelTick()
            cancelTick = clock.schedule(after: delay, on: eventLoop) {
                self.assumeIsolated { $0.dispatch(.tick) }
            }
        }
    }

    /// Reports a changed roster to the transport, and through ``rosterChanges``.
    private func followRoster(_ digest: Bytes32) {
        guard digest != rosterDigest, let transport else { return }
        rosterDigest = digest
        transport.update(members: Set(store.state.roster.orderedIDs))
        rosterChanged.yield()
    }

    // MARK: Output

    /// Carries out the reducer's effects in order: it sends, writes, answers and announces.
    private func performEffects(_ effects: [Effect]) {
        for effect in effects {
            switch effect {
            case .prepareAnswer(let request):
                // Capture the state now, so that the response describes this moment even if it is
                // sent after later actions.
                waiting[request] = waiting[request].map { [state = store.state] asker in
                    { result, _ in asker(result, state) }
                }
            case .answer(let request, .diskRefused(let isDone)):
                waiting.removeValue(forKey: request)?(.failure(.disk(isDone: isDone)), store.state)
            case .answer(let request, let reply):
                waiting.removeValue(forKey: request)?(.success(reply), store.state)
            case .multicast(let message):
                multicast(message)
            case .send(let message, let links):
                for frame in MessageCodec.frames(for: message) {
                    for link in links { transport?.send(frame, to: link) }
                }
            case .write(let write, let records):
                writes.add(write, records)
                beginWrite()
            case .gather:
                clock.schedule(after: NewsroomLimits.ackBatchDelay, on: eventLoop) {
                    self.assumeIsolated { $0.dispatch(.gathered) }
                }
            case .dial(let endpoint): dial(endpoint)
            case .probePath(let peer): probePath(to: peer)
            case .surveyNetwork: surveyNetwork(store.state)
            case .identifyNetwork(let peer): identifyNetwork(of: peer)
            case .close(let link):
                transport?.close(link, reason: "closed by the newsroom's rules")
            case .rotateKey(let order):
                requests += 1
                let adopt = Command.adopt(keyMaker.rotation(order))
                store.enqueue(TimedAction(at: clock.now, .command(RequestID(requests), adopt)))
            case .notify(let announcement):
                listener?(announcement, store.state)
            case .journal(let task):
                if case .conclude(let outcome) = task { logger.logComparison(outcome) }
                journal?.perform(task, at: clock.now) { [eventLoop] answer in
                    eventLoop.execute {
                        self.assumeIsolated { $0.dispatch(.journalAnswered(answer)) }
                    }
                }
            }
        }
    }

    /// Opens a link to `endpoint`. For a configured peer, it also looks up whether the address is
    /// local or remote. That is normally done when a host is first heard, but the core needs it
    /// even for a hub that never answers.
    private func dial(_ endpoint: Endpoint) {
        transport?.dial(endpoint)
        guard store.state.peers.configuredPeers.contains(where: { $0.endpoint == endpoint }),
            let action = location(of: endpoint.host)
        else { return }
        store.enqueue(TimedAction(at: clock.now, action))
    }

    /// Multicasts a message. Parts too large for a datagram travel only over links.
    private func multicast(_ message: Message) {
        do throws(WireError) {
            for envelope in MessageCodec.datagrams(for: message) {
                guard let packet = try packets.seal(envelope) else { return }
                transport?.multicast(packet)
            }
        } catch {
            count(error)
        }
    }

    /// Writes all queued records, unless a write is in progress.
    private func beginWrite() {
        guard let batch = writes.begin() else { return }
        writeBegan = clock.awake
        records.write(batch) { [eventLoop] result in
            eventLoop.execute {
                self.assumeIsolated { $0.endWrite(result) }
            }
        }
    }

    private func endWrite(_ result: Result<Void, StorageError>) {
        writeBegan = nil
        guard !isClosed else { return }
        switch result {
        case .success:
            dispatch(writes.end(isWritten: true))
            beginWrite()
        case .failure(let error):
            // Log the error once, not several times a second: the log may be on the same disk.
            logger.log(level: store.state.log.isDiskRefusing ? .debug : .error, "\(error)")
            dispatch(writes.end(isWritten: false))
        }
    }
}
