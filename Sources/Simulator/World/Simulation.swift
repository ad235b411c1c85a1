internal import Newsroom
internal import Redux
internal import Replication
internal import Wire

/// One seeded run of a whole newsroom in one process and one thread: the production store,
/// reducers, replication and wire code of every node, on simulated machines, disks, clocks and
/// connectivity.
///
/// Everything that happens follows from the options: one seed gives one trace, in any process. The
/// models are FoundationDB's simulation (Zhou et al., SIGMOD 2021) and TigerBeetle's VOPR.
public final class Simulation {
    let options: Options
    let founded: TestNewsroom
    var rates = FaultRates.calm
    /// How much daemons that start from now on keep of what is over.
    var keeping = Keeping()
    private(set) var hosts: [Host] = []
    private(set) var hostsByEndpoint: [Endpoint: Host] = [:]
    /// The connectivity between machines that carry nothing.
    var connectivity = Connectivity()
    /// Whether networks have gateways that answer.
    var hasRouters = false
    private(set) var now = Instant(microseconds: 0)
    private var queue = EventQueue()
    var trace = Trace()
    /// Draws of the network, the disks and the machines; editors and faults have their own.
    var random: SplitMix64
    private var checkers: [any Checker] = []
    /// The facts that running daemons of the newsroom hold between them, and of which sets.
    private var pooled: (digests: [Bytes32], facts: FactSet)?
    /// What was first found wrong.
    public internal(set) var violation: Violation?
    /// The actions that the stores of all nodes have taken in.
    public private(set) var actions: UInt64 = 0
    var traffic = Traffic()
    /// What was read lately in each newsroom: the same bytes come to every node, and say the same.
    private var memories: [NewsroomID: VerifiedStatements] = [:]
    /// The host whose entries, facts or locks may have changed by what the checkers are shown now.
    private(set) var changedHost: Host?
    /// Datagrams that somebody recorded.
    var sample = PacketSample()
    /// Begins the record of a host's next run, if one is wanted.
    var recorder: (Host) -> Recorder<Action, KeyUse>? = { _ in nil }
    /// What a node verifies with, where each is to do so for itself.
    var verifierOfHost: ((Host, any SignatureVerifier) -> any SignatureVerifier)?
    /// Editors look at what they are told.
    var looksAtNotices = true
    /// The bug that was planted, if any.
    let bug: PlantedBug?

    /// A newsroom whose machines are there, and off.
    ///
    /// - Parameter founded: whose keys the machines hold; nil takes the one of the options' policy.
    init(_ options: Options, founded: TestNewsroom? = nil) {
        self.options = options
        self.founded = founded ?? (options.policy == .quorum ? TestNewsroom.quorum : .advisory)
        bug = options.bug
        random = SplitMix64(seed: options.seed)
    }

    /// A machine joins the network, its daemon off.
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
        // Of two at one address the first answers; there are none.
        if hostsByEndpoint[host.endpoint] == nil { hostsByEndpoint[host.endpoint] = host }
        // Growing also heals the network, so stalled links must resume.
        let wasCut = connectivity.isAnyCut
        connectivity.grow(to: hosts.count)
        if wasCut { roadsChanged() }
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

    /// Hands a code to a machine that is to join.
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

    // MARK: Time

    func plan(_ occurrence: Occurrence, in delay: Delay) {
        queue.plan(occurrence, at: now + delay)
    }

    func later(_ delay: Delay, _ run: @escaping () -> Void) {
        plan(.task(run), in: delay)
    }

    /// Lets `span` of the world's time pass, or less if something is found wrong.
    func run(_ span: Delay) {
        let end = now + span
        while violation == nil, let next = queue.next(until: end) {
            now = next.at
            happen(next.occurrence)
        }
        if violation == nil { now = end }
    }

    private func happen(_ occurrence: Occurrence) {
        switch occurrence {
        case .tick(let host, let run): tick(host, run)
        case .datagram(let bytes, let endpoint, let host): receive(bytes, from: endpoint, on: host)
        case .segment(let connection, let side, let segment): arrive(segment, connection, side)
        case .written(let host, let run): written(host, run)
        case .task(let run): run()
        }
    }

    // MARK: Actions and effects

    func dispatch(_ event: Event, to host: Host) {
        guard let process = host.process else { return }
        process.store.dispatch(action(event, on: host)) { action, effects in
            actions += 1
            process.follow()
            trace.note(now, host.index, TraceText.line(action.event, effects))
            observe(.reduced(host, action.event, effects))
            carryOut(effects, of: host, process)
        }
    }

    private func action(_ event: Event, on host: Host) -> Action {
        Action(at: host.clock.time(at: now), event)
    }

