internal import Newsroom
internal import Redux
internal import Replication
internal import Wire

/// A machine of the newsroom: a key, a disk and clocks that outlive its daemon's runs.
final class Host {
    let index: Int
    let newsroom: NewsroomID
    let identity: Wire.Identity
    private(set) var signer: Signer
    /// What a newcomer holds.
    private(set) var invitation: HeldInvite?
    /// Where it is reached.
    let endpoint: Endpoint
    var disk: Disk
    var clock: HostClock
    /// What happened to the locks, if the run is about that.
    var journal: HostJournal?
    /// The daemon's run, if one is running.
    var process: Process?
    /// Counts the daemon's runs.
    var runs = 0
    /// The power is on: the network card answers.
    var isOn = true
    /// The lid is closed.
    var isAsleep = false
    /// The daemon was told of this sleep, and is told of its end.
    var isSleepAnnounced = false
    /// What was written to this disk was undone by putting an older copy back, or its key runs on
    /// another machine, too: what it promised is not in its hands any more.
    var isTainted = false
    /// The articles of which something was on its way to the disk when the last run ended.
    var unwritten: Set<ArticleID> = []
    /// How it breaks the rules, if it does.
    var misconduct: ByzantineMember?
    /// It has broken the rules: only a new run lets the others forget it, and what its editor was
    /// told is of no interest.
    var hasMisbehaved = false

    init(
        index: Int, newsroom: NewsroomID, identity: Wire.Identity, signer: Signer, disk: Disk,
        drift: Int64
    ) {
        self.index = index
        self.newsroom = newsroom
        self.identity = identity
        self.signer = signer
        self.disk = disk
        clock = HostClock(drift: drift)
        endpoint = Endpoint(host: "10.0.\(index / 250).\(index % 250 + 1)", port: Host.port)
    }

    var member: MemberID { identity.member }

    /// Hands a code to a machine that is to join.
    func invite(as names: Names, with code: JoinCode, signer: Signer) {
        invitation = code.invitation(of: identity, names: names)
        self.signer = signer
    }

    /// A daemon runs and is not asleep.
    var isRunning: Bool { process != nil && !isAsleep }

    /// Whether the network card answers at all.
    var isReachable: Bool { isOn && !isAsleep }

    /// It follows the rules, as far as it can.
    var isHonest: Bool { misconduct == nil }

    static let port: UInt16 = 7947
}

/// One run of a daemon: the production store and packets, and the shell's bookkeeping.
final class Process {
    let run: Int
    let store: Store<NewsroomReducer>
    var packets: PacketCodec
    var ends: [LinkID: (connection: Connection, side: Connection.Side)] = [:]
    var writes = WriteQueue()
    /// The transaction that the disk is busy with.
    var transaction: [Record] = []
    /// What editors asked for, until it is answered.
    var waiting: [RequestID: Command] = [:]
    /// Datagrams that came while the machine slept: what the kernel keeps for the daemon.
    private var unread: [(packet: [UInt8], endpoint: Endpoint)] = []
    private var requests: UInt64 = 0
    private var lastLink: UInt64 = 0

    init(run: Int, store: Store<NewsroomReducer>, packets: consuming PacketCodec) {
        self.run = run
        self.store = store
        self.packets = packets
    }

    var state: NewsroomState { _read { yield store.state } }

    /// What `question` makes of the state, without a copy of it.
    func ask<Answer>(_ question: (NewsroomState) -> Answer) -> Answer { store.ask(question) }

    /// Has the packets follow the store.
    func follow() {
        packets.follow(
            roster: state.facts.rosterDigest, state.roster.orderedIDs, instance: state.instance,
            key: state.keyring.newsroomKey,
            at: state.now.monotonic)
    }

    /// More than this finds no room in the kernel.
    private static let mostUnread = 64

    func keepUnread(_ packet: [UInt8], from endpoint: Endpoint) {
        guard unread.count < Process.mostUnread else { return }
        unread.append((packet, endpoint))
    }

    func takeUnread() -> [(packet: [UInt8], endpoint: Endpoint)] {
        defer { unread = [] }
        return unread
    }

    /// The articles whose claims wait for the disk.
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
