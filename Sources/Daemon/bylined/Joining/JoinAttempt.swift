internal import BylineClient
internal import Discovery
internal import Doctor
internal import Logging
internal import NIOCore
internal import NIOPosix
internal import Newsroom
internal import Node
internal import Replication
internal import Storage
internal import Synchronization
internal import SystemAccess
internal import Transport
internal import Wire

/// Joins a newsroom by running the daemon's node until a member admits it. Until then only the key
/// is on disk, so an interrupted join can be resumed.
struct JoinAttempt {
    /// No member has admitted this machine.
    struct Failure: Error, CustomStringConvertible {
        let progress: JoinProgress
        let description: String
    }

    let code: JoinCode
    let names: Names
    /// The member on this machine, if the newcomer is its seat.
    var host: MemberID?
    var home: String
    var options: NetworkOptions
    let logger: Logger

    /// Joins the newsroom and creates the home.
    ///
    /// - Throws: An error if no member admitted this machine, or the home cannot be created.
    func join(within limit: Duration) async throws {
        let identity = try Home.prepareIdentity(at: home)
        let records = JoinRecordBuffer()
        let progress = try await runUntilAdmitted(as: identity, keeping: records, within: limit)
        guard progress == .joined else {
            throw Failure(
                progress: progress, description: JoinMessages.failure(progress, after: limit))
        }
        try Home.create(
            at: home, identity: identity, newsroom: code.newsroom, records: records.all)
        if let warning = await LostLocks.record(in: home) {
            try? StandardStream.error.write("byline: warning: \(warning.withoutControls)\n")
        }
    }

    /// Runs the node until it is admitted, is refused or times out. Returns its progress.
    private func runUntilAdmitted(
        as identity: Wire.Identity, keeping records: JoinRecordBuffer, within limit: Duration
    ) async throws -> JoinProgress {
        var boot = Boot(member: identity.member, newsroom: code.newsroom, facts: [])
        boot.invitation = code.invitation(of: identity, names: names)
        boot.invitation?.host = host
        boot.software = .software
        boot.namedPeers = options.peers
        boot.entropy = .random(in: .min ... .max)
        let linkLoops = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let node = NodeActor(
            boot: boot,
            signer: Signer(
                identity: identity, newsroom: code.newsroom, redeeming: code.secret),
            keyMaker: KeyMaker(identity: identity, newsroom: code.newsroom),
            records: records, journal: nil, eventLoop: MultiThreadedEventLoopGroup.singleton.next(),
            logger: logger, recorder: nil, surveyor: nil)
        let transport = try node.makeTransport(
            port: options.port ?? 0, identity: identity, interfaces: options.interfacesOrAliases,
            linksOn: linkLoops.next())
        boot.port = try await transport.start()
        await node.start(boot, over: transport) { _, _ in }
        let discoveryService = DiscoveryService(
            node: node, newsroom: code.newsroom, member: identity.member, port: boot.port,
            options: options, logger: logger)
        // It is no child task, so that the join does not wait for the end of a query.
        let search = Task { [options] in try await Self.dialNeighbours(of: node, options) }
        let progress = await withTaskGroup(of: JoinProgress?.self) { group in
            group.addTask {
                try? await discoveryService.run()
                return nil
            }
            group.addTask {
                await reportProgress(of: node, within: limit)
                return nil
            }
            group.addTask {
                await node.first { state in
                    switch state.peers.joinProgress {
                    case .joined, .refused: state.peers.joinProgress
                    case .searching, .met: nil
                    }
                }
            }
            group.addTask {
                try? await Task.sleep(for: limit)
                return await node.read(\.peers.joinProgress)
            }
            defer { group.cancelAll() }
            for await progress in group { if let progress { return progress } }
            return .searching
        }
        search.cancel()
        await node.stop()
        try await linkLoops.shutdownGracefully()
        if progress == .searching, let missing = JoinMessages.missing(await node.interfacesMissing)
        {
            throw Obstacle(missing)
        }
        return progress
    }

    /// Dials the daemons that answer a fresh query, for as long as the join is slow. Avahi finds
    /// nobody once the other devices of a large network have filled its cache.
    ///
    /// An answer names no newsroom. The node ignores the refusals of other newsrooms.
    private static func dialNeighbours(of node: NodeActor, _ options: NetworkOptions) async throws {
        var settings = NetworkSettings()
        settings.interfaces = options.interfaces
        while options.discovery != .off {
            try await Task.sleep(for: DaemonLimits.progressDelay)
            let answers = await onThread { [settings] in
                FreshQuery.sightings(on: settings.queriedInterfaces).answers
            }
            try Task.checkCancellation()
            let endpoints = answers.compactMap { answer in
                answer.port.map { Endpoint(host: answer.host, port: $0) }
            }
            await node.dispatch(.discovered(endpoints.map { DiscoveredAddress($0, of: nil) }))
        }
    }

    /// Prints progress messages once the join takes longer than people expect.
    private func reportProgress(of node: NodeActor, within limit: Duration) async {
        guard (try? await Task.sleep(for: DaemonLimits.progressDelay)) != nil else { return }
        var printed: Set<String> = []
        while !Task.isCancelled {
            let sentence = await node.first { [printed] state in
                JoinMessages.wait(state.peers.joinProgress, for: limit).flatMap {
                    printed.contains($0) ? nil : $0
                }
            }
            guard let sentence else { return }
            try? StandardStream.error.write("byline: \(sentence)\n")
            printed.insert(sentence)
        }
    }
}

/// Buffers the records of a joining machine, whose home is created only after admission.
///
/// From the newsroom key onwards it reports every write as failed. Otherwise the node would send
/// messages that depend on durability, such as acks, for a membership that a crash could undo.
final class JoinRecordBuffer: RecordStore {
    private struct Records {
        var written: [Newsroom.Record] = []
        var refused: [Newsroom.Record] = []
        var hasKey = false
    }

    private let records = Mutex(Records())

    var all: [Newsroom.Record] { records.withLock { $0.written + $0.refused } }

    func write(
        _ new: [Newsroom.Record],
        completion: @escaping @Sendable (Result<Void, StorageError>) -> Void
    ) {
        let isWritten = records.withLock { records in
            records.hasKey =
                records.hasKey
                || new.contains { if case .newsroomKey = $0 { true } else { false } }
            guard records.hasKey else {
                records.written += new
                return true
            }
            // A failed write is retried together with all later records.
            if !new.isEmpty { records.refused = new }
            return false
        }
        completion(isWritten ? .success(()) : .failure(.closed(path: "the data directory")))
    }
}