    /// An editor asks the daemon of its machine for something.
    @discardableResult
    func ask(_ command: Command, _ host: Host) -> RequestID? {
        guard let process = host.process else { return nil }
        let request = process.nextRequest()
        process.waiting[request] = command
        dispatch(.command(request, command), to: host)
        return request
    }

    /// Shows the checkers what happened.
    func observe(_ observation: Observation) {
        changedHost = observation.changedHost
        for checker in checkers where violation == nil { checker.observe(observation, in: self) }
    }

    /// Notes what was found wrong; the first finding ends the run.
    func fail(_ invariant: Invariant, _ what: @autoclosure () -> String) {
        guard violation == nil else { return }
        violation = Violation(
            invariant: invariant, what: what(), milliseconds: now.microseconds / 1_000)
    }

    private func carryOut(_ effects: [Effect], of host: Host, _ process: Process) {
        for effect in effects {
            // A machine may lose its power in the middle.
            guard host.process === process else { return }
            observe(.carriesOut(host, effect))
            switch effect {
            case .answer(let request, _): process.waiting[request] = nil
            case .write(let write, let records):
                process.writes.add(write, records)
                beginWrite(host, process)
            case .notify(let announcement): tell(announcement, host, process)
            case .multicast(let message):
                for message in said(message, by: host, to: nil) { multicast(message, from: host) }
            case .send(let message, let links):
                if host.misconduct == nil {
                    let frames = MessageCodec.frames(for: message)
                    for link in links { send(frames, over: link, from: host) }
                    continue
                }
                for link in links {
                    for message in said(message, by: host, to: link) {
                        send(MessageCodec.frames(for: message), over: link, from: host)
                    }
                }
            case .gather:
                later(.milliseconds(NewsroomLimits.gathering.milliseconds)) { [weak self] in
                    self?.endGathering(host, process)
                }
            case .dial(let endpoint): dial(endpoint, from: host)
            case .surveyNetwork: surveyNetwork(of: host, process)
            case .identifyNetwork: identifyNetwork(of: host, process)
            case .close(let link): close(link, of: host)
            case .journal(let task): carryOut(task, of: host, process)
            case .rotateKey(let order):
                let maker = KeyMaker(
                    member: host.member, newsroom: host.newsroom, signing: host.signer,
                    sealing: KeyedHash())
                let adopt = Command.adopt(maker.rotation(order, using: &random))
                process.store.enqueue(action(.command(process.nextRequest(), adopt), on: host))
            }
        }
    }

    /// What was gathered leaves; a machine that sleeps notices later.
    private func endGathering(_ host: Host, _ process: Process) {
        guard host.process === process else { return }
        guard !host.isAsleep else {
            return later(.seconds(1)) { [weak self] in self?.endGathering(host, process) }
        }
        dispatch(.gathered, to: host)
    }

    private func tell(_ announcement: Announcement, _ host: Host, _ process: Process) {
        switch announcement {
        case .lost(let notice): show(notice.claim, to: host, process)
        case .answered(let heard): show(heard.id, to: host, process)
        default: return
        }
    }

    /// Some editors look at once, some are away from the desk: the daemon may have restarted by
    /// then, and shows the notice again.
    func show(_ notice: StampID, to host: Host, _ process: Process) {
        guard looksAtNotices else { return }
        let run = process.run
        let delays: [Delay] = [.milliseconds(5), .milliseconds(800), .seconds(20)]
        later(delays[Int(notice.lamport.value % UInt64(delays.count))]) { [weak self] in
            guard let self, host.isRunning, host.process?.run == run else { return }
            ask(.see([notice]), host)
        }
    }

    private func tick(_ host: Host, _ run: Int) {
        guard host.isRunning, host.process?.run == run else { return }
        dispatch(.tick, to: host)
        plan(.tick(host, run: run), in: .milliseconds(NewsroomLimits.tick.milliseconds))
    }

    /// Whether something of this rate, of a thousand, happens now.
    func happens(_ rate: Int) -> Bool {
        rate > 0 && Int.random(in: 0..<1_000, using: &random) < rate
    }
}

extension Simulation {
    /// All facts that running daemons of the newsroom hold between them: by these a member is one,
    /// though some have not heard of it yet, or hear nothing any more.
    var knownFacts: FactSet {
        let own = hosts.filter { $0.newsroom == founded.newsroom }
        let sets = own.compactMap { $0.process?.state.facts }
        let digests = sets.map(\.digest)
        if let pooled, pooled.digests == digests { return pooled.facts }
        guard let hash = own.first?.signer.hash else { return FactSet(newsroom: founded.newsroom) }
        var facts = FactSet(newsroom: founded.newsroom)
        var seen: Set<Bytes32> = []
        let distinct = sets.filter { seen.insert($0.digest).inserted }
        // order-free: a set
        _ = facts.merge(distinct.flatMap(\.facts.values), hash: hash)
        pooled = (digests, facts)
        return facts
    }
}
