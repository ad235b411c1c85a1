public import Replication

/// The sessions on this machine, the claims that they own, and the user's activity.
public struct SessionTable: Hashable, Sendable {
    /// The time of the last known user activity; initially the daemon's start.
    public private(set) var lastActivity: Moment
    /// The time of the last input in any program on the desktop. Unlike `lastActivity`, it does not
    /// show that the user is working on an article.
    var lastInput = Moment.distantPast
    /// Whether a session has reported since `lastActivity` that the user has left.
    private var isReportedIdle = false
    /// The members that this member lists as its editor's other devices.
    public private(set) var ownDevices: [MemberID] = []
    /// The open sessions, and recently disconnected ones that still have claims or waits.
    public private(set) var sessions: [SessionID: Session] = [:]
    /// The owners of this member's claims. A claim without an entry lasts until it is released.
    public private(set) var claimOwners: [ArticleID: ClaimOwners] = [:]

    init(at moment: Moment) { lastActivity = moment }

    /// Restores the previous run's state. Its sessions are recovered from their claims and waits,
    /// and get the grace period to reconnect.
    mutating func restore(
        _ boot: Boot, keeping claims: [Claim], and waits: [ArticleID: Wait], at moment: Moment
    ) {
        ownDevices = boot.ownDevices
        for claim in claims where claim.isHeld {
            claimOwners[claim.article] = boot.claimOwners[claim.article]
        }
        // order-free: the same for each
        let awaited = claimOwners.values.flatMap(\.sessions) + waits.values.compactMap(\.session)
        for id in awaited { sessions[id, default: Session()].disconnectedAt = moment }
    }

    /// Links or unlinks a device. Returns whether the list changed; nil if it would exceed the
    /// limit.
    mutating func setDeviceLink(for other: MemberID, _ isOwn: Bool) -> Bool? {
        var devices = Set(ownDevices)
        if isOwn { devices.insert(other) } else { devices.remove(other) }
        guard devices.count <= NewsroomLimits.devices else { return nil }
        guard devices != Set(ownDevices) else { return false }
        ownDevices = devices.sorted()
        return true
    }

    /// Records user activity. The actions of agents do not count.
    mutating func recordActivity(at moment: Moment) {
        lastActivity = moment
        isReportedIdle = false
    }

    /// Applies a session's activity report. An idle report marks the user as idle only if no other
    /// session has recently reported activity, because a background tab reports idle once and then
    /// stays silent.
    mutating func applyReport(_ report: ActivityReport, of id: SessionID, at moment: Moment) -> Bool
    {
        guard var session = sessions[id], session.isOpen else { return false }
        let isPerson = session.agent == nil
        session.viewing = Array(report.viewing.prefix(NewsroomLimits.viewed))
        session.lastActive = report.isActive && isPerson ? moment : nil
        sessions[id] = session
        guard isPerson else { return true }
        if report.isActive {
            recordActivity(at: moment)
        } else if !sessions.values.contains(where: { $0.isActive(at: moment) }) {
            isReportedIdle = true
        }
        return true
    }

    /// Returns whether the user has recently used any program on the desktop.
    func isAtDesk(at moment: Moment) -> Bool { moment < lastInput + NewsroomLimits.activeFor }

    package func activity(at moment: Moment) -> Activity {
        let ago = moment - max(lastActivity, lastInput)
        let grain = NewsroomLimits.idleGrain
        return Activity(
            isIdle: !isAtDesk(at: moment) && (isReportedIdle || ago >= NewsroomLimits.activeFor),
            ago: grain * (ago.milliseconds / grain.milliseconds), viewing: viewing)
    }

    /// The articles open in the sessions, limited to the room in a beacon.
    private var viewing: [ArticleID] {
        let articles = Set(sessions.values.filter(\.isOpen).flatMap(\.viewing)).sorted()
        var room = NewsroomLimits.viewedBytes
        return articles.prefix(NewsroomLimits.viewed).filter { article in
            room -= article.text.utf8.count
            return room >= 0
        }
    }

    /// Returns whether a session is open and so can own a claim. True for nil, the daemon itself.
    func isOpen(_ id: SessionID?) -> Bool { id.map { sessions[$0]?.isOpen == true } ?? true }

