public import Replication

/// The reason why a held claim stopped being the deciding claim of its article.
public enum LossReason: String, Hashable, Sendable, Codable, CaseIterable {
    /// Two members claimed concurrently, and the lock rules chose the other claim.
    case tie
    /// A member took the article over from this claim.
    case takenOver
    /// Another member claimed the article while this member was away.
    case away
    /// The claim was still pending, and another member's claim took precedence.
    case outvoted
    /// An ask got no answer or other activity before its deadline, so the lock passed to the asker.
    case unanswered
    /// This member was away beyond the horizon, and dropped its earlier claims.
    case expired
    /// The same editor continued the article on another device.
    case continued
    /// The daemon exited before the claim was persisted.
    case unwritten
    /// The daemon exited before the release was persisted. The release still applies.
    case undone
    /// This machine is no longer a member of the newsroom.
    case removed
    /// The claim had lost to a member who has since been removed or has left. See `Removal.ended`.
    case ended
}

/// A notice that a lock was lost, or overlapped with a colleague's. It is issued once and kept
/// until the editor has seen it.
public struct Notice: Hashable, Sendable, Codable {
    /// The claim that was lost, or the colleague's. It identifies the notice.
    public let claim: StampID
    public let article: ArticleID
    /// The article's new deciding claim; nil if no other claim caused the loss.
    public let winner: Claim?
    public let reason: LossReason
    /// When the loss was detected.
    public let at: WallTime
    /// The lost claim's changes, if it has reported any.
    public let changes: Changes.State?

    public init(
        claim: StampID, article: ArticleID, winner: Claim?, reason: LossReason, at: WallTime,
        changes: Changes.State? = nil
    ) {
        self.changes = changes
        self.claim = claim
        self.article = article
        self.winner = winner
        self.reason = reason
        self.at = at
    }

    /// Creates the notice that a colleague has worked on an article which this member keeps. It is
    /// stored like a loss, with the colleague's release as both the claim and the winner.
    package init(overlapWith release: Claim, at: WallTime) {
        self.init(
            claim: release.id, article: release.article, winner: release, reason: .tie, at: at)
    }

    /// Whether the loss has cost the editor no text: she had changed nothing, or her successor
    /// began with what she had saved.
    package var isHarmless: Bool {
        changes == .unchanged
            || changes == .saved && [.takenOver, .unanswered, .continued].contains(reason)
    }

    package var announcement: Announcement {
        guard let winner, winner.id == claim else { return .lost(self) }
        return .overlapped(winner, at: at)
    }
}

public enum Record: Hashable, Sendable, Codable {
    /// The highest stamp that may be used.
    case ceiling(LamportStamp)
    case fact(Fact)
    /// Deletes a fact because its author has exceeded the quota of facts.
    case forgetFact(FactID)
    /// This member's newest claim on an article, held or released, and when it was written.
    case ownClaim(Claim, written: WallTime)
    /// Deletes this member's claim on an article, after its tombstone was collected.
    case forgetOwnClaim(ArticleID)
    /// The upper bound on the stamps of all deleted claims.
    case forgotten(LamportStamp)
    /// Deletes this member's promises for an article.
    case forgetPromises(ArticleID)
    /// What keeps this member's claim; by default it lasts until released. A release clears the
    /// owners, and rewriting the claim keeps them.
    case claimOwners(ArticleID, ClaimOwners)
    /// This member's wait request for an article.
    case ownWish(Wait)
    /// Deletes this member's wait request for an article.
    case forgetOwnWish(ArticleID)
    /// This member's answer to an ask.
    case ownAnswer(Answer)
    /// Deletes the answer for this article and asker, because it was received or is obsolete.
    case forgetOwnAnswer(ArticleID, MemberID)
    /// An answer to this editor's ask, to be shown to the editor.
    case answerHeard(ReceivedAnswer)
    /// The editor has seen the answer to the ask with this stamp.
    case answerSeen(LamportStamp)
    /// This member acknowledged a claim.
    case promise(ArticleID, Term, StampID)
    /// A loss notice for the editor.
    case notice(Notice)
    case noticeSeen(StampID)
    /// The editor has seen the notice about this fact's effect on this member.
    case factSeen(FactID)
    /// The complete list of this editor's other devices.
    case ownDevices([MemberID])
    /// An application action of this member. Only the newest `NewsroomLimits.actionWindow` are
    /// kept.
    case ownAction(ApplicationAction)
    /// Deletes this member's application actions up to this stamp.
    case forgetOwnActions(through: LamportStamp)
    /// A member had a link at this address. It becomes the newest of the stored addresses.
    case peer(MemberID, Endpoint)
    /// Deletes the record of an address.
    case forgetPeer(Endpoint)
    case newsroomKey(NewsroomKey)
    /// The daemon was running at this time.
    case alive(WallTime)
    /// An admin's daemon was running at this time.
    case adminHeard(WallTime)
    /// This member has inherited the articles and devices of the member it replaced.
    case inherited
    /// This editor's away note, or nil to clear it.
    case away(Away?)
    /// A change to the stored `Memory`.
    case memory(MemoryRecord)
}

