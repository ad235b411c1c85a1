public import Replication

/// What a beacon says of another daemon that runs with the same key.
public struct TwinReport: Hashable, Sendable, Codable {
    /// The newest run of the other that its sender has heard of.
    public let run: Instance
    /// The sender's rank: of two daemons the one of the lower rank speaks for the member.
    public let rank: Instance
    /// Whether the other has shown that it runs beside the sender. If not, it may be a run that is
    /// long over.
    public let isAlive: Bool
    /// Where the other was heard; nil where only relays bring its beacons.
    public let host: Text?

    /// A report by its parts.
    public init(run: Instance, rank: Instance, isAlive: Bool, host: Text?) {
        self.run = run
        self.rank = rank
        self.isAlive = isAlive
        self.host = host
    }
}

/// The other runs of this member's key: what is left of old ones, or daemons on machines that were
/// cloned.
///
/// A restored disk and a quick restart leave runs behind of which others still speak, but none that
/// is alive. A beacon of the own key shows that its run goes on beside this one if it echoes what
/// was signed after this one had begun (`EchoLog`): no clock is asked, and no recording can show
/// it.
struct Twin: Hashable, Sendable {
    /// Which of the machines speaks for the member, as far as was heard.
    struct Speaker: Hashable, Sendable {
        let rank: Instance
        let heard: Moment
    }

    /// The newest run that was heard of.
    var run: Instance
    /// When it was first heard of.
    var since: Moment
    var version = Version.zero
    /// When any last showed that it runs beside this one; nil if none ever did.
    var heard: Moment?
    /// The one of the lowest rank, this one aside.
    var speaker: Speaker?
    var host: Text?

    var isAlive: Bool { heard != nil }
}

/// The notice that a member's key runs on two machines.
public struct CloneNotice: Hashable, Sendable {
    /// Names the notice, and whose key it is.
    public let id: StampID
    /// When that was noticed, by this machine's clock.
    public let at: WallTime
    var isSeen = false
}

/// Two machines with one key can tell nobody apart, themselves included. Until one of them is gone,
/// nobody vouches for what the member holds, and it claims nothing. The one that ran first speaks
/// for both, so that its locks stay as they are for all others; the other one yields, and writes
/// nothing that anybody heeds.
extension NewsroomState {
    /// Whether two machines run with a member's key.
    public func isCloned(_ other: MemberID) -> Bool {
        other == member
            ? cloneWatch.twin?.isAlive == true
            : detector.currentBeacon(of: other)?.twin?.isAlive == true
    }

    /// Where the machines with a member's key are, as far as is known; of this member's the other.
    public func hosts(ofCloned other: MemberID) -> [String] {
        guard other != member else { return [cloneWatch.twin?.host].compactMap { $0?.description } }
        let linked = linkTable.direct(to: other).flatMap { linkTable.links[$0]?.endpoint.host }
        let hosts = [
            detector.peers[other]?.host ?? linked,
            detector.currentBeacon(of: other)?.twin?.host?.description,
        ]
        return Set(hosts.compactMap(\.self)).sorted()
    }

    /// Others heard this run, or will: it has its rank among the machines with this key.
    mutating func takeRank() { cloneWatch.takeRank(instance, &clock) }

    mutating func meetTwin(_ beacon: Beacon, from endpoint: Endpoint?, _ out: inout Outbox) {
        guard !isStopping, !cloneWatch.isOwn(beacon.instance) else { return }
        hear(beacon.lamport, from: member, under: out.rules)
        takeRank()
        let date = detector.sightTwin(beacon, since: max(started, moment - roster.goneAfter))
        meetTwin(beacon.instance, &out)
        let isNews = cloneWatch.hear(
            beacon, signedAfter: date, host: endpoint.flatMap(Self.host),
            goneAfter: roster.goneAfter, at: moment)
        if isNews {
            sendBeacon(&out)
            noteClone(of: member, &out)
        }
        if isCloned(member) { goOnAboveTwin(&out) }
    }

    /// Another run of this member's key wrote something, now or once.
    mutating func meetTwin(_ run: Instance, _ out: inout Outbox) {
        hear(run.start, from: member, under: out.rules)
        // It is named at once: if it is alive, it answers.
        if !isStopping && cloneWatch.meet(run, at: moment) { sendBeacon(&out) }
    }

    /// How long a run of this member's key that is alive takes to answer, at most.
    private var twinAnswerTime: Span { roster.beaconPeriod * NewsroomLimits.twinAnswerBeacons }

    private mutating func goOnAboveTwin(_ out: inout Outbox) {
        guard cloneWatch.startRenewal(of: instance, answerTime: twinAnswerTime, at: moment)
        else { return }
        beginInstance(keeping: ownClaims, &out)
        sendBeacon(&out)
    }

    mutating func judgeTwin(_ out: inout Outbox) {
        if moment - started > roster.goneAfter { takeRank() }
        goOnAboveTwin(&out)
        guard
            cloneWatch.isTwinOver(
                listeningSince: detector.listeningSince, goneAfter: roster.goneAfter, at: moment)
        else { return }
        if isCloned(member) {
            cloneWatch.outliveTwin(answerTime: twinAnswerTime, at: moment)
            goOnAboveTwin(&out)
            settle(ownClaims.map(\.article), &out)
            noteClone(of: member, &out)
        }
        cloneWatch.forgetTwin(below: instance)
    }

    /// Tells admins, and the two of them, once, that a member's key runs on two machines; forgets
    /// it when that is over and somebody has seen it.
    mutating func noteClone(of other: MemberID, _ out: inout Outbox) {
        guard isCloned(other) else { return cloneWatch.endClone(of: other) }
        guard !cloneWatch.hasNotice(of: other), other == member || isAdmin else { return }
        let notice = CloneNotice(id: StampID(lamport: clock.tick(), member: other), at: now.wall)
        cloneWatch.add(notice)
        out.add(.notify(.cloned(notice)))
    }

    /// Where a beacon came from. An address that another machine could use is preferred.
    static func host(_ endpoint: Endpoint) -> Text? {
        endpoint.host.hasPrefix("fe80:")
            ? nil : try? Text(endpoint.host, limit: NewsroomLimits.hostBytes)
    }
}
