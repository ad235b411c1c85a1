internal import Newsroom
internal import Redux
internal import Replication
internal import Wire

/// Transforms a message received over a link or in a datagram. Returning nil drops the message.
typealias MessageChange = @Sendable (Message, LinkID?, NewsroomState) -> Message?

extension Simulation {
    /// The transformation of incoming messages that simulates the planted bug, if the bug affects
    /// input.
    var incomingSabotage: MessageChange? {
        switch bug {
        case .instanceNotCompared: Simulation.acceptingOldInstances
        case .tombstoneFloorIgnored: Simulation.ignoringTombstoneFloor
        case .lamportNotMerged: Simulation.ignoringStamps
        case .relaysRunOpened: Simulation.acceptingUnsignedInstances
        case .relaysOmissionBelieved: Simulation.acceptingPartialDeltas
        case .relayedEntriesDropped: Simulation.droppingRelayedEntries
        case .orphanJudgedFromOwnHearingOnly: Simulation.droppingRelayedBeacons
        case .beaconReplayAccepted: Simulation.acceptingReplayedBeacons
        case .unprovenInstanceHeard: Simulation.acceptingUnprovenBeacons
        case .twinReportIgnored: Simulation.ignoringDuplicateReports
        default: nil
        }
    }

    static func transformingInput(_ change: @escaping MessageChange) -> Sabotage {
        { state, timed, next in
            switch timed.action {
            case .datagram(let message, let endpoint):
                guard let changed = change(message, nil, state()) else { return [] }
                return next(TimedAction(at: timed.time, .datagram(changed, from: endpoint)))
            case .message(let link, let message):
                guard let changed = change(message, link, state()) else { return [] }
                return next(TimedAction(at: timed.time, .message(link, changed)))
            default: return next(timed)
            }
        }
    }

    // MARK: Entries

    private static let acceptingOldInstances: MessageChange = { message, _, state in
        message.changingEntries { entry in
            guard let run = state.log.replica.namespaces[entry.member]?.current?.instance,
                entry.instance < run, entry.member != state.member
            else { return entry }
            return entry.with(instance: run)
        }
    }

    private static let ignoringTombstoneFloor: MessageChange = { message, _, _ in
        message.changingEntries { entry in
            guard case .presence(let presence) = entry.payload.body else { return entry }
            return entry.with(
                body: .presence(Presence(base: presence.base, forgotten: presence.forgotten)))
        }
    }

    private static let ignoringStamps: MessageChange = { message, _, _ in
        switch message {
        case .beacons(let beacons): .beacons(beacons.map { $0.with(lamport: .zero) })
        case .heardBeacons(let beacons, let ago):
            .heardBeacons(beacons.map { $0.with(lamport: .zero) }, ago: ago)
        case .hello(let hello):
            .hello(
                Hello(
                    tag: hello.tag, instance: hello.instance, lamport: .zero,
                    factsDigest: hello.factsDigest, port: hello.port,
                    digestHint: hello.digestHint))
        default: message.changingEntries { $0.with(lamport: .zero) }
        }
    }

    /// Treats an empty delta as if the member had signed an entry of the instance that the delta
    /// names.
    private static let acceptingUnsignedInstances: MessageChange = { message, _, state in
        message.changingDeltas { delta in
            guard delta.entries.isEmpty, delta.member != state.member,
                let known = state.log.replica.entry(delta.member, .presence),
                delta.instance > known.instance
            else { return delta.entries }
            return [known.with(instance: delta.instance, version: Version(.max))]
        }
    }

    /// Treats a partial delta as if the member had signed a census of only the entries received.
    private static let acceptingPartialDeltas: MessageChange = { message, _, state in
        message.changingDeltas { delta in
            guard let last = delta.entries.last, delta.member != state.member else {
                return delta.entries
            }
            var namespace = state.log.replica.namespaces[delta.member] ?? Namespace()
            for entry in delta.entries { _ = namespace.merge(entry) }
            guard let log = namespace.newest, log.instance == delta.instance else {
                return delta.entries
            }
            return delta.entries.dropLast() + [last.with(census: log.held)]
        }
    }

