internal import Newsroom
internal import Redux
internal import Replication
internal import Wire

/// One seeded run of a whole newsroom in one process and one thread. It runs every node's
/// production store, reducers, replication and wire code on simulated machines, disks, clocks and
/// networks.
///
/// The options determine every action, so a seed gives the same trace in any process. The design
/// follows FoundationDB's simulation (Zhou et al., SIGMOD 2021) and TigerBeetle's VOPR.
public final class Simulation {
    let options: Options
    let founded: TestNewsroom
    var rates = FaultRates.calm
    /// The retention policy for daemons that start from now on.
    var retention = RetentionPolicy()
    private(set) var hosts: [Host] = []
    var hostsByEndpoint: [Endpoint: Host] = [:]
    /// The network paths that are cut.
    var connectivity = Connectivity()
    /// Whether networks have gateways that answer.
    var hasRouters = false
    private(set) var now = Instant(microseconds: 0)
    private var queue = EventQueue()
    var trace = Trace()
    /// The random source for the network, disks and machines. Editors and faults have their own.
    var random: SplitMix64
    private var checkers: [any Checker] = []
    /// The cached result of `knownFacts`, with the digests of the fact sets from which it was
    /// merged.
    private var pooled: (digests: [Bytes32], facts: FactSet)?
    /// The first violation found.
    public internal(set) var violation: Violation?
    /// The number of actions reduced by all nodes' stores.
    public private(set) var actions: UInt64 = 0
    var traffic = Traffic()
    /// The rare branches that the daemons which have stopped took.
    var pastRareBranches: Set<RareBranch> = []
    /// Each newsroom's cache of recently verified statements. Its nodes share it, because they all
    /// receive the same bytes.
    private var memories: [NewsroomID: VerifiedStatements] = [:]
    /// The host whose entries, facts or locks the current observation may have changed.
    private(set) var changedHost: Host?
    /// The datagrams recorded for replay.
    var sample = PacketSample()
    /// Returns a recorder for a host's next run, or nil to record nothing.
    var recorder: (Host) -> Recorder<TimedAction, KeyUse>? = { _ in nil }
    /// Returns a node's own verifier. If set, nodes do not share the verification cache.
    var verifierOfHost: ((Host, any SignatureVerifier) -> any SignatureVerifier)?
    /// Whether editors mark their notices as seen.
    var marksNoticesSeen = true
    /// Returns whether a test keeps an action from a host's daemon.
    var withholds: ((Action, Host) -> Bool)?
    let bug: PlantedBug?

    /// Creates a simulation with no running machines.
    ///
    /// - Parameter founded: The newsroom whose keys the machines hold. Nil selects the shared
    ///   newsroom for the options' policy.
    init(_ options: Options, founded: TestNewsroom? = nil) {
        self.options = options
        let advisory = options.hasSites ? TestNewsroom.sites : .advisory
        self.founded = founded ?? (options.policy == .quorum ? .quorum : advisory)
        bug = options.bug
        random = SplitMix64(seed: options.seed)
    }

    /// Adds a machine to the network without starting its daemon.
    @discardableResult
    func addHost(
        identity: Wire.Identity, newsroom: NewsroomID, disk: Disk, signatures: Signatures
    ) -> Host {
        let drift =
            rates.drift == 0
            ? 0 : Int64.random(in: -rates.drift...rates.drift, using: &random)
        let host = Host(
            index: hosts.count, newsroom: newsroom, identity: identity,
            signer: signer(identity, newsroom, signatures), disk: disk, drift: drift)
        if options.hasHistory {
            host.journal = HostJournal(
                number: UInt64(hosts.count + 1), newsroom: newsroom, verifier: verifier)
        }
        hosts.append(host)
        // Addresses are unique. If two hosts shared one, the first would answer.
        if hostsByEndpoint[host.endpoint] == nil { hostsByEndpoint[host.endpoint] = host }
        // Growing also heals the network, so stalled links must resume.
        let wasCut = connectivity.isAnyCut
        connectivity.grow(to: hosts.count)
        if wasCut { connectivityChanged() }
        return host
    }

