internal import BylineClient
internal import Discovery
internal import Logging
internal import NIOCore
internal import NIOPosix
internal import Newsroom
internal import Redux
internal import Replication
internal import Storage
internal import Transport
internal import Wire

/// The sole owner of the store. It dispatches incoming events and performs effects in order.
///
/// It runs on the transport's event loop, so a datagram is reduced and answered without switching
/// threads.
actor NodeActor {
    /// Receives a command's result and the state at that moment.
    typealias ReplyHandler = (Result<Reply, Obstacle>, NewsroomState) -> Void

    nonisolated let eventLoop: any EventLoop
    nonisolated var unownedExecutor: UnownedSerialExecutor {
        eventLoop.executor.asUnownedSerialExecutor()
    }

    private let store: Store<NewsroomReducer>
    private let records: any RecordStore
    private let journal: Journal?
    let logger: Logger
    private let keyMaker: KeyMaker
    private var packets: PacketCodec
    let surveyor: NetworkSurveyor?
    private(set) var transport: NetworkTransport?
    /// The digest of the roster last passed to the transport.
    private var rosterDigest: Bytes32?
    private var listener: (@Sendable (Announcement, NewsroomState) -> Void)?
    private var writes = WriteQueue()
    private var waiting: [RequestID: ReplyHandler] = [:]
    private var requests: UInt64 = 0
    /// Transport events received before the node starts; nil after the start.
    private var early: [TransportEvent]? = []
    private var ticker: Ticker?
    /// Whether the node has stopped. Writes may still complete, but nothing is dispatched.
    private var isClosed = false
    /// Datagrams and frames that were dropped before they reached the store, by reason.
    private(set) var drops: [WireError: UInt64] = [:]
    /// The interfaces that are unused because they exceed the transport's limit.
    private(set) var interfacesLeftOut: [String] = []
    /// The configured interfaces that are not up.
    private(set) var interfacesMissing: [String] = []

    init(
        boot: Boot, signer: Signer, keyMaker: KeyMaker, records: any RecordStore,
        journal: Journal?, eventLoop: any EventLoop, logger: Logger,
        recorder: Recorder<Action, KeyUse>?, surveyor: NetworkSurveyor?
    ) {
        self.eventLoop = eventLoop
        self.records = records
        self.journal = journal
        self.logger = logger
        packets = PacketCodec(newsroom: boot.newsroom, member: boot.member)
        self.keyMaker = keyMaker
        self.surveyor = surveyor
        store = Store(
            NewsroomState(member: boot.member, newsroom: boot.newsroom, at: SystemTime.now),
            reducer: NewsroomReducer(
                signing: recorder.map { Signer(recording: signer, $0.note) } ?? signer),
            middleware: recorder.map { [$0.middleware()] } ?? [])
    }

    /// Returns the result of calling `body` with the current state. A copy of the state that
    /// outlives this call forces the next action to copy everything it changes.
    func read<Value: Sendable, Failure: Error>(
        _ body: @Sendable (NewsroomState) throws(Failure) -> Value
    ) throws(Failure) -> Value {
        try body(store.state)
    }

    /// Checks a save of `article` and calls `body`. It updates the state's clock first, because a
    /// request may arrive between a wake from sleep and the next tick.
    func check<Value: Sendable>(
        _ article: ArticleID, revision: Text?, _ body: @Sendable (NewsroomState) -> Value
    ) -> Value {
        dispatch(.checked(article, revision: revision))
        return body(store.state)
    }

    var skippedStatements: UInt64 { packets.skipped }

    var traffic: TransportCounters? { transport?.counters }

    // MARK: Running

    /// Starts the node on a transport that is already running.
    func start(
        _ boot: Boot, over transport: NetworkTransport,
        announcing listener: @escaping @Sendable (Announcement, NewsroomState) -> Void
    ) {
        self.transport = transport
        self.listener = listener
        // A replay takes its initial time from the first action.
        dispatch(.started(boot), at: store.state.now)
        let missed = early ?? []
        early = nil
        for event in missed { handle(event) }
        ticker = Ticker(on: eventLoop) { [weak self] in
            self?.assumeIsolated { $0.dispatch(.tick) }
        }
    }

    /// Sends the goodbye message and stops the node.
    func stop() async {
        ticker?.stop()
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

    /// Waits for pending writes and their effects. The goodbye may be held back until the clock's
    /// ceiling is durable.
    private func awaitPendingWrites() async {
        while writes.isBusy {
            await withCheckedContinuation { continuation in
                records.write([]) { [eventLoop] _ in
                    eventLoop.execute { continuation.resume() }
                }
            }
        }
    }

    /// Dispatches a command and returns the result of `answer`, which receives the reply and the
    /// matching state before any other action runs.
    func perform<Value: Sendable>(
        _ command: Command, answer: @escaping @Sendable (Reply, NewsroomState) -> Value
    ) async -> Result<Value, Obstacle> {
        await withCheckedContinuation { continuation in
            begin(command) { result, state in
                continuation.resume(returning: result.map { answer($0, state) })
            }
        }
    }

    /// Dispatches a command without a task. `asker` is called in order with the other effects.
    func begin(_ command: Command, for asker: @escaping ReplyHandler) {
        guard !isClosed else { return asker(.failure(.stopped), store.state) }
        requests += 1
        waiting[RequestID(requests)] = asker
        dispatch(.command(RequestID(requests), command))
    }

    /// Returns the first non-nil value of `selection`, now or after a later action. Returns nil if
    /// the task is cancelled.
    func first<Value: Equatable & Sendable>(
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

    func sessionClosed(_ id: SessionID) {
        dispatch(.sessionClosed(id))
    }

    /// Dispatches the newsroom's daemons that mDNS found. Returns the services that the address
    /// book accepted; it has no room for the others yet.
    func discovered(_ services: [DiscoveredService]) -> [DiscoveredService] {
        func endpoints(_ service: DiscoveredService) -> [Endpoint] {
            service.addresses.map { Endpoint(host: $0, port: service.port) }
        }
        let hints = services.flatMap { service in
            let member = MemberTag(hex: service.memberTag).flatMap { packets.member(of: $0) }
            return endpoints(service).map { Hint($0, of: member) }
        }
        dispatch(.discovered(hints))
        let known = store.state.linkTable.addresses.addresses
        return services.filter { endpoints($0).contains { known[$0] != nil } }
    }

    // MARK: Input

    func handle(_ event: TransportEvent) {
        if early != nil {
            // The transport starts first, because the node needs its port. Datagrams cannot be
            // decrypted yet, and losing one is harmless.
            if case .datagram = event { return }
            early?.append(event)
            return
        }
        switch event {
        case .datagram(let bytes, let endpoint):
            receive(bytes, from: endpoint)
            ticker?.tickEarlyIfDue()
        case .frame(let link, let bytes): receive(bytes, on: link)
        case .linkUp(let link, let peer, let endpoint, let isDialled):
            logger.debug(
                "link up",
                metadata: ["peer": "\(peer)", "at": "\(endpoint)", "dialled": "\(isDialled)"])
            dispatch(.linkUp(link, peer, endpoint, isDialled: isDialled))
        case .linkDown(let link, let reason):
            logger.debug("link down", metadata: ["link": "\(link.number)", "why": "\(reason)"])
            dispatch(.linkDown(link))
        case .dialFailed(let endpoint, let failure):
            logger.debug("dial failed", metadata: ["to": "\(endpoint)", "why": "\(failure)"])
            dispatch(.dialFailed(endpoint, isRefused: failure == .refused))
        case .dropped(let reason):
            logger.debug("dropped by the transport", metadata: ["why": "\(reason)"])
        case .interfacesChanged(let names):
            logger.info("interfaces in use", metadata: ["names": "\(names)"])
        case .networkChanged:
            logger.info("this machine may be on another network")
            dispatch(.networkChanged)
        case .interfacesLeftOut(let names):
            // Container interfaces come and go, so warn only once.
            if interfacesLeftOut.isEmpty, let warning = Warnings.leftOut(names) {
                logger.warning("\(warning)")
            }
            interfacesLeftOut = names
        case .interfacesMissing(let names):
            if let warning = Warnings.missing(names) { logger.warning("\(warning)") }
            interfacesMissing = names
        }
    }

    private func receive(_ packet: [UInt8], from endpoint: Endpoint) {
        do throws(WireError) {
            guard let envelope = try packets.open(packet, ownInstance: store.state.instance) else {
                return
            }
            let message = try decoded(envelope)
            if !message.isEmpty { dispatch(.datagram(message, from: endpoint)) }
        } catch {
            count(error)
        }
    }

    private func receive(_ frame: [UInt8], on link: LinkID) {
        guard store.state.linkTable.links[link]?.isGreeted == true else {
            return examine(frame, on: link)
        }
        do throws(WireError) {
            let message = try decoded(frame)
            if !message.isEmpty { dispatch(.message(link, message)) }
        } catch {
            count(error)
        }
    }

    /// Decodes an unauthenticated frame on another thread. The link is paused until then.
    private func examine(_ frame: [UInt8], on link: LinkID) {
        transport?.hold(link)
        // These copies are free unless new facts arrive in the meantime.
        let (newsroom, known) = (store.state.newsroom, store.state.facts.facts)
        NIOThreadPool.singleton.runIfActive(eventLoop: eventLoop) {
            UntrustedFrame(frame, of: newsroom) { known[$0] != nil }
        }.whenSuccess { examined in self.assumeIsolated { $0.take(examined, on: link) } }
    }

    private func take(_ examined: UntrustedFrame, on link: LinkID) {
        switch examined.message {
        case .success(let message):
            dispatch(.message(link, message))
        case .failure(let error):
            count(error)
            // An unverified peer may believe that it is a member, and must learn why it is not. So
            // skip its early messages cheaply and keep the link, as for a later version's.
            if error != .notForStrangers && error != .unknownVersion {
                transport?.close(
                    link, reason: "invalid message from an unauthenticated peer: \(error)")
            }
        }
        transport?.release(link, after: examined.verifications)
    }

    private func decoded(_ envelope: [UInt8]) throws(WireError) -> Message {
        try packets.decode(envelope, from: .member) { statement in
            store.ask { $0.knows(statement) }
        }
    }

    private func count(_ error: WireError) {
        drops[error, default: 0] += 1
        logger.debug("dropped", metadata: ["why": "\(error)"])
    }

    func dispatch(_ event: Newsroom.Event, at time: Time = SystemTime.now) {
        guard !isClosed else { return }
        store.dispatch(Action(at: time, event)) { _, effects in
            packets.update(
                roster: store.state.facts.rosterDigest, store.state.roster.orderedIDs,
                instance: store.state.instance, key: store.state.keyring.newsroomKey,
                at: store.state.now.monotonic)
            followRoster()
            performEffects(effects)
        }
    }

    /// Passes the current members to the transport when the roster changes.
    private func followRoster() {
        let digest = store.state.facts.rosterDigest
        guard digest != rosterDigest, let transport else { return }
        rosterDigest = digest
        transport.update(members: Set(store.state.roster.orderedIDs))
    }

    // MARK: Output

    private func performEffects(_ effects: [Effect]) {
        for effect in effects {
            switch effect {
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
                let time = TimeAmount.milliseconds(NewsroomLimits.ackBatchDelay.milliseconds)
                eventLoop.scheduleTask(in: time) {
                    self.assumeIsolated { $0.dispatch(.gathered) }
                }
            case .dial(let endpoint):
                transport?.dial(endpoint)
            case .surveyNetwork: surveyNetwork(store.state)
            case .identifyNetwork(let peer): identifyNetwork(of: peer)
            case .close(let link):
                transport?.close(link, reason: "closed by the newsroom's rules")
            case .rotateKey(let order):
                requests += 1
                let adopt = Command.adopt(keyMaker.rotation(order))
                store.enqueue(Action(at: SystemTime.now, .command(RequestID(requests), adopt)))
            case .notify(let announcement):
                listener?(announcement, store.state)
            case .journal(let task):
                if case .conclude(let outcome) = task { logger.note(outcome) }
                journal?.perform(task, at: SystemTime.now) { [eventLoop] answer in
                    eventLoop.execute {
                        self.assumeIsolated { $0.dispatch(.journalAnswered(answer)) }
                    }
                }
            }
        }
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
        records.write(batch) { [eventLoop] result in
            eventLoop.execute {
                self.assumeIsolated { $0.endWrite(result) }
            }
        }
    }

    private func endWrite(_ result: Result<Void, StorageError>) {
        guard !isClosed else { return }
        switch result {
        case .success:
            dispatch(writes.end(isWritten: true))
            beginWrite()
        case .failure(let error):
            // Log the error once, not several times a second: the log may be on the same disk.
            logger.log(level: store.state.isDiskRefusing ? .debug : .error, "\(error)")
            dispatch(writes.end(isWritten: false))
        }
    }
}
