internal import Replication

extension FailureDetector {
    /// What is thought otherwise than before, for those who go by it.
    struct Changes: Hashable {
        var members: Set<MemberID> = []
        /// Who has been gone for the grace time since, or does not count as that any more.
        var lapsed: Set<MemberID> = []
        /// This node began or ceased to hear nobody: every lock may look different.
        var areOfAll = false
    }

    /// Heeds what silence says of the other members.
    mutating func judgeEach(_ roster: Roster, at now: Moment, _ changes: inout Changes) {
        let (quietAfter, goneAfter) = (roster.quietAfter, roster.goneAfter)
        // Whoever hears nobody cannot tell who is gone: only a witness lets it judge.
        var hasWitness = false
        var isAnyExpected = false
        var isAllSilent = true
        // Whether anybody may have been gone for the grace time, or have come back after that.
        var mayLapse = !lapsed.isEmpty
        var missing: [(member: MemberID, peer: Peer, heard: Moment)] = []
        for other in roster.orderedIDs where other != member {
            let peer = peers[other] ?? Peer()
            let heard = max(peer.heard ?? listeningSince, listeningSince)
            let silence = now - heard
            mayLapse = mayLapse || peer.goneSince != nil
            if peer.goneSince == nil {
                isAnyExpected = true
                isAllSilent = isAllSilent && silence > goneAfter
                hasWitness = hasWitness || (peer.heard != nil && silence <= quietAfter)
            }
            let isSettled = peer.status == .gone && peer.goneSince != nil
            if !isSettled && (peer.isDown || peer.isSuspect || silence > quietAfter) {
                missing.append((other, peer, heard))
            }
        }
        if (isAnyExpected || isElsewhere) && isAllSilent { loseContact(roster, &changes) }
        let canJudge = (hasWitness || !isAnyExpected) && !hearsNobody
        for (other, peer, heard) in missing {  // order-free: a list
            if peer.isDown {
                setGone(other, since: now, &changes)
            } else if now - heard > goneAfter {
                // The grace counts from the last sign of life, not from the tick that missed it.
                if canJudge { setGone(other, since: heard + goneAfter, &changes) }
            } else if peer.heard != nil && peer.status == .here {
                setQuiet(other, &changes)
            }
        }
        if mayLapse { judgeLapsed(roster, at: now, &changes) }
    }

    /// Whether every peer is known to have left, and the network has not changed since.
    func accountsForAll(_ roster: Roster) -> Bool {
        !isElsewhere && watch.leftCount >= roster.members.count - 1
    }

    /// When time alone changes what is thought of a member; nil if it does not.
    func judgementDue(of other: MemberID, _ roster: Roster, at now: Moment) -> Moment? {
        guard other != member else { return nil }
        let peer = peers[other] ?? Peer()
        if peer.status == .gone, let since = peer.goneSince {
            return lapsed.contains(other) ? nil : since + NewsroomLimits.orphanGrace
        }
        // Who hears nobody judges nobody, until that ends.
        if hearsNobody { return nil }
        let heard = max(peer.heard ?? listeningSince, listeningSince)
        let quiet = (heard + roster.quietAfter).next
        // Past, where nobody is heard who could witness it: that may change at any time.
        return peer.status == .here && quiet > now ? quiet : (heard + roster.goneAfter).next
    }
}