    private func signer(
        _ identity: Wire.Identity, _ newsroom: NewsroomID, _ signatures: Signatures,
        redeeming secret: InviteSecret? = nil
    ) -> Signer {
        let member = identity.member
        let hash: @Sendable ([UInt8]) -> [UInt8] = { KeyedHash().signature(over: $0, by: member) }
        return Signer(
            identity: identity, newsroom: newsroom, redeeming: secret,
            signature: signatures == .keyedHash ? hash : nil,
            opening: { KeyedHash().open($0, context: $1) })
    }

    /// Gives an invite code to a machine that will join.
    func invite(_ host: Host, with code: JoinCode) {
        host.invite(
            as: TestNewsroom.names(host.index), with: code,
            signer: signer(
                host.identity, host.newsroom, options.signatures, redeeming: code.secret))
    }

    func memory(of newsroom: NewsroomID) -> VerifiedStatements {
        if let memory = memories[newsroom] { return memory }
        let memory = VerifiedStatements()
        memories[newsroom] = memory
        return memory
    }

    func watch(with checkers: [any Checker]) { self.checkers += checkers }

    /// Drops the checkers, the scheduled events and the daemons, which refer to one another.
    func end() {
        checkers = []
        queue = EventQueue()
        for host in hosts { host.process = nil }
    }

    // MARK: Time

    func schedule(_ occurrence: ScheduledEvent, in delay: Delay) {
        queue.schedule(occurrence, at: now + delay)
    }

    func later(_ delay: Delay, _ run: @escaping () -> Void) {
        schedule(.task(run), in: delay)
    }

    /// Advances simulation time by `span`, or until a violation is found.
    func run(_ span: Delay) {
        let end = now + span
        while violation == nil, let next = queue.next(until: end) {
            now = next.at
            handle(next.occurrence)
        }
        if violation == nil { now = end }
    }

    private func handle(_ occurrence: ScheduledEvent) {
        switch occurrence {
        case .tick(let host, let run, let timer):
            guard host.isRunning, host.process?.run == run, host.process?.timers == timer else {
                return
            }
            dispatch(.tick, to: host)
        case .datagram(let bytes, let endpoint, let host): receive(bytes, from: endpoint, on: host)
        case .segment(let connection, let side, let segment): arrive(segment, connection, side)
        case .written(let host, let run): written(host, run)
        case .task(let run): run()
        }
    }

    // MARK: Actions and effects

    func dispatch(_ action: Action, to host: Host) {
        guard let process = host.process, withholds?(action, host) != true else { return }
        process.store.dispatch(withTime(action, on: host)) { timed, effects in
            actions += 1
            process.updateCodec()
            trace.record(now, host.index, TraceText.line(timed.action, effects))
            if options.hashesEffects { trace.mix(effects) }
            observe(.reduced(host, timed.action, effects))
            carryOut(effects, of: host, process)
            guard host.process === process else { return }
            switch process.ticks.advance(
                after: timed, effects, beaconDue: process.state.peers.beaconDue)
            {
            case nil: break
            case .tick: process.store.enqueue(withTime(.tick, on: host))
            case .setTimer(let delay):
                setTimer(of: host, process, to: .milliseconds(delay.milliseconds))
            }
        }
    }

    private func withTime(_ action: Action, on host: Host) -> TimedAction {
        TimedAction(at: host.clock.time(at: now), action)
    }

    /// Sends an editor's command to her daemon.
    @discardableResult
    func ask(_ command: Command, _ host: Host) -> RequestID? {
        guard let process = host.process else { return nil }
        let request = process.nextRequest()
        process.waiting[request] = command
        dispatch(.command(request, command), to: host)
        return request
    }

    /// Passes an observation to the checkers.
    func observe(_ observation: Observation) {
        changedHost = observation.changedHost
        for checker in checkers where violation == nil { checker.observe(observation, in: self) }
    }

    /// Records a violation. The first violation ends the run.
    func fail(_ invariant: Invariant, _ what: @autoclosure () -> String) {
        guard violation == nil else { return }
        violation = Violation(
            invariant: invariant, what: what(), milliseconds: now.microseconds / 1_000)
    }

