internal import BylineClient
internal import Newsroom
internal import Replication

/// Whether the daemon is connected, alone or cut off, and why a lock is unverified.
extension Views {
    var connectivity: Connectivity {
        switch state.connectivity {
        case .connected: .connected
        case .alone: .alone
        case .cutOff: .cutOff
        }
    }

    var lastContact: Timestamp? { state.lastContact.map(timestamp) }

    /// Says that the editor is alone, and how old the daemon's knowledge is. Nil unless she is, and
    /// has colleagues.
    var aloneNote: String? {
        guard state.connectivity == .alone, state.roster.members.count > 1 else { return nil }
        let age = state.lastContact.map { " (last contact with a colleague: \(ago($0)))" }
        return "you are alone in the office\(age ?? "")"
    }

    /// The warning for `status`; nil in the seconds that connecting takes.
    var connectivityWarning: String? {
        switch state.connectivity.cutOffReason {
        case nil, .listening, .sleeping: return nil
        case .syncing where state.detector.isCaughtUp || state.uptime < NewsroomLimits.goneAfter:
            return nil
        case let reason?:
            let recovery =
                reason == .noMajority && state.votersToRecover != nil
                ? ". If the missing machines are lost for good, run `byline recover` with the "
                    + "newsroom's recovery code, so that the others are the majority" : ""
            return "\(Self.cause(reason)); locks are shown as last known. "
                + Self.remedy(reason) + recovery
        }
    }

    /// Why a lock is unverified, and what to do.
    ///
    /// - Parameter token: the one that was asked about.
    func explanation(of doubt: Doubt, about lock: Claim?, token: LamportStamp? = nil) -> String {
        let article = lock.map { "\($0.article)" } ?? "the article"
        switch doubt {
        case .unheardClaim:
            let token = token.map { " \($0.value)" } ?? ""
            return "this machine has not heard of token\(token) yet; ask again in a moment"
        case .cloned(let holder): return Warnings.clone(of: holder, in: state)
        case .cutOff(let reason):
            let isBrief = [.listening, .syncing, .awaitingGateway].contains(reason)
            return "\(Self.cause(reason)), so it cannot tell who holds \(article) now; "
                + (isBrief ? "ask again in a moment" : "save once the network is back")
        case .lastKnown:
            return lock.map(lastKnown) ?? "this machine is alone, and cannot reach the holder"
        case .unconfirmed:
            return "you are alone in the office, and a colleague may have taken \(article) after "
                + "you left; check that your text is the newest, then claim the article again"
        case .mute:
            return "this machine's disk takes no writes, and the others may take it for gone; make "
                + "room on it, and save then"
        case .farAhead:
            return "the others ignore this machine, because its logical clock is far ahead of "
                + "theirs; see `byline status`"
        case .unwritten:
            return "this machine's disk takes no writes, and a restart would forget the claim; "
                + "make room on it, and save then"
        }
    }

    /// Why a colleague's article cannot be claimed without `offline`.
    func offlineRefusal(of lock: Claim) -> String {
        guard let reason = state.connectivity.cutOffReason else {
            return "\(lastKnown(lock)); wait for a colleague, or take it over anyway"
        }
        return "\(Self.cause(reason)), and \(holder(of: lock)) held \(lock.article) last; wait "
            + "until it is connected, or take the article over anyway"
    }

    private func lastKnown(_ lock: Claim) -> String {
        let heard = state.detector.peers[lock.member]?.heardWall.map { " (\(ago($0)))" }
        return "\(holder(of: lock)) held \(lock.article) when last heard\(heard ?? ""), and may "
            + "still be working on it"
    }

    /// An age instead of a clock time, because the reader may be in another time zone.
    func ago(_ time: WallTime) -> String {
        let now = state.now.wall.millisecondsSinceEpoch
        let seconds = Int(max(0, now &- time.millisecondsSinceEpoch) / 1_000)
        let days = seconds / 86_400
        return (days < 2 ? Self.length(seconds: seconds) : "\(days) days") + " ago"
    }

    private static func cause(_ reason: Newsroom.CutOffReason) -> String {
        switch reason {
        case .listening: "this machine has just started or woken and is listening for colleagues"
        case .sleeping: "this machine is going to sleep"
        case .unheard: "this machine hears its colleagues, but nobody hears it"
        case .syncing: "this machine has not synced with a colleague yet"
        case .noMajority: "this machine reaches no majority of the newsroom"
        case .suspectedPartition: "this machine lost several colleagues together"
        case .unreachable: "this machine finds a colleague's daemon but cannot reach it"
        case .awaitingGateway: "this machine hears nobody and waits for the router to answer"
        case .hearsNobody: "this machine hears no other member"
        }
    }

    private static func remedy(_ reason: Newsroom.CutOffReason) -> String {
        switch reason {
        case .listening, .sleeping, .awaitingGateway: "This takes less than a minute"
        case .unheard: "Check that this machine may send to UDP and TCP port 7947"
        case .syncing: "Check that TCP port 7947 passes"
        case .noMajority: "Claims wait until then. Check the network, and that enough daemons run"
        case .suspectedPartition:
            "Check the network. If they have all left, run `byline daemon restart`"
        case .unreachable: "Check the firewalls for port 7947, and the Wi-Fi for client isolation"
        case .hearsNobody: "Check its network, and that UDP and TCP port 7947 pass"
        }
    }
}
