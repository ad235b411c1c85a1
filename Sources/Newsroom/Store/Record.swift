public import Replication

/// Why a held claim stopped deciding its article.
public enum LossReason: String, Hashable, Sendable, Codable, CaseIterable {
    /// Two members claimed without knowing of each other; the other's claim was earlier, or a
    /// majority had acknowledged it.
    case tie
    /// Somebody took the article over, naming this claim.
    case takenOver
    /// Somebody claimed it while this member was away.
    case away
    /// The claim was still pending, and another's went before it.
    case outvoted
    /// Nobody answered who asked for it, nor did anything else in time: it went to them.
    case unanswered
    /// This member was away beyond the horizon, and gave up by itself what it had claimed before.
    case expired
    /// The same editor went on with it on another device.
    case continued
    /// The daemon ended before its disk had the claim.
    case unwritten
    /// The daemon ended before its disk had the release, which counts all the same.
    case undone
    /// This machine is no member of the newsroom any more.
    case removed
}

/// Tells an editor that a lock was lost: once, and for as long as it has not been seen.
public struct Notice: Hashable, Sendable, Codable {
    /// The claim that was lost; it identifies the notice.
    public let claim: StampID
    /// The article.
    public let article: ArticleID
    /// The claim that decides the article now; nil where none came in the way of the one lost.
    public let winner: Claim?
    /// Why.
    public let reason: LossReason
    /// When it was noticed.
    public let at: WallTime

    /// A notice by its parts.
    public init(
        claim: StampID, article: ArticleID, winner: Claim?, reason: LossReason, at: WallTime
    ) {
        self.claim = claim
        self.article = article
        self.winner = winner
        self.reason = reason
        self.at = at
    }
}

/// A change of what is on disk.
public enum Record: Hashable, Sendable, Codable {
    /// The highest stamp that may be used.
    case ceiling(LamportStamp)
    /// A fact.
    case fact(Fact)
    /// This fact is kept no more: its author has said more than is kept of anyone.
    case forgetFact(FactID)
    /// This member's newest claim of an article, held or released, and when it was written.
    case ownClaim(Claim, written: WallTime)
    /// This member's claim of an article is forgotten: its tombstone was collected.
    case forgetOwnClaim(ArticleID)
    /// All that was forgotten of claims is at or below this stamp.
    case forgotten(LamportStamp)
    /// What this member acknowledged of an article is forgotten.
    case forgetPromises(ArticleID)
    /// Who has this member's claim of an article open: the daemon alone, unless this says more. A
    /// released claim loses it, and one that is written again keeps it.
    case claimOwners(ArticleID, ClaimOwners)
    /// This member waits for an article.
    case ownWish(Wait)
    /// It waits no more.
    case forgetOwnWish(ArticleID)
    /// What this member answered to whoever asked for its article.
    case ownAnswer(Answer)
    /// That answer has been heard, or is of no use any more: the article's, and the asker's.
    case forgetOwnAnswer(ArticleID, MemberID)
    /// An answer to tell the editor about, which it asked for.
    case answerHeard(HeardAnswer)
    /// The editor has seen the answer to the question of this stamp.
    case answerSeen(LamportStamp)
    /// This member acknowledged a claim.
    case promise(ArticleID, Term, StampID)
    /// A loss to tell the editor about.
    case notice(Notice)
    /// The editor has seen the notice.
    case noticeSeen(StampID)
    /// The editor has seen what this fact did to this member.
    case factSeen(FactID)
    /// The other members that this editor is, too; these and no more.
    case ownDevices([MemberID])
    /// An application action of this member; of all, the newest `NewsroomLimits.actionWindow` stay.
    case ownAction(ApplicationAction)
    /// This member's application actions up to this stamp are forgotten.
    case forgetOwnActions(through: LamportStamp)
    /// A member was reached at this address.
    case peer(MemberID, Endpoint)
    /// The newsroom's key.
    case newsroomKey(NewsroomKey)
    /// The daemon was running at this time.
    case alive(WallTime)
    /// An admin's was, too.
    case adminHeard(WallTime)
    /// This member has taken up what it was left.
    case inherited
    /// This editor's away note, or that she has none.
    case away(Away?)
    /// A change of what is remembered of the newsroom.
    case memory(MemoryRecord)
}