    /// Adds a connection to a new or existing session. Returns false at the session limit.
    mutating func open(_ id: SessionID, agent: Text?, isExclusive: Bool? = nil) -> Bool {
        guard sessions[id] != nil || sessions.count < NewsroomLimits.sessions else { return false }
        var session = sessions[id] ?? Session()
        session.connections += 1
        session.disconnectedAt = nil
        session.agent = agent ?? session.agent
        session.isExclusive = isExclusive ?? session.isExclusive ?? false
        sessions[id] = session
        return true
    }

    /// Removes a connection. A session without connections, claims or waits is deleted.
    mutating func close(_ id: SessionID, isWaiting: Bool, at moment: Moment) {
        guard var session = sessions[id], session.isOpen else { return }
        session.connections -= 1
        if !session.isOpen {
            session.disconnectedAt = moment
            session.lastActive = nil
        }
        sessions[id] = session.isOpen || isWaiting || !claimed(in: id).isEmpty ? session : nil
    }

    func abandoned(at moment: Moment, grace: Span = NewsroomLimits.sessionGrace) -> [SessionID] {
        sessions.filter {
            $0.value.disconnectedAt.map { moment - $0 >= grace } ?? false
        }.map(\.key).sorted()
    }

    func isExclusive(_ id: SessionID?) -> Bool { id.flatMap { sessions[$0]?.isExclusive } ?? false }

    /// Sets the end of a session's claim, or removes it.
    mutating func setLease(of article: ArticleID, in id: SessionID, until end: Moment?) {
        guard claimOwners[article]?.sessions.contains(id) == true else { return }
        sessions[id]?.leases[article] = end
    }

    /// Returns the leases that have ended, sorted.
    func expiredLeases(at moment: Moment) -> [(SessionID, ArticleID)] {
        sessions.flatMap { id, session in
            session.leases.filter { $0.value <= moment }.map { (id, $0.key) }
        }.sorted { $0 < $1 }
    }

    mutating func end(_ id: SessionID) { sessions[id] = nil }

    func claimed(in id: SessionID) -> [ArticleID] {
        claimOwners.filter { $0.value.sessions.contains(id) }.map(\.key)
    }

    /// Replaces the owners of a claim. A session that is no longer among them loses its lease.
    mutating func setOwners(_ owners: ClaimOwners, of article: ArticleID) {
        for id in sessions(with: article) where !owners.sessions.contains(id) {
            sessions[id]?.leases[article] = nil
        }
        claimOwners[article] = owners.isLasting && owners.sessions.isEmpty ? nil : owners
    }

    /// Forgets the owners of a claim that has ended, and returns its sessions.
    mutating func disown(_ article: ArticleID) -> [SessionID] {
        defer { setOwners(ClaimOwners(), of: article) }
        return sessions(with: article)
    }

    mutating func disownAll() {
        for article in claimOwners.keys.sorted() { _ = disown(article) }
    }

    /// Records a lost claim in the sessions that had it open, which are notified first.
    mutating func lose(_ claim: Claim) {
        for id in disown(claim.article) { sessions[id]?.losses.insert(claim.id) }
    }

    mutating func markLossSeen(of claim: StampID) {
        for id in sessions(thatLost: claim) { sessions[id]?.losses.remove(claim) }
    }

    /// Returns the sessions that had a lost claim open and still need its notice.
    public func sessions(thatLost claim: StampID) -> [SessionID] {
        sessions.filter { $0.value.losses.contains(claim) }.map(\.key).sorted()
    }

    func sessions(with article: ArticleID) -> [SessionID] {
        claimOwners[article]?.sessions ?? []
    }

    /// Returns whether a session has this member's article open. Always true for a script without a
    /// session.
    func hasOpen(_ article: ArticleID, _ session: SessionID?) -> Bool {
        session.map(sessions(with: article).contains) ?? true
    }

    /// Returns the details with `agent` defaulting to the session's agent.
    package func attributed(_ details: ClaimDetails) -> ClaimDetails {
        var details = details
        details.metadata.agent = details.agent ?? details.session.flatMap { sessions[$0]?.agent }
        return details
    }
}
