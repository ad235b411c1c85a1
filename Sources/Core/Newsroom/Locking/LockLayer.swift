internal import Replication

/// The top layer: what this machine's editor and programs want.
///
/// Sessions, lines and hand-overs change together, and act on the claims below.
public struct LockLayer: Hashable, Sendable {
    /// The layer below.
    public private(set) var claims: ClaimLayer
    /// The wait lines, with their asks and answers.
    public internal(set) var waitQueue = WaitQueue()
    /// The folders of all members as `followFolders` last found them; nil before that.
    var knownFolders: Set<Text>?
    var mayFoldersHaveChanged = true
    /// The sessions and activity of the people and programs on this machine.
    public internal(set) var sessionTable: SessionTable
    /// Unsaved changes in this member's articles, and the locks that are about to move.
    var handovers = Handovers()
    /// The times that holders have named in their answers, on this machine or to it.
    var promises: Set<Promise> = []
    /// This machine's last change of its editor's away note.
    var ownAway: Away?
    /// The names of this machine's folders. They are not stored: the watcher reports them again.
    var ownFolders: [Text] = []
    var folderSession: SessionID?
    /// Whether this member has inherited the articles and devices of the member it replaced, if
    /// any.
    var hasInherited = false
    /// The state that was last announced to local subscribers.
    public internal(set) var lastAnnounced = LastAnnounced()
    var giftQuota = GiftQuota()
    /// The articles whose claims by hand were lost, for as long as they can be taken back.
    var lostClaimsByHand: Set<ArticleID> = []

    package init(on claims: ClaimLayer) {
        self.claims = claims
        sessionTable = SessionTable(at: claims.log.peers.membership.node.started)
    }

    /// The only way to change the claims. Their events apply straight after each call, because
    /// one action can lose an article and claim it again. A `didSet` would copy the whole layer.
    package var mutableClaims: ClaimLayer {
        _read { yield claims }
        _modify {
            yield &claims
            guard !claims.events.isEmpty else { return }
            for event in claims.takeEvents() { follow(event) }
        }
    }

    package var log: LogLayer {
        _read { yield claims.log }
        _modify { yield &claims.log }
    }

    package var peers: PeerLayer {
        _read { yield claims.log.peers }
        _modify { yield &claims.log.peers }
    }

    package var membership: MembershipLayer {
        _read { yield claims.log.peers.membership }
        _modify { yield &claims.log.peers.membership }
    }

    package var node: LocalNode {
        _read { yield claims.log.peers.membership.node }
        _modify { yield &claims.log.peers.membership.node }
    }

    var member: MemberID { claims.log.peers.membership.node.member }
    package var now: Time { claims.log.peers.membership.node.now }
    var moment: Moment { claims.log.peers.membership.node.now.monotonic }
    var facts: FactSet { claims.log.peers.membership.facts }
    var roster: Roster { claims.log.peers.membership.facts.roster }
    var policy: LockPolicy { claims.log.peers.membership.policy }
    var needsMajority: Bool { policy == .quorum }

    private mutating func follow(_ event: ClaimEvent) {
        switch event {
        case .lost(let claim):
            rememberLifetime(ofLost: claim)
            sessionTable.lose(claim)
        case .lossSeen(let id): sessionTable.markLossSeen(of: id)
        case .tenureEnded(let article): handovers.trackers[article] = nil
        }
    }
}
