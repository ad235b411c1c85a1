public import Replication

/// All that one node knows: what is replicated, what it heard lately, and what it promised.
public struct NewsroomState: Hashable, Sendable {
    /// This member.
    public internal(set) var member: MemberID
    /// This run.
    public internal(set) var instance = Instance(start: .zero, nonce: 0)
    /// This run's newest write.
    public internal(set) var version = Version.zero
    /// The logical clock.
    public internal(set) var clock = LamportClock(restartingFrom: .zero)
    /// What each member has used of this node.
    var quotas = Quotas()
    /// What members wanted beyond their quotas, and how often.
    public internal(set) var overQuota: [Quota: UInt64] = [:]
    /// Whose words moved the clock, and how far.
    public internal(set) var clockPushes = ClockPushes()
    /// Where this daemon listens for TCP links.
    public internal(set) var port: UInt16 = 0
    /// This daemon's version.
    var software: Text?
    /// When the last action happened.
    public internal(set) var now: Time
    /// When this run started.
    public internal(set) var started: Moment
    /// The daemon is about to stop: nothing is started any more.
    public internal(set) var isStopping = false
    var random = SplitMix64(seed: 0)

    /// Who belongs to the newsroom.
    public internal(set) var facts: FactSet
    /// What every member wrote.
    public internal(set) var replica = NewsroomReplica()
    /// The exchange with others' journals; nil where this node keeps none.
    var history: HistoryExchange?
    var gate = WriteGate()
    /// The change of the roster that waits for the disk.
    var staged: StagedFacts?
    /// What was refused or dropped, and how often.
    public internal(set) var drops: [Drop: UInt64] = [:]
    /// Entries and facts of a later version that were kept and relayed without being understood.
    public internal(set) var unknownStatements: UInt64 = 0
    /// The claims of every article that this node holds, and what it promised about them.
    public internal(set) var lockTable = LockTable()
    /// What this member's editor was told and has not seen.
    public internal(set) var inbox = Inbox()
    /// What crashes undid: this member's last run, and those of others.
    public internal(set) var pastRuns = PastRuns()
    /// Who waits for which article, and what is asked and answered.
    public internal(set) var waitQueue = WaitQueue()
    /// The people and programs at this machine.
    public internal(set) var workplace: Workplace
    /// Application actions: the own ones, and how far each member's were told in this run.
    public internal(set) var actionWindow = ActionWindow()
    /// Who is here, as far as this node hears.
    public internal(set) var detector: FailureDetector
    /// Whether this node is connected, alone or cut off.
    var monitor: ConnectivityMonitor
    /// What this node may have missed while it was away.
    var verification = ClaimVerification()
    /// What the disk has of the peers' entries.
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
    /// The runs of this member's key, and the keys that two machines run with.
    public internal(set) var cloneWatch = CloneWatch()
    /// The members that signed two writes of one version.
    var forks = Forks()
    /// The members whose daemons greeted in format 1 and have not been heard since.
    var format1Peers: Set<MemberID> = []
    /// The last newcomer that was too old for this newsroom of format 1.
    var turnedAway: Link?
    /// The links that are up, and the addresses to dial.
    public internal(set) var linkTable = LinkTable()
    /// The newsroom's key, and when another is due.
    public internal(set) var keyring = Keyring()
    /// When this voter begins a ballot about who votes next (policy `quorum`).
    var ballots = Ballots()
    /// What this newcomer holds, until it has redeemed its invite.
    package internal(set) var invitation: HeldInvite?
    /// Whether this member has taken up what it was left, if it took another one's place.
    var hasInherited = false
    /// When an admin was heard last, as far as this machine's disk knows.
    var adminHeard: WallTime?
    /// What watchers on this machine know.
    public internal(set) var lastAnnounced = LastAnnounced()

    /// A node before its first action.
    public init(member: MemberID, newsroom: NewsroomID, at time: Time) {
        self.member = member
        facts = FactSet(newsroom: newsroom)
        now = time
        started = time.monotonic
        workplace = Workplace(at: time.monotonic)
        detector = FailureDetector(of: member, at: time.monotonic)
        monitor = ConnectivityMonitor(at: time.monotonic)
    }

    /// Keeps less of what is over, for tests that have no week's time.
    package mutating func keep(_ keeping: Keeping) { lockTable.keep(keeping) }

    /// The newsroom.
    public var newsroom: NewsroomID { facts.newsroom }

    /// Who belongs to the newsroom.
    public var roster: Roster { facts.roster }

    /// The rule that decides locks here.
    public var policy: LockPolicy { roster.genesis?.policy ?? .advisory }

    /// How long this run has lasted.
    public var uptime: Span { moment - started }

    var needsMajority: Bool { policy.rules.needsMajority }

    var moment: Moment { now.monotonic }

    mutating func drop(_ reason: Drop) { drops[reason, default: 0] += 1 }
}

/// A lock as it was announced to this machine.
struct AnnouncedLock: Hashable, Sendable {
    let claim: Claim
    var isOrphaned: Bool
}

/// Why something from outside was not taken in; counted, never fatal.
public enum Drop: String, Hashable, Sendable, CaseIterable {
    /// A statement of a key that the roster does not know.
    case notAMember
    /// A message that does not belong on that path, or before a greeting.
    case outOfPlace
    /// A beacon that was heard before, or of an older run.
    case staleBeacon
    /// A beacon of a run that no link has shown to be alive yet.
    case unprovenBeacon
    /// An ack of a claim that is not known or does not decide.
    case strayAck
    /// A refusal of a claim that is not pending, or of another policy.
    case strayRefusal
    /// A stamp or term further ahead of this node's clock than its member may move that.
    case farAhead
    /// A link of another newsroom.
    case otherNewsroom
    /// A link whose key is not in the roster.
    case refusedLink
    /// A link over the cap.
    case linkCap
    /// An address that mDNS speaks of, above the caps.
    case hintCap
    /// A fact on which nothing rests, of an author who has said enough.
    case factQuota
    /// Records that the disk did not take.
    case diskFailure
}