    private static let droppingRelayedEntries: MessageChange = { message, link, state in
        guard let link, let author = state.peers.linkTable.links[link]?.member else {
            return message
        }
        switch message {
        case .entries(let entries): return .entries(entries.filter { $0.member == author })
        case .deltas(let deltas): return .deltas(deltas.filter { $0.member == author })
        default: return message
        }
    }

    // MARK: Beacons

    private static let droppingRelayedBeacons: MessageChange = { message, link, state in
        guard let link else { return message }
        switch message {
        case .beacons(let beacons):
            return .beacons(
                beacons.filter { $0.member == state.peers.linkTable.links[link]?.member })
        case .heardBeacons(_, let ago): return .heardBeacons([], ago: ago)
        default: return message
        }
    }

    private static let ignoringDuplicateReports: MessageChange = { message, _, _ in
        guard case .beacons(let beacons) = message else { return message }
        return .beacons(beacons.map { $0.with(keepsDuplicate: false) })
    }

    private static let acceptingReplayedBeacons: MessageChange = { message, _, state in
        guard case .beacons(let beacons) = message else { return message }
        return .beacons(
            beacons.map { beacon in
                guard let peer = state.peers[beacon.member],
                    beacon.instance == peer.instance,
                    beacon.counter <= peer.counter
                else { return beacon }
                return beacon.with(counter: peer.counter + 1)
            })
    }

    private static let acceptingUnprovenBeacons: MessageChange = { message, link, state in
        guard case .beacons(let beacons) = message else { return message }
        return .beacons(
            beacons.map { beacon in
                guard let peer = state.peers[beacon.member], let run = peer.instance,
                    beacon.instance > run
                else { return beacon }
                return beacon.with(instance: run, counter: peer.counter + 1)
            })
    }
}

extension Action {
    /// The received message, if the action carries one.
    var receivedMessage: Message? {
        switch self {
        case .datagram(let message, _), .message(_, let message): message
        default: nil
        }
    }
}

extension Message {
    /// Replaces the entries of each delta. The delta takes the instance of its new entries.
    fileprivate func changingDeltas(_ change: (NewsroomDelta) -> [NewsroomEntry]) -> Message {
        guard case .deltas(let deltas) = self else { return self }
        return .deltas(
            deltas.map { delta in
                let entries = change(delta)
                return NewsroomDelta(
                    member: delta.member, instance: entries.first?.instance ?? delta.instance,
                    from: delta.from, upTo: delta.upTo, entries: entries)
            })
    }

    fileprivate func changingEntries(_ change: (NewsroomEntry) -> NewsroomEntry) -> Message {
        switch self {
        case .entries(let entries): return .entries(entries.map(change))
        case .deltas: return changingDeltas { $0.entries.map(change) }
        case .ackRefusal(let refusal):
            return .ackRefusal(
                AckRefusal(
                    member: refusal.member, article: refusal.article, claim: refusal.claim,
                    conflicts: refusal.conflicts, term: refusal.term, lamport: refusal.lamport,
                    entries: refusal.entries.map(change)))
        default: return self
        }
    }
}

extension NewsroomEntry {
    fileprivate func with(
        instance: Instance? = nil, version: Version? = nil, lamport: LamportStamp? = nil,
        body: EntryBody? = nil, census: Census? = nil
    ) -> NewsroomEntry {
        NewsroomEntry(
            member: member, instance: instance ?? self.instance, version: version ?? self.version,
            lamport: lamport ?? self.lamport, key: key,
            payload: NewsroomPayload(body: body ?? payload.body, statement: payload.statement),
            census: census ?? self.census)
    }
}

extension Beacon {
    fileprivate func with(
        instance: Instance? = nil, counter: UInt64? = nil, lamport: LamportStamp? = nil,
        keepsDuplicate: Bool = true
    ) -> Beacon {
        Beacon(
            member: member, instance: instance ?? self.instance, counter: counter ?? self.counter,
            lamport: lamport ?? self.lamport, version: version, digestHint: digestHint, port: port,
            isGoodbye: isGoodbye, echoes: echoes, duplicate: keepsDuplicate ? duplicate : nil,
            wall: wall,
            activity: activity, paths: paths, statement: statement)
    }
}