/// What a daemon starts from: what the disk holds, and what the machine gives.
public struct Boot: Hashable, Sendable, Codable {
    /// This member.
    public var member: MemberID
    /// The newsroom.
    public var newsroom: NewsroomID
    /// The highest stamp that the last run reserved.
    public var ceiling = LamportStamp.zero
    /// All facts.
    public var facts: [Fact]
    /// This member's claims, held and released, at most one an article.
    public var ownClaims: [Claim] = []
    /// Who has some of them open; the others belong to the daemon.
    public var claimOwners: [ArticleID: ClaimOwners] = [:]
    /// The other members that its editor is, too, in order.
    public var ownDevices: [MemberID] = []
    /// What this member waits for, at most one wish an article.
    public var waits: [Wait] = []
    /// What this member answered and nobody is known to have heard.
    public var ownAnswers: [Answer] = []
    /// Answers to its questions that the editor has not seen, the oldest first.
    public var answers: [HeardAnswer] = []
    /// This member's window of application actions, oldest first.
    public var ownActions: [ApplicationAction] = []
    /// What this member acknowledged.
    public var promises: [ArticleID: [Term: StampID]] = [:]
    /// The highest stamp, or term, of a claim that was forgotten.
    public var forgotten = LamportStamp.zero
    /// Losses that the editor has not seen.
    public var notices: [Notice] = []
    /// The claims whose loss the editor has seen, in order.
    public var seenLosses: [StampID] = []
    /// Facts about this member that its editor has seen, in order.
    public var seenFacts: [FactID] = []
    /// Addresses at which members were reached before.
    public var peers: [Endpoint: MemberID] = [:]
    /// Addresses that the machine's keeper named.
    public var namedPeers: [Endpoint] = []
    /// The newsroom's key, once known.
    public var newsroomKey: NewsroomKey?
    /// What a newcomer holds in place of facts.
    public var invitation: HeldInvite?
    /// When the last run was last alive, by the wall clock.
    public var lastAlive: WallTime?
    /// When an admin was heard last, if one ever was.
    public var adminHeard: WallTime?
    /// Whether this member has taken up what it was left, if it took another one's place.
    public var hasInherited = false
    /// This editor's away note.
    public var away: Away?
    /// Where this daemon listens for TCP links.
    public var port: UInt16 = 0
    /// This daemon's version, which it announces to its peers.
    public var software: Text?
    /// 64 random bits: the instance's nonce and the seed of all jitter.
    public var entropy: UInt64 = 0
    /// Whether this daemon keeps a journal.
    public var hasJournal = false
    // Optional, because recordings of earlier versions lack them.
    private var storedMemory: Memory?
    private var ignoresNetworks: Bool?

    /// What the disk remembers of the newsroom.
    public var memory: Memory {
        get { storedMemory ?? Memory() }
        set { storedMemory = newValue }
    }

    /// The setting `alone`: whether a known network's gateway can show that nobody else is there.
    public var trustsKnownNetworks: Bool {
        get { ignoresNetworks != true }
        set { ignoresNetworks = !newValue }
    }

    /// What a new home holds: a member and its newsroom's facts.
    public init(member: MemberID, newsroom: NewsroomID, facts: [Fact]) {
        self.member = member
        self.newsroom = newsroom
        self.facts = facts
    }

    /// A ceiling for a disk whose own one is damaged: a block above every stamp that this member is
    /// known to have used. Taken as it is, one flipped bit would put the clock years ahead, where
    /// nobody takes in what it says.
    public var reckonedCeiling: LamportStamp {
        var stamps = [forgotten]
        stamps += ownClaims.map(\.id.lamport) + ownActions.map(\.id.lamport)
        stamps += waits.map(\.wish.lamport) + answers.map(\.answer.ask)
        stamps += notices.map(\.claim.lamport)
        stamps += facts.filter { $0.author == member }.map(\.lamport)
        // order-free: a maximum
        stamps += promises.values.flatMap(\.values).map(\.lamport)
        return (stamps.max() ?? .zero).advanced(by: LamportClock.block)
    }
}
