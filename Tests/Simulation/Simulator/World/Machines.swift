internal import Newsroom
internal import Redux
internal import Replication
internal import Wire

// Starting, stopping, suspending and discovering machines.
extension Simulation {
    /// Starts a host's daemon from the state on its disk.
    func start(_ host: Host) {
        guard host.process == nil else { return }
        let isNewBoot = !exchange(&host.isOn, with: true)
        host.isAsleep = false
        host.runs += 1
        var boot = host.disk.boot(member: host.member, newsroom: host.newsroom)
        boot.port = Host.port
        boot.isNewBoot = isNewBoot
        boot.entropy = random.next()
        boot.trustsKnownNetworks = host.trustsKnownNetworks
        boot.hasJournal = host.journal != nil
        if boot.facts.isEmpty { boot.invitation = host.invitation }
        boot.namedPeers = host.configuredPeers
        if options.knowsAddresses {
            boot.namedPeers = hosts.filter { $0 !== host }.map(\.endpoint)
        }
        let state = NewsroomState(
            member: host.member, newsroom: host.newsroom, at: host.clock.time(at: now),
            rulebook: bug?.rulebook ?? .standard, retention: retention)
        let recorder = recorder(host)
        let signer = recorder.map { Signer(recording: host.signer, $0.note) } ?? host.signer
        let process = Process(
            run: host.runs,
            store: Store(
                state,
                reducer: NewsroomReducer(signing: signer),
                middleware: sabotage(of: host) + (recorder.map { [$0.middleware()] } ?? [])),
            packets: PacketCodec(
                newsroom: host.newsroom, member: host.member,
                verifier: verifierOfHost?(host, verifier) ?? verifier,
                memory: verifierOfHost == nil
                    ? memory(of: host.newsroom) : VerifiedStatements()))
        host.process = process
        trace.record(now, host.index, "starts run \(host.runs)")
        observe(.starts(host, boot))
        dispatch(.started(boot), to: host)
        for peer in host.configuredPeers { locate(peer, for: host) }
        reportInterfaces(of: host)
        for other in hosts { breakDeadConnections(of: other) }
        for notice in boot.notices { show(notice.claim, to: host, process) }
        for heard in boot.answers { show(heard.id, to: host, process) }
        let phase = Delay.microseconds(Int64.random(in: 1...200_000, using: &random))
        setTimer(of: host, process, to: phase)
        discover(host)
    }

    /// Kills a host's daemon without a goodbye message. The kernel closes its connections.
    func crash(_ host: Host) {
        guard let process = host.process else { return }
        trace.record(now, host.index, "crashes")
        end(process, of: host)
        for link in process.ends.keys.sorted() {
            if let (connection, side) = process.ends[link] { finish(connection, side) }
        }
    }

    /// Cuts a machine's power. Its peers are not notified.
    func cutPower(_ host: Host) {
        host.disk.losePower(using: &random)
        guard let process = host.process else { return }
        trace.record(now, host.index, "loses power")
        host.isOn = false
        end(process, of: host)
        connectivityChanged()
    }

    private func end(_ process: Process, of host: Host) {
        pastRareBranches.formUnion(process.state.node.rareBranches)
        host.unwritten = process.unwritten
        host.process = nil
        observe(.stopped(host))
    }

    /// The rare branches that any daemon has taken.
    var rareBranches: Set<RareBranch> {
        pastRareBranches.union(hosts.flatMap { $0.process?.state.node.rareBranches ?? [] })
    }

    /// Stops a host's daemon gracefully, as a service manager does.
    func stop(_ host: Host) {
        guard let process = host.process, !host.isAsleep else { return }
        dispatch(.stopping, to: host)
        later(.milliseconds(50)) { [weak self] in
            if let self, host.process === process { crash(host) }
        }
    }

    /// Notifies the daemon that its machine is about to sleep, as logind does.
    func announceSleep(_ host: Host) {
        guard host.isRunning else { return }
        host.isSleepAnnounced = true
        dispatch(.sleeping, to: host)
    }

    func sleep(_ host: Host) {
        guard host.isRunning else { return }
        trace.record(now, host.index, "falls asleep")
        host.isAsleep = true
        connectivityChanged()
    }

    /// - Parameter leap: The extra milliseconds that the sleep lasted by the host's own clocks.
    func wake(_ host: Host, leap: Int64 = 0) {
        guard host.isAsleep else { return }
        trace.record(now, host.index, "wakes up, \(leap) ms later")
        host.isAsleep = false
        host.clock.leap += leap
        host.clock.wallOffset += leap
        observe(.wakes(host))
        if host.isSleepAnnounced { dispatch(.woke, to: host) }
        host.isSleepAnnounced = false
        if host.connections > 0 { reportInterfaces(of: host) }
        if let process = host.process {
            setTimer(of: host, process, to: .milliseconds(NewsroomLimits.tick.milliseconds))
            for (packet, endpoint) in process.takeUnread() {
                schedule(.datagram(packet, from: endpoint, to: host), in: .microseconds(0))
            }
        }
        connectivityChanged()
        breakDeadConnections(of: host)
    }

    /// Cuts all paths between a machine and the others.
    func isolate(_ host: Host) {
        for other in hosts where other !== host {
            connectivity.cut(from: host.index, to: other.index)
            connectivity.cut(from: other.index, to: host.index)
        }
        connectivityChanged()
    }

    /// Notifies the daemon that its network changed, as when the carrier is lost.
    func changeNetwork(of host: Host) {
        guard host.isRunning else { return }
        for peer in host.configuredPeers { locate(peer, for: host) }
        dispatch(.networkChanged, to: host)
    }

    /// Sets new voters with the recovery code if removals have left no majority of the current
    /// voters.
    func recoverVoters() {
        for host in newsroomHosts {
            guard let state = host.process?.state,
                let voters = state.locking.claims.votersToRecover,
                let fact = try? Founding.recovery(
                    code: founded.recovery, .configuration(voters), in: founded.newsroom,
                    lamport: state.node.clock.now.advanced())
            else { continue }
            ask(.adopt(fact), host)
            return
        }
    }

    // MARK: mDNS

    /// Makes a daemon and its peers discover each other where multicast works. Repeats
    /// periodically, because mDNS announces and queries again when an interface comes back.
    private func discover(_ host: Host) {
        let run = host.runs
        later(options.discoveryPeriod) { [weak self] in
            if let self, host.process?.run == run { discover(host) }
        }
        guard rates.isMulticastOn else { return }
        for other in hosts where other !== host && other.newsroom == host.newsroom {
            let delay = Delay.milliseconds(Int64.random(in: 50...1_500, using: &random))
            later(delay) { [weak self] in
                guard let self, host.isRunning, other.isRunning, host.process?.run == run else {
                    return
                }
                if connectivity.carriesDatagrams(from: host, to: other) {
                    dispatch(
                        .discovered([DiscoveredAddress(host.endpoint, of: host.member)]), to: other)
                }
                if connectivity.carriesDatagrams(from: other, to: host) {
                    dispatch(
                        .discovered([DiscoveredAddress(other.endpoint, of: other.member)]), to: host
                    )
                }
            }
        }
    }
}
