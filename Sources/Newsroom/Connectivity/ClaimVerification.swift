internal import Replication

/// What a node must remember across a restart to judge its own claims when it is alone.
public struct Departure: Hashable, Sendable, Codable {
    /// Whether colleagues were present when the node was last able to tell.
    public var colleaguesPresent: Bool
    /// Own locks that colleagues may have taken while the node was away.
    public var unverified: Set<ArticleID>

    /// Creates a record. The default is the cautious one, for a disk that has none.
    public init(colleaguesPresent: Bool = true, unverified: Set<ArticleID> = []) {
        self.colleaguesPresent = colleaguesPresent
        self.unverified = unverified
    }
}

/// Tracks what this node may have missed while it was off, asleep or cut off.
/// See Architecture.md, Connectivity.
struct ClaimVerification: Hashable, Sendable {
    private(set) var departure = Departure()
    /// What the disk was given last.
    private var saved = Departure()
    /// Whether the node has been away since it was last connected.
    private(set) var mayHaveMissedSaves = true
    /// When own articles were claimed, if the node has not been away since.
    private(set) var claimTimes: [ArticleID: Moment] = [:]

    init(_ departure: Departure = Departure()) {
        self.departure = departure
        saved = departure
    }

    /// The node loses sight of the newsroom. Colleagues who stay may take what it holds.
    mutating func leave(holding articles: [ArticleID]) {
        mayHaveMissedSaves = true
        guard departure.colleaguesPresent else { return }
        departure.colleaguesPresent = false
        departure.unverified.formUnion(articles)
    }

    mutating func forgetClaimTimes() { claimTimes = [:] }

    mutating func noteColleagues(arePresent: Bool) { departure.colleaguesPresent = arePresent }

    /// The node has caught up, so every own claim that still decides is good.
    mutating func verifyAll() {
        mayHaveMissedSaves = false
        if !departure.unverified.isEmpty { departure.unverified = [] }
    }

    /// A person vouches for a lock.
    mutating func confirm(_ article: ArticleID) { departure.unverified.remove(article) }

    mutating func beginTenure(of article: ArticleID, at now: Moment) {
        departure.unverified.remove(article)
        claimTimes[article] = now
    }

    mutating func endTenure(of article: ArticleID) {
        departure.unverified.remove(article)
        claimTimes[article] = nil
    }

    /// The record for the disk, if it has changed.
    mutating func takeChange() -> Departure? {
        guard departure != saved else { return nil }
        saved = departure
        return departure
    }
}

extension NewsroomState {
    var heldArticles: [ArticleID] { ownClaims.filter(\.isHeld).map(\.article) }

    /// The own locks that need a person's claim before they permit a save.
    var unconfirmedArticles: Set<ArticleID> {
        monitor.state == .alone ? verification.departure.unverified : []
    }

    /// This node starts, wakes, changes its network, or has been cut off for long.
    mutating func noteAbsence() {
        let articles = verification.departure.colleaguesPresent ? heldArticles : []
        verification.leave(holding: articles)
    }

    mutating func updateVerification(_ out: inout Outbox) {
        switch monitor.state {
        case .connected:
            guard !detector.isElsewhere else { break }
            verification.verifyAll()
            verification.noteColleagues(arePresent: !detector.accountsForAll(roster))
        case .alone:
            if roster.members.count == 1 { verification.verifyAll() }
            verification.noteColleagues(arePresent: false)
        case .cutOff(.sleeping), .cutOff(.awaitingGateway): break
        case .cutOff:
            // Any sooner, no ordinary claim can have taken a lock.
            guard moment - monitor.cutOffSince >= NewsroomLimits.orphanGrace else { break }
            noteAbsence()
            verification.forgetClaimTimes()
        }
        // Under the policy `quorum` a node is never alone.
        guard !out.rules.needsMajority, let change = verification.takeChange() else { return }
        out.write([.memory(.departure(change))])
    }

    /// Whether `winner` is a finished tenure that this node missed while it was away, before its
    /// editor claimed the article afresh. Then nobody else wants the article, and the editor keeps
    /// it. A colleague's evening would otherwise end the lock that was claimed the next morning.
    func isMissedTenure(_ winner: Claim, before mine: Claim, _ contest: Contest) -> Bool {
        guard policy == .advisory, !winner.isHeld, winner.offer == nil, !isCloned(member),
            winner.term.next > winner.term, let claimed = verification.claimTimes[mine.article],
            monitor.arrivals[winner.member].map({ $0 > claimed }) ?? true
        else { return false }
        // order-free: any of them
        return !contest.contenders.values.contains { $0.claim.supersedes.contains(mine.id) }
    }
}
