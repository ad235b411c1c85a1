internal import Newsroom
internal import Redux
internal import Replication
internal import Wire

/// A simulated machine, whose key, disk and clocks persist across runs of its daemon.
final class Host {
    let index: Int
    let newsroom: NewsroomID
    let identity: Wire.Identity
    private(set) var signer: Signer
    /// The invite with which a new machine joins.
    private(set) var invitation: HeldInvite?
    /// The machine's network address.
    var endpoint: Endpoint
    /// The index of the host whose machine it runs on: its own, unless it is a second user's
    /// daemon.
    var machine: Int
    /// The hosts that it has as configured peers, besides those of `Options.knowsAddresses`.
    var configuredPeers: [Endpoint] = []
    /// False from a wake or boot until a late network arrives.
    var hasNetwork = true
    /// How often its network has arrived late.
    var connections = 0
    /// Whether a dock gives it a second interface.
    var isDocked = false
    var disk: Disk
    var clock: HostClock
    /// The journal of lock changes, if the run simulates history.
    var journal: HostJournal?
    /// The running daemon, if any.
    var process: Process?
    /// The setting `alone`.
    var trustsKnownNetworks = true
    /// The number of times that the daemon has started.
    var runs = 0
    /// Whether the machine is powered on, so that its network interface responds.
    var isOn = true
    /// Whether the machine is suspended.
    var isAsleep = false
    /// Whether the daemon was notified of this sleep, and so will be notified of the wake.
    var isSleepAnnounced = false
    /// Whether the disk was restored from an older copy, or the key also runs on another machine.
    /// Such a host cannot guarantee its promises.
    var isTainted = false
    /// The articles that had unwritten claims when the last run ended.
    var unwritten: Set<ArticleID> = []
    /// The host's Byzantine behavior, if any.
    var misconduct: ByzantineMember?
    /// Whether the host has violated the protocol. Only a restart clears its bad entries from its
    /// peers, and notices to its editor are not checked.
    var hasMisbehaved = false

    init(
        index: Int, newsroom: NewsroomID, identity: Wire.Identity, signer: Signer, disk: Disk,
        drift: Int64
    ) {
        self.index = index
        machine = index
        self.newsroom = newsroom
        self.identity = identity
        self.signer = signer
        self.disk = disk
        clock = HostClock(drift: drift)
        endpoint = Endpoint(host: "10.0.\(index / 250).\(index % 250 + 1)", port: Host.port)
    }

    var member: MemberID { identity.member }

    /// Gives an invite code to a machine that will join.
    func invite(as names: Names, with code: JoinCode, signer: Signer) {
        invitation = code.invitation(of: identity, names: names)
        self.signer = signer
    }

    /// Whether a daemon is running and the machine is awake.
    var isRunning: Bool { process != nil && !isAsleep }

    /// Whether the network interface responds.
    var isReachable: Bool { isOn && !isAsleep && hasNetwork }

    /// Whether the host currently follows the protocol, as far as it can.
    var isHonest: Bool { misconduct == nil }

    static let port: UInt16 = 7947
}

/// One run of a daemon: the production store and packet codec, and the state of their I/O.
final class Process {
    let run: Int
    let store: Store<NewsroomReducer>
    var packets: PacketCodec
    var ends: [LinkID: (connection: Connection, side: Connection.Side)] = [:]
    var writes = WriteQueue()
    var ticks: TickSchedule
    /// The number of tick timers that were set. Only the last one fires.
    var timers = 0
    /// The transaction that is being written.
    var transaction: [Record] = []
    /// The commands that have not been answered yet.
    var waiting: [RequestID: Command] = [:]
    /// The datagrams that the kernel buffered for the daemon while the machine slept.
    private var unread: [(packet: [UInt8], endpoint: Endpoint)] = []
    private var requests: UInt64 = 0
    private var lastLink: UInt64 = 0

    init(run: Int, store: Store<NewsroomReducer>, packets: consuming PacketCodec) {
        self.run = run
        self.store = store
        self.packets = packets
        ticks = TickSchedule(at: store.state.now.monotonic)
    }

    var state: NewsroomState { _read { yield store.state } }

    /// Returns the result of `question` on the state, without copying the state.
    func ask<Answer>(_ question: (NewsroomState) -> Answer) -> Answer { store.ask(question) }

    /// Updates the packet codec with the store's roster, instance and key.
    func updateCodec() {
        packets.update(
            roster: state.facts.rosterDigest, state.roster.orderedIDs,
            instance: state.node.instance,
            key: state.membership.keyring.newsroomKey,
            at: state.now.monotonic)
    }

    /// The capacity of the kernel's receive buffer, in datagrams.
    private static let mostUnread = 64

    func keepUnread(_ packet: [UInt8], from endpoint: Endpoint) {
        guard unread.count < Process.mostUnread else { return }
        unread.append((packet, endpoint))
    }

    func takeUnread() -> [(packet: [UInt8], endpoint: Endpoint)] {
        defer { unread = [] }
        return unread
    }

    /// The articles whose claims are not on disk yet.
    var unwritten: Set<ArticleID> {
        var articles: Set<ArticleID> = []
        for case .ownClaim(let claim, _) in writes.pending { articles.insert(claim.article) }
        return articles
    }

    func nextLink() -> LinkID {
        lastLink += 1
        return LinkID(lastLink)
    }

    func nextRequest() -> RequestID {
        requests += 1
        return RequestID(requests)
    }
}
