internal import Replication

/// Tracks what this node may have missed while it was off, asleep or cut off.
struct ClaimVerification: Hashable, Sendable {
    private(set) var absence = Absence()
    /// The value that was last written to disk.
    private var saved = Absence()
    /// Whether the node has been away since it was last connected.
    private(set) var mayHaveMissedSaves = true
    /// When this member claimed each article, if the node has not been away since.
    private(set) var claimTimes: [ArticleID: Moment] = [:]

    init(_ absence: Absence = Absence()) {
        self.absence = absence
        saved = absence
    }

    /// Records that the node lost contact. Colleagues who remain may take the articles that it
    /// holds.
    mutating func leave(holding articles: Set<ArticleID>) {
        mayHaveMissedSaves = true
        guard absence.colleaguesPresent else { return }
        absence.colleaguesPresent = false
        absence.unverified.formUnion(articles)
    }

    mutating func forgetClaimTimes() { claimTimes = [:] }

    mutating func recordColleagues(arePresent: Bool) { absence.colleaguesPresent = arePresent }

    /// Records that the node has caught up, which verifies all of its claims that are still
    /// deciding.
    mutating func verifyAll() {
        mayHaveMissedSaves = false
        if !absence.unverified.isEmpty { absence.unverified = [] }
    }

    /// Records that the editor has confirmed a lock.
    mutating func confirm(_ article: ArticleID) { absence.unverified.remove(article) }

    mutating func beginTenure(of article: ArticleID, at now: Moment) {
        absence.unverified.remove(article)
        claimTimes[article] = now
    }

    mutating func endTenure(of article: ArticleID) {
        absence.unverified.remove(article)
        claimTimes[article] = nil
    }

    /// Returns the record to persist, if it has changed.
    mutating func takeChange() -> Absence? {
        guard absence != saved else { return nil }
        saved = absence
        return absence
    }
}

extension ClaimLayer {
    package var heldArticles: Set<ArticleID> { lockTable.articles(claimedBy: member) }

    /// This member's locks that the editor must claim again before they permit a save.
    package var unconfirmedArticles: Set<ArticleID> {
        peers.connectivity == .alone ? verification.absence.unverified : []
    }

    /// Records that this node started, woke, changed networks or has been cut off for a long time.
    package mutating func markClaimsUnverified() {
        let articles = verification.absence.colleaguesPresent ? heldArticles : []
        verification.leave(holding: articles)
    }

    /// Records that this node was away for so long that colleagues may have claimed its articles.
    package mutating func recordAbsence() {
        markClaimsUnverified()
        verification.forgetClaimTimes()
    }

    package mutating func updateVerification(_ out: inout Outbox) {
        switch log.peers.connectivity {
        case .connected:
            if log.peers.detector.hasNetworkChanged, !log.peers.reliesOnCompanions { break }
            verification.verifyAll()
            verification.recordColleagues(arePresent: !log.peers.haveAllLeft)
        case .alone:
            if !roster.hasPeers(of: member) { verification.verifyAll() }
            verification.recordColleagues(arePresent: false)
        case .cutOff(.sleeping), .cutOff(.awaitingGateway): break
        case .cutOff:
            // Before the grace period ends, no ordinary claim can have taken a lock.
            guard moment - peers.cutOffSince >= NewsroomLimits.orphanGrace else { break }
            recordAbsence()
        }
        // Under the policy `quorum` a node is never alone.
        guard !needsMajority, let change = verification.takeChange() else { return }
        out.write([.memory(.departure(change))])
    }
}