    private func carryOut(_ effects: [Effect], of host: Host, _ process: Process) {
        for effect in effects {
            // The machine can lose power between two effects.
            guard host.process === process else { return }
            observe(.performs(host, effect))
            switch effect {
            case .answer(let request, _): process.waiting[request] = nil
            case .write(let write, let records):
                process.writes.add(write, records)
                beginWrite(host, process)
            case .notify(let announcement): notifyEditor(announcement, host, process)
            case .multicast(let message):
                for message in outgoingMessages(message, by: host, to: nil) {
                    multicast(message, from: host)
                }
            case .send(let message, let links):
                if host.misconduct == nil {
                    let frames = MessageCodec.frames(for: message)
                    for link in links { send(frames, over: link, from: host) }
                    continue
                }
                for link in links {
                    for message in outgoingMessages(message, by: host, to: link) {
                        send(MessageCodec.frames(for: message), over: link, from: host)
                    }
                }
            case .gather:
                later(.milliseconds(NewsroomLimits.ackBatchDelay.milliseconds)) { [weak self] in
                    self?.endGathering(host, process)
                }
            case .dial(let endpoint): dial(endpoint, from: host)
            case .prepareAnswer: break
            case .probePath(let endpoint): probePath(to: endpoint, of: host, process)
            case .surveyNetwork: surveyNetwork(of: host, process)
            case .identifyNetwork(let peer): identifyNetwork(of: peer, by: host, process)
            case .close(let link): close(link, of: host)
            case .journal(let task): carryOut(task, of: host, process)
            case .rotateKey(let order):
                let maker = KeyMaker(
                    member: host.member, newsroom: host.newsroom, signing: host.signer,
                    sealing: KeyedHash())
                let adopt = Command.adopt(maker.rotation(order, using: &random))
                process.store.enqueue(withTime(.command(process.nextRequest(), adopt), on: host))
            }
        }
    }

    /// Notifies the daemon that its batching delay has ended. A sleeping machine is notified after
    /// it wakes.
    private func endGathering(_ host: Host, _ process: Process) {
        guard host.process === process else { return }
        guard !host.isAsleep else {
            return later(.seconds(1)) { [weak self] in self?.endGathering(host, process) }
        }
        dispatch(.gathered, to: host)
    }

    private func notifyEditor(_ announcement: Announcement, _ host: Host, _ process: Process) {
        switch announcement {
        case .lost(let notice): show(notice.claim, to: host, process)
        case .overlapped(let release, _): show(release.id, to: host, process)
        case .answered(let heard): show(heard.id, to: host, process)
        default: return
        }
    }

    /// Marks a notice as seen after a delay, which is long if the editor is away from her desk. A
    /// daemon that restarts in the meantime shows the notice again.
    func show(_ notice: StampID, to host: Host, _ process: Process) {
        guard marksNoticesSeen else { return }
        let run = process.run
        let delays: [Delay] = [.milliseconds(5), .milliseconds(800), .seconds(20)]
        later(delays[Int(notice.lamport.value % UInt64(delays.count))]) { [weak self] in
            guard let self, host.isRunning, host.process?.run == run else { return }
            ask(.see([notice]), host)
        }
    }

    /// Replaces the timer for a daemon's next tick.
    func setTimer(of host: Host, _ process: Process, to delay: Delay) {
        process.timers += 1
        schedule(.tick(host, run: process.run, timer: process.timers), in: delay)
    }

    /// Returns true with a probability of `rate` per thousand.
    func happens(_ rate: Int) -> Bool {
        rate > 0 && Int.random(in: 0..<1_000, using: &random) < rate
    }
}

extension Simulation {
    /// The union of the facts of the newsroom's running daemons. It defines the true membership,
    /// even if some nodes have not received a change or no longer can.
    var knownFacts: FactSet {
        let own = hosts.filter { $0.newsroom == founded.newsroom }
        let sets = own.compactMap { $0.process?.state.facts }
        let digests = sets.map(\.digest)
        if let pooled, pooled.digests == digests { return pooled.facts }
        guard let hash = own.first?.signer.hash else { return FactSet(newsroom: founded.newsroom) }
        var facts = FactSet(newsroom: founded.newsroom)
        var seen: Set<Bytes32> = []
        let distinct = sets.filter { seen.insert($0.digest).inserted }
        _ = facts.merge(distinct.flatMap(\.facts.values), hash: hash)
        pooled = (digests, facts)
        return facts
    }
}
