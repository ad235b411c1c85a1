package import Replication

extension FailureDetector {
    /// The changes in liveness that other slices must react to.
    package struct Changes: Hashable {
        package internal(set) var members: Set<MemberID> = []
        /// The members whose locks became orphaned, or stopped being orphaned.
        package internal(set) var lapsed: Set<MemberID> = []
        /// Whether this node lost or regained contact with all peers, which may affect every lock.
        package internal(set) var affectsAllLocks = false
    }

    /// Marks silent peers as quiet or gone.
    mutating func markSilentPeers(_ roster: Roster, at now: Moment, _ changes: inout Changes) {
        let quietAfter = roster.quietAfter
        let goneAfter = roster.goneAfter
        // A node that hears nobody cannot tell who is gone. It needs a live peer as a witness.
        var hasWitness = false
        var isAnyExpected = false
        var isAllSilent = true
        // Whether any member may have been gone for the grace period, or have returned after it.
        var mayLapse = !lapsed.isEmpty
        var missing: [(member: MemberID, peer: Peer, heard: Moment)] = []
        for other in roster.orderedIDs where other != member {
            let peer = peers[other] ?? Peer()
            let heard = max(peer.heard ?? listeningSince, listeningSince)
            let silence = now - heard
            mayLapse = mayLapse || peer.goneSince != nil
            if peer.goneSince == nil, !ownSeats.contains(other) {
                isAnyExpected = true
                isAllSilent = isAllSilent && silence > goneAfter
                if peer.heard != nil, silence <= quietAfter, isEvidence(other) { hasWitness = true }
            }
            let isSettled = peer.status == .gone && peer.goneSince != nil
            if !isSettled && (peer.isDown || peer.isSuspect || silence > quietAfter) {
                missing.append((other, peer, max(heard, peer.unprovenAt)))
            }
        }
        if (isAnyExpected || hasNetworkChanged) && isAllSilent { loseContact(roster, &changes) }
        let canJudge = (hasWitness || !isAnyExpected) && !hearsNobody
        for (other, peer, heard) in missing {
            let isOverdue = now - heard > goneAfter
            if peer.isDown {
                setGone(other, since: now, &changes)
            } else if isOverdue, canJudge || ownSeats.contains(other) {
                // The grace period counts from the last sign of life, not from this tick.
                setGone(other, since: heard + goneAfter, &changes)
            } else if peer.heard != nil, peer.status == .here, !(isOverdue && hearsNobody) {
                setQuiet(other, &changes)
            }
        }
        if mayLapse { updateLapsed(roster, at: now, &changes) }
    }

    /// Returns whether every other machine is known to have left, and the network has not changed
    /// since.
    func accountsForAll(_ roster: Roster, besides ignored: Set<MemberID> = []) -> Bool {
        let seats = roster.seats.count { $0 != member && peers[$0]?.goneSince == nil }
        let machines = ignored.count { !roster.isSeat($0) && peers[$0]?.goneSince == nil }
        return !hasNetworkChanged && watch.leftCount + seats + machines >= roster.members.count - 1
    }

    /// Returns when the passage of time alone next changes a member's status; nil if it never does.
    func statusDeadline(of other: MemberID, _ roster: Roster, at now: Moment) -> Moment? {
        guard other != member else { return nil }
        let peer = peers[other] ?? Peer()
        if peer.status == .gone, let since = peer.goneSince {
            return lapsed.contains(other) ? nil : since + NewsroomLimits.orphanGrace
        }
        // A node that hears nobody changes no status until it hears a peer again.
        guard canHear(other) else { return nil }
        let heard = max(peer.heard ?? listeningSince, listeningSince)
        let quiet = (heard + roster.quietAfter).next
        // This deadline is in the past while there is no witness, as one may appear at any time.
        let gone = (max(heard, peer.unprovenAt) + roster.goneAfter).next
        return peer.status == .here && quiet > now ? quiet : gone
    }
}
