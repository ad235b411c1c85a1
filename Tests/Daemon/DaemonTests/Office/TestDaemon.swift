import BylineClient
import Logging
import Newsroom
import Node
import Replication
import Storage
import Synchronization
import TestSupport
import TypedNames
import Wire

@testable import LocalAPI
@testable import NewsroomAPI
@testable import bylined

/// One machine of a ``TestOffice``. Its home has a real socket, so any client can use it.
final class TestDaemon: @unchecked Sendable {
    let editor, device, host: String
    let home: HomeLocation
    let client: DaemonClient
    let world: OfficeWorld
    let clock: MachineClock
    /// The setting `alone`, and the board, for the next start.
    var worksAlone = true
    var board = Board(ports: [])
    var logger = DaemonRun.logger
    /// What its listeners and its discovery would report.
    let networkWarnings = Mutex<[DaemonWarning]>([])
    private var published: [Event] = []

    init(_ editor: String, number: Int, in world: OfficeWorld) throws {
        self.editor = editor
        self.world = world
        device = "host-\(number)"
        host = "10.0.0.\(number)"
        home = try HomeLocation(home: world.directory + "/" + device)
        client = DaemonClient(socketPath: home.socket)
        clock = MachineClock(world.time)
    }

    var run: DaemonRun? { world.runs[host] }
    var member: String { get async throws { try await client.status().identity.member } }

    /// Every event that it has published, in all its runs.
    var events: [Event] {
        while case .send(let outgoing) = run?.cursor.next() {
            published += [outgoing.event].compactMap(\.self)
        }
        return published
    }

    func events(_ name: EventName) -> [Event] { events.filter { $0.name == name } }

    // MARK: The process

    func start() async throws {
        precondition(run == nil, "\(editor)'s daemon is running")
        world.runs[host] = try await DaemonRun(self)
        await world.settle()
    }

    /// Says goodbye.
    func stop() async { await end(isCrash: false) }

    /// Ends like a killed process. Writes that were held back are lost.
    func crash() async { await end(isCrash: true) }

    private func end(isCrash: Bool) async {
        await world.settle()
        _ = events
        await world.runs.removeValue(forKey: host)?.end(isCrash: isCrash)
        await world.settle()
    }

    // MARK: The machine

    func setDisk(_ mode: TestDisk.Mode) async {
        run?.disk.switchTo(mode)
        await world.settle()
    }

    func setClock(aheadBy lead: Duration) {
        clock.settings.withLock { $0.lead = lead.milliseconds }
    }

    /// - Parameter isNoticed: the kernel reports the lost carrier.
    func unplug(isNoticed: Bool = true) async {
        await world.network.change { [host] in $0.unplugged.insert(host) }
        await dispatch(isNoticed ? .networkChanged : nil)
    }

    func plugIn(isNoticed: Bool = true) async {
        await dispatch(isNoticed ? .networkChanged : nil)
        await world.network.change { [host] in $0.unplugged.remove(host) }
        await world.settle()
    }

    /// - Parameter isAnnounced: logind tells the daemon first.
    func suspend(isAnnounced: Bool = true) async {
        await dispatch(isAnnounced ? .sleeping : nil)
        clock.settings.withLock { $0.isAsleep = true }
        await unplug(isNoticed: false)
    }

    /// The network stays away until ``plugIn(isNoticed:)``.
    func wake(isAnnounced: Bool = true) async {
        clock.settings.withLock { $0.isAsleep = false }
        await dispatch(isAnnounced ? .woke : nil)
        await world.advance(by: .zero)
    }

    /// Does what its discovery does when a machine announces a move to a new newsroom.
    func hearOfMove() async { await dispatch(.moveAnnounced(true)) }

    private func dispatch(_ action: Action?) async {
        if let action { await run?.newsroom.node.dispatch(action) }
        await world.settle()
    }

    // MARK: Joining

    func names(isAgent: Bool = false) throws -> Names {
        try TypedName.names(editor: editor, device: device, isAgent: isAgent)
    }

    func complete(_ boot: inout Boot) {
        boot.port = MemoryNetwork.port
        boot.software = .software
        boot.trustsKnownNetworks = worksAlone
        boot.entropy = .random(in: .min ... .max)
    }

    /// Runs a node until a member admits it, and creates the home. Throws the refusal's message.
    func join(with text: String, isAgent: Bool = false, asGuestOf seatHost: TestDaemon? = nil)
        async throws
    {
        let code = try JoinCode(parsing: text)
        let identity = try Home.prepareIdentity(at: home.state)
        var boot = Boot(member: identity.member, newsroom: code.newsroom, facts: [])
        boot.invitation = code.invitation(of: identity, names: try names(isAgent: isAgent))
        boot.invitation?.host = seatHost?.run?.newsroom.identity.member
        complete(&boot)
        let records = JoinRecordBuffer()
        let node = NodeActor(
            boot: boot,
            signer: Signer(identity: identity, newsroom: code.newsroom, redeeming: code.secret),
            keyMaker: KeyMaker(identity: identity, newsroom: code.newsroom),
            records: records, journal: nil, eventLoop: world.network.loop, clock: clock,
            logger: DaemonRun.logger, recorder: nil, surveyor: nil)
        await world.network.start(
            node, boot,
            over: try MemoryTransport(host: host, member: boot.member, on: world.network)
        ) { _, _ in }
        await world.settle()
        for _ in 0..<60 {
            let progress = await node.read(\.peers.joinProgress)
            if case .refused = progress { break }
            if progress == .joined { break }
            await world.advance(by: .milliseconds(500))
        }
        let progress = await node.read(\.peers.joinProgress)
        await node.stop()
        await world.settle()
        guard progress == .joined else {
            throw NotAsExpected(description: JoinMessages.failure(progress, after: .seconds(30)))
        }
        try Home.create(
            at: home.state, identity: identity, newsroom: code.newsroom, records: records.all)
    }
}
