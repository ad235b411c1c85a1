internal import Replication

/// The top layer: locks, lines, sessions, hand-overs and revisions, which change together.
public struct LockLayer: Hashable, Sendable {
    /// The layer below.
    public package(set) var log: LogLayer
    /// The known claims on every article, and this node's promises about them.
    public internal(set) var lockTable = LockTable()
    /// The notices that this member's editor has not seen yet.
    public internal(set) var inbox = Inbox()
    /// The wait lines, with their asks and answers.
    public internal(set) var waitQueue = WaitQueue()
    /// The sessions and activity of the people and programs on this machine.
    public internal(set) var sessionTable: SessionTable
    /// When to repeat relayed acks.
    var ackRetries = AckRetries()
    var rivalries = Rivalries()
    /// What this node may have missed while it was away.
    var verification = ClaimVerification()
    /// The latest saves of every article, and the revisions that this member's editor works from.
    var revisions = RevisionState()
    /// Unsaved changes in this member's articles, and the locks that are about to move.
    var handovers = Handovers()
    /// This editor's away note.
    var ownAway: Away?
    /// The names of this machine's folders. They are not stored: the watcher reports them again.
    var ownFolders: [Text] = []
    var folderSession: SessionID?
    /// Whether this member has inherited the articles and devices of the member it replaced, if
    /// any.
    var hasInherited = false
    /// The state that was last announced to local subscribers.
    public internal(set) var lastAnnounced = LastAnnounced()
    /// The collection of tombstones that is in progress.
    var collection: CollectionPlan?
    var giftQuota = GiftQuota()
    private let rulebook: Rulebook
    var events: [ClaimEvent] = [] {
        didSet { for event in exchange(&events, with: []) { follow(event) } }
    }

    package init(on log: LogLayer, rulebook: Rulebook, retention: RetentionPolicy) {
        (self.log, self.rulebook) = (log, rulebook)
        sessionTable = SessionTable(at: log.peers.membership.node.started)
        lockTable.setRetentionPolicy(retention)
    }

    var peers: PeerLayer {
        _read { yield log.peers }
        _modify { yield &log.peers }
    }

    var membership: MembershipLayer {
        _read { yield log.peers.membership }
        _modify { yield &log.peers.membership }
    }

    var node: LocalNode {
        _read { yield log.peers.membership.node }
        _modify { yield &log.peers.membership.node }
    }

    var member: MemberID { log.peers.membership.node.member }
    package var now: Time { log.peers.membership.node.now }
    var moment: Moment { log.peers.membership.node.now.monotonic }
    var facts: FactSet { log.peers.membership.facts }
    var roster: Roster { log.peers.membership.facts.roster }
    var policy: LockPolicy { log.peers.membership.policy }
    var needsMajority: Bool { policy == .quorum }

    /// The rules of the newsroom's lock policy.
    package var rules: LockRules { rulebook.lockRules(of: policy) }

    private mutating func follow(_ event: ClaimEvent) {
        switch event {
        case .lost(let claim): sessionTable.lose(claim)
        case .lossSeen(let id): sessionTable.markLossSeen(of: id)
        case .tenureEnded(let article): handovers.trackers[article] = nil
        }
    }
}
