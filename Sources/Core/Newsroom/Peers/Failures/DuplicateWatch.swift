package import Replication

/// Tracks the instances of this member's key, and the keys that are in use on two machines.
public struct DuplicateWatch: Hashable, Sendable {
    /// Another instance of this member's key, if one is known.
    package private(set) var duplicate: DuplicateIdentity?
    /// The notices about keys that are in use on two machines, or were and have not been seen yet.
    private var notices: [MemberID: DuplicateNotice] = [:]
    /// This daemon's own instances: the first and the most recent ones.
    private var ownRuns: [Instance] = []
    /// This daemon's rank. Of two daemons with one key, the lower rank acts for the member.
    private var rank: Instance?
    /// Whether the other daemon has acted for the member since the two met.
    private var hasBeenSilent = false
    /// When this daemon last started an instance above another daemon's.
    private var lastRenewal: Moment?

    mutating func begin(_ run: Instance) {
        ownRuns.append(run)
        if ownRuns.count > NewsroomLimits.ownRuns { ownRuns.remove(at: 1) }
    }

    func isOwn(_ run: Instance) -> Bool { ownRuns.contains(run) }

    /// Assigns the rank at the first message from a peer, or after a timeout. Daemons that were
    /// heard earlier have a lower rank, because that message carried their clock.
    mutating func takeRank(_ run: Instance, _ clock: inout LamportClock) {
        if rank == nil { rank = Instance(start: clock.tick(), nonce: run.nonce) }
    }

    /// The rank to report. A daemon that fell silent stays so for the other's later instances.
    private var shownRank: Instance? {
        rank.map { hasBeenSilent ? Instance(start: .max, nonce: $0.nonce) : $0 }
    }

    /// Whether another machine with this key acts for the member.
    package var isSilent: Bool {
        guard let duplicate, duplicate.isAlive, let other = duplicate.speaker?.rank,
            let own = shownRank
        else {
            return false
        }
        return other < own
    }

    var report: DuplicateIdentityReport? {
        guard let duplicate, let rank = shownRank else { return nil }
        return DuplicateIdentityReport(
            run: duplicate.run, rank: rank, isAlive: duplicate.isAlive, host: duplicate.host)
    }

    /// Records that another instance of this key exists or existed. Returns true if it is the
    /// newest.
    mutating func meet(_ run: Instance, at now: Moment) -> Bool {
        guard !isOwn(run), run > duplicate?.run ?? Instance.lowest else { return false }
        duplicate = DuplicateIdentity(
            run: run, since: now, heard: duplicate?.heard, speaker: duplicate?.speaker,
            host: duplicate?.host)
        return true
    }

    /// Handles a beacon from another instance of this key, signed after `date` if that is known.
    /// Returns true if it is the first proof that the other instance is running concurrently.
    mutating func hear(
        _ beacon: Beacon, signedAfter date: Moment?, host: Text?, goneAfter: Span, at now: Moment
    ) -> Bool {
        guard var other = duplicate else { return false }
        if other.run == beacon.instance { other.version = max(other.version, beacon.version) }
        let wasAlive = other.isAlive
        if let date, let report = beacon.duplicate, !beacon.isGoodbye {
            other.heard = max(other.heard ?? date, date)
            other.host = host ?? other.host
            let isOutranked = other.speaker.map {
                $0.rank < report.rank && now - $0.heard <= Self.duplicateTimeout(goneAfter)
            }
            if isOutranked != true {
                other.speaker = DuplicateIdentity.Speaker(rank: report.rank, heard: date)
            }
        }
        duplicate = other
        if other.isAlive { hasBeenSilent = hasBeenSilent || isSilent }
        return other.isAlive && !wasAlive
    }

    /// Returns the silence after which another machine with this key is gone: the orphan timeout.
    private static func duplicateTimeout(_ goneAfter: Span) -> Span {
        .milliseconds(goneAfter.milliseconds + NewsroomLimits.orphanGrace.milliseconds)
    }

    /// Returns whether this daemon should start an instance above the other one, so that peers
    /// accept its writes. The first of two machines with one key does so, as does a daemon that
    /// finds an old instance that does not answer.
    mutating func startRenewal(of run: Instance, answerTime: Span, at now: Moment) -> Bool {
        guard let duplicate, duplicate.run > run, !isSilent else { return false }
        if !duplicate.isAlive {
            guard now - duplicate.since >= answerTime,
                lastRenewal.map({ now - $0 >= NewsroomLimits.renewalPause }) ?? true
            else { return false }
        }
        lastRenewal = now
        return true
    }

    /// Returns whether the other instance has ended. An old instance ends after `goneAfter`, and
    /// one that was running on another machine after the orphan timeout.
    func hasDuplicateEnded(listeningSince: Moment, goneAfter: Span, at now: Moment) -> Bool {
        guard let duplicate else { return false }
        // This also applies while cut off: no peer hears this instance above a copy's ended one.
        return now - max(duplicate.heard ?? duplicate.since, listeningSince)
            > (duplicate.isAlive ? Self.duplicateTimeout(goneAfter) : goneAfter)
    }

    /// Records that the other machine is gone, leaving only an old instance that will not answer.
    mutating func markDuplicateGone(answerTime: Span, at now: Moment) {
        hasBeenSilent = false
        duplicate = duplicate.map { DuplicateIdentity(run: $0.run, since: now - answerTime) }
        lastRenewal = nil
    }

    mutating func forgetDuplicate(below run: Instance) {
        if let duplicate, duplicate.run < run { self.duplicate = nil }
    }

    // order-free: for sorting
    package var unseen: [DuplicateNotice] { notices.values.filter { !$0.isSeen } }

    package func hasNotice(of member: MemberID) -> Bool { notices[member] != nil }

    mutating func add(_ notice: DuplicateNotice) { notices[notice.id.member] = notice }

    mutating func see(_ id: StampID) -> Bool {
        guard notices[id.member]?.id == id else { return false }
        notices[id.member]?.isSeen = true
        return true
    }

    /// Records that the member's key is on one machine again. The notice is removed once it is
    /// seen.
    mutating func endNotice(of member: MemberID) {
        if notices[member]?.isSeen == true { notices[member] = nil }
    }
}
