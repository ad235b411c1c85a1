public import Replication

/// A node's complete state: the replicated data, its recent observations and its promises.
public struct NewsroomState: Hashable, Sendable {
    /// This member.
    public internal(set) var member: MemberID
    /// The current instance.
    public internal(set) var instance = Instance(start: .zero, nonce: 0)
    /// The version of this instance's newest write.
    public internal(set) var version = Version.zero
    /// The logical clock.
    public internal(set) var clock = LamportClock(restartingFrom: .zero)
    /// Each member's use of this node's resources.
    var quotas = Quotas()
    /// How often members have exceeded each quota.
    public internal(set) var overQuota: [Quota: UInt64] = [:]
    /// Which members advanced the logical clock, and how far.
    public internal(set) var clockPushes = ClockAdvanceBudgets()
    /// The port on which this daemon listens for TCP links.
    public internal(set) var port: UInt16 = 0
    /// This daemon's version.
    var software: Text?
    /// When the last action happened.
    public internal(set) var now: Time
    /// When this run started.
    public internal(set) var started: Moment
    /// Whether the daemon is shutting down and starts no new work.
    public internal(set) var isStopping = false
    var random = SplitMix64(seed: 0)

    /// The signed facts from which the roster is derived.
    public internal(set) var facts: FactSet
    /// The entries of all members.
    public internal(set) var replica = NewsroomReplica()
    /// The exchange of history with peers' journals; nil if this node has no journal.
    var history: HistoryExchange?
    var gate = WriteGate()
    /// The roster change that is waiting to be persisted.
    var staged: StagedFacts?
    /// The number of refused or dropped inputs, by reason.
    public internal(set) var drops: [Drop: UInt64] = [:]
    /// The rare branches that this run has taken.
    package private(set) var rareBranches: Set<RareBranch> = []
    /// The number of entries and facts from a later version that were stored and relayed without
    /// being understood.
    public internal(set) var unknownStatements: UInt64 = 0
    /// The known claims on every article, and this node's promises about them.
    public internal(set) var lockTable = LockTable()
    /// The notices that this member's editor has not seen yet.
    public internal(set) var inbox = Inbox()
    /// Tracks the claims and releases that this member or its peers lost in a crash.
    public internal(set) var pastRuns = PastRuns()
    /// The wait lines, with their asks and answers.
    public internal(set) var waitQueue = WaitQueue()
    /// The sessions and activity of the people and programs on this machine.
    public internal(set) var sessionTable: SessionTable
    /// This member's application actions, and how far each member's were delivered in this run.
    public internal(set) var actionWindow = ActionWindow()
    /// This node's view of which members are present.
    public internal(set) var detector: FailureDetector
    /// How the other members' beacons arrive.
    var pathTable = PathTable()
    /// The probes of members that peers have reported as crashed.
    var downProbes = DownProbes()
    var recentCrashes: [MemberID: Crash] = [:]
    /// When to repeat relayed acks.
    var ackRetries = AckRetries()
    /// Whether this node is connected, alone or cut off.
    var monitor: ConnectivityMonitor
    /// What this node may have missed while it was away.
    var verification = ClaimVerification()
    /// Tracks which of the peers' entries are persisted.
    var peerCache = PeerCache()
    /// The latest saves of every article.
    var revisions = RevisionLedger()
    /// The revisions that this member's editor works from.
    var workingCopies: [ArticleID: WorkingCopy] = [:]
    /// Unsaved changes in this member's articles, and the locks that are about to move.
    var handovers = Handovers()
    /// This editor's away note.
    var ownAway: Away?
    /// The names of this machine's folders. They are not stored: the watcher reports them again.
    var ownFolders: [Text] = []
    var folderSession: SessionID?
    /// The instances of this member's key, and the keys that are in use on two machines.
    public internal(set) var cloneWatch = CloneWatch()
    /// The members that signed two different entries with the same version.
    var equivocations = Equivocations()
    /// The members whose daemons sent a format 1 hello and have not been heard since.
    var format1Peers: Set<MemberID> = []
    /// The link of the last newcomer whose software was too old for this format 1 newsroom.
    var turnedAway: Link?
    /// The links that are up, and the addresses to dial.
    public internal(set) var linkTable = LinkTable()
    /// The newsroom key and its rotation schedule.
    public internal(set) var keyring = Keyring()
    /// The schedule on which this voter starts ballots about the next voters (policy `quorum`).
    var ballots = BallotScheduler()
    /// This newcomer's invite, until it has been redeemed.
    package internal(set) var invitation: HeldInvite?
    /// Whether this member has inherited the articles and devices of the member it replaced, if
    /// any.
    var hasInherited = false
    /// When an admin was last heard, according to this machine's disk.
    var adminHeard: WallTime?
    /// The state that was last announced to local subscribers.
    public internal(set) var lastAnnounced = LastAnnounced()

    /// Creates the state of a node before its first action.
    public init(member: MemberID, newsroom: NewsroomID, at time: Time) {
        self.member = member
        facts = FactSet(newsroom: newsroom)
        now = time
        started = time.monotonic
        sessionTable = SessionTable(at: time.monotonic)
        detector = FailureDetector(of: member, at: time.monotonic)
        monitor = ConnectivityMonitor(at: time.monotonic)
    }

    /// Shortens the retention of ended claims, for tests that cannot wait a week.
    package mutating func keep(_ keeping: RetentionPolicy) { lockTable.setRetentionPolicy(keeping) }

    /// The newsroom.
    public var newsroom: NewsroomID { facts.newsroom }

    /// The newsroom's members.
    public var roster: Roster { facts.roster }

    /// The newsroom's lock policy.
    public var policy: LockPolicy { roster.genesis?.policy ?? .advisory }

    /// How long this run has lasted.
    public var uptime: Span { moment - started }

    var needsMajority: Bool { policy.rules.needsMajority }

    var moment: Moment { now.monotonic }

    mutating func drop(_ reason: Drop) { drops[reason, default: 0] += 1 }

    mutating func mark(_ branch: RareBranch) { rareBranches.insert(branch) }
}

/// A lock as it was announced to local subscribers.
struct AnnouncedLock: Hashable, Sendable {
    let claim: Claim
    var isOrphaned: Bool
}

/// The reason why an input was dropped. Drops are counted and are never fatal.
public enum Drop: String, Hashable, Sendable, CaseIterable {
    /// A statement signed by a key that is not in the roster.
    case notAMember
    /// A message that is not allowed on its transport, or that arrived before the handshake.
    case outOfPlace
    /// A beacon that was already received, or that belongs to an older instance.
    case staleBeacon
    /// A beacon of an instance that has not yet been proved alive.
    case unprovenBeacon
    /// An ack of a claim that is unknown or is not the deciding claim.
    case strayAck
    /// A refusal of a claim that is not pending, or a refusal under another policy.
    case strayRefusal
    /// A stamp or term that would advance this node's clock by more than its sender's limit.
    case farAhead
    /// A link from another newsroom.
    case otherNewsroom
    /// A link whose key is not in the roster.
    case refusedLink
    /// A link over the limit.
    case linkCap
    /// An mDNS address over the limits.
    case hintCap
    /// A fact that nothing depends on, from an author who has exceeded the quota of facts.
    case factQuota
    /// A failed disk write.
    case diskFailure
}