/// The input from which a daemon starts: its persisted state and the machine's settings.
public struct Boot: Hashable, Sendable, Codable {
    /// This member.
    public var member: MemberID
    public var newsroom: NewsroomID
    /// The highest stamp that the last run reserved.
    public var ceiling = LamportStamp.zero
    public var facts: [Fact]
    /// This member's claims, held and released, at most one per article.
    public var ownClaims: [Claim] = []
    /// The owners of some of these claims. The other claims last until they are released.
    public var claimOwners: [ArticleID: ClaimOwners] = [:]
    /// This editor's other devices, sorted.
    public var ownDevices: [MemberID] = []
    /// This member's wait requests, at most one per article.
    public var waits: [Wait] = []
    /// This member's answers that are not known to have been received.
    public var ownAnswers: [Answer] = []
    /// The answers to this member's asks that the editor has not seen, oldest first.
    public var answers: [ReceivedAnswer] = []
    /// This member's window of application actions, oldest first.
    public var ownActions: [ApplicationAction] = []
    /// The claims that this member has acknowledged.
    public var promises: [ArticleID: [Term: StampID]] = [:]
    /// The highest stamp or term of any deleted claim.
    public var forgotten = LamportStamp.zero
    /// Losses that the editor has not seen.
    public var notices: [Notice] = []
    /// The claims whose loss the editor has seen, sorted.
    public var seenLosses: [StampID] = []
    /// The facts about this member that its editor has seen, sorted.
    public var seenFacts: [FactID] = []
    /// The addresses of members' earlier links.
    public var peers: [Endpoint: MemberID] = [:]
    /// The addresses that the machine's administrator configured.
    public var namedPeers: [Endpoint] = []
    /// The newsroom key, if known.
    public var newsroomKey: NewsroomKey?
    /// The invite of a newcomer, which has no facts yet.
    public var invitation: HeldInvite?
    /// When the previous run was last alive, by the wall clock.
    public var lastAlive: WallTime?
    /// When an admin was last heard; nil if never.
    public var adminHeard: WallTime?
    /// Whether this member has inherited the articles and devices of the member it replaced, if
    /// any.
    public var hasInherited = false
    /// This editor's away note.
    public var away: Away?
    /// The port on which this daemon listens for TCP links.
    public var port: UInt16 = 0
    /// This daemon's version, which it announces to its peers.
    public var software: Text?
    /// 64 random bits: the instance's nonce and the seed of all jitter.
    public var entropy: UInt64 = 0
    /// Whether this daemon keeps a journal.
    public var hasJournal = false
    /// True if the machine is known to have booted since the previous run.
    public var isNewBoot = false
    /// The persisted newsroom state besides this member's own claims.
    public var memory = Memory()
    /// The setting `alone`: whether a known network's gateway can show that nobody else is there.
    public var trustsKnownNetworks = true
    /// Nil if `peers` has no order of its own.
    private var peerOrder: [Endpoint]?

    /// The keys of `peers`, in the order of their last links.
    public var peersOldestFirst: [Endpoint] {
        get { peerOrder ?? peers.keys.sorted() }
        set { peerOrder = newValue.count > 1 ? newValue : nil }
    }

    /// Creates the state of a new home: a member and its newsroom's facts.
    public init(member: MemberID, newsroom: NewsroomID, facts: [Fact]) {
        self.member = member
        self.newsroom = newsroom
        self.facts = facts
    }

    /// A replacement for a corrupt ceiling: one block above every stamp that this member is known
    /// to have used. In the stored ceiling, one flipped bit could put the clock years ahead, and
    /// peers would reject this member's writes.
    public var estimatedCeiling: LamportStamp {
        var stamps = [forgotten]
        stamps += ownClaims.map(\.id.lamport) + ownActions.map(\.id.lamport)
        stamps += waits.map(\.entry.lamport) + answers.map(\.answer.ask)
        stamps += notices.map(\.claim.lamport)
        stamps += facts.filter { $0.author == member }.map(\.lamport)
        // order-free: a maximum
        stamps += promises.values.flatMap(\.values).map(\.lamport)
        return (stamps.max() ?? .zero).advanced(by: LamportClock.block)
    }
}
