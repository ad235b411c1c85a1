internal import BylineClient
internal import Newsroom
internal import Replication

/// Whether the daemon is connected, alone or cut off, and why a lock is unverified.
extension Views {
    var connectivity: Connectivity {
        switch state.peers.connectivity {
        case .connected: .connected
        case .alone: .alone
        case .cutOff: .cutOff
        }
    }

    var lastContact: Timestamp? { state.peers.lastContact.map(timestamp) }

    /// A note that the editor is alone, with the time since the last contact. Nil if the editor is
    /// not alone, or the newsroom has no other members.
    var aloneNote: String? {
        guard state.peers.connectivity == .alone, state.roster.hasPeers(of: state.member),
            !state.membership.isOutsider
        else { return nil }
        let age = state.peers.lastContact.map {
            ". This machine last heard a colleague \(ago($0))"
        }
        let who = state.peers.peersHere > 0 ? "you and your guests are" : "you are"
        return "\(who) working alone\(age ?? "")"
    }

    /// The warning about an announced move. Anybody can announce one, so it names no newsroom, and
    /// is a mere mention while a colleague is heard. Her guests and her linked machines are none.
    var moveWarning: DaemonWarning? {
        let reason = state.peers.connectivity.cutOffReason
        guard state.peers.isMoveAnnounced, reason != .listening else { return nil }
        let hearsColleague = state.peers.membersHere.contains {
            !state.roster.isSeat($0) && person(of: $0) != person(of: state.member)
        }
        guard hearsColleague, reason != .colleaguesMoved else {
            return DaemonWarning(
                .colleaguesMoved,
                "your colleagues may have moved to a new newsroom, where they do not see your "
                    + "locks. Ask one of them. \(Self.moveSteps)")
        }
        return DaemonWarning(
            .moveAnnounced,
            "a machine on this network says that it has moved to a new newsroom. Ask a colleague. "
                + "To follow, run `byline join --replace`")
    }

    private static let moveSteps =
        "If they have, run `byline join --replace`. Otherwise run `byline notices --dismiss-move`"

    /// Says that her locks may protect nothing; nil unless her colleagues may have moved.
    func moveNote(in words: Wording) -> String? {
        guard moveWarning?.code == .colleaguesMoved else { return nil }
        return words.join([
            words.t("Your colleagues may have moved to a new newsroom. Ask one of them."),
            words.t("Until you follow them, you do not see each other's locks."),
        ])
    }

    /// The warning for `status`; nil during the few seconds that connecting takes. A move has its
    /// own.
    var connectivityWarning: DaemonWarning? {
        switch state.peers.connectivity.cutOffReason {
        case nil, .listening, .sleeping, .colleaguesMoved: return nil
        case .syncing where state.peers.detector.isCaughtUp || state.peers.isListening: return nil
        case let reason?:
            let recovery =
                reason == .noMajority && state.locking.claims.votersToRecover != nil
                ? """
                . If the missing machines are lost for good, run `byline recover` with the \
                newsroom's recovery code, so that the remaining members can form a majority
                """ : ""
            var warning = DaemonWarning(
                state.peers.networkFinding == .unknownNetwork ? .unknownNetwork : .cutOff,
                Wording.terminal.join([
                    "you are offline, so the locks that you see may be out of date", cause(reason),
                    remedy(reason) + recovery,
                ]))
            warning.cause = cause(reason)
            if reason == .hubSilent { warning.member = state.peers.silentHub?.member?.description }
            return warning
        }
    }

    /// Returns why a lock is unverified, and what to do.
    ///
    /// - Parameters:
    ///   - name: What the text calls the article, if an earlier sentence has named it.
    ///   - token: The token that the caller asked to check.
    func explanation(
        of uncertainty: UnverifiedReason, about lock: Claim?, as name: String? = nil,
        token: LamportStamp? = nil
    ) -> String {
        let article = name ?? lock.map { "\($0.article)" } ?? "the article"
        switch uncertainty {
        case .unheardClaim:
            let token = token.map { " \($0.value)" } ?? ""
            return "this machine has not seen token\(token) yet. Try again in a moment"
        case .removed: return "this machine is no longer a member of the newsroom"
        case .cloned(let holder): return Warnings.duplicate(of: holder, in: state)
        case .cutOff(let reason):
            let risk =
                lock?.member == state.member
                ? "a colleague may claim \(article) too" : "someone else may hold \(article) by now"
            return Wording.terminal.join(offline(reason, so: risk) + [advice(reason)])
        case .lastKnown:
            return lock.map(lastKnown) ?? "this machine is alone, and cannot reach the holder"
        case .unconfirmed:
            return """
                you are alone in the office, and a colleague may have taken \(article) after you \
                left. Check that your text is up to date, and then claim the article again
                """
        case .mute:
            return "this machine cannot write to its disk, and colleagues may see it as "
                + "offline. Free some space before you save"
        case .farAhead:
            return "the other members ignore this machine, because its logical clock is far "
                + "ahead of theirs. See `byline status`"
        case .unwritten:
            return "this machine cannot write to its disk, and a restart would lose the "
                + "claim. Free some space before you save"
        }
    }

    /// Returns why a colleague's article cannot be claimed without `offline`.
    func offlineRefusal(of lock: Claim) -> String {
        guard let reason = state.peers.connectivity.cutOffReason else {
            return "\(lastKnown(lock)). Wait until a colleague is online, or take it over anyway"
        }
        let risk = "you cannot tell whether \(short(holder(of: lock))) still holds \(lock.article)"
        return Wording.terminal.join(
            offline(reason, so: risk) + ["wait until you are connected, or take it over anyway"])
    }

    /// Says that the user is offline, and gives the cause unless it is the usual one.
    private func offline(_ reason: Newsroom.CutOffReason, so risk: String) -> [String?] {
        switch reason {
        case .listening, .syncing, .awaitingGateway: [cause(reason), "for now, \(risk)"]
        case .hearsNobody where state.peers.networkFinding == nil: ["you are offline, so \(risk)"]
        default: ["you are offline, so \(risk)", cause(reason)]
        }
    }

    private func lastKnown(_ lock: Claim) -> String {
        let heard = state.locking.presence(of: lock.member).flatMap(lastSeen).map {
            " (\(ago($0)))"
        }
        return "\(short(holder(of: lock))) held \(lock.article) when last seen\(heard ?? ""), "
            + "and may still be working on it"
    }

    /// Formats a time as an age, because the reader may be in another time zone.
    func ago(_ time: WallTime) -> String {
        Wording(terminalAbout: "", now: timestamp(state.now.wall)).ago(timestamp(time))
    }

    private func cause(_ reason: Newsroom.CutOffReason) -> String {
        switch reason {
        case .listening:
            "this machine has just started, woken or changed networks, and is listening for "
                + "colleagues"
        case .sleeping: "this machine is going to sleep"
        case .unheard:
            "this machine receives messages from colleagues, but none of them receives its "
                + "messages"
        case .syncing: "this machine has not synced with a colleague yet"
        case .behind:
            "this machine has missed a colleague's change and cannot fetch it, because no TCP "
                + "connection to a colleague gets through"
        case .noMajority: "this machine cannot reach a majority of the newsroom"
        case .colleaguesMoved: "your colleagues may have moved to a new newsroom"
        case .hubSilent: "this machine cannot reach \(silentHub), where colleagues may be working"
        case .suspectedPartition: "this machine lost several colleagues simultaneously"
        case .unreachable: "this machine has found a colleague's daemon but cannot reach it"
        case .awaitingGateway:
            "this machine cannot reach any colleague and is waiting for the router to answer"
        case .hearsNobody:
            switch state.peers.networkFinding {
            case nil: "this machine cannot reach any colleague"
            case .blocked: "a firewall or VPN on this machine blocks the local network"
            case .unknownNetwork:
                "this machine cannot reach any colleague, and this network's router is unknown"
            }
        }
    }

    private var silentHub: String {
        guard let hub = state.peers.silentHub, let member = hub.member else { return "the hub" }
        let machine = holder(member)
        let name = terminalWording(about: "").name(of: (machine.editor, machine.device))
        return "the hub \(name) at \(hub.endpoint)"
    }

    /// Returns the next step for an editor whose save is refused.
    private func advice(_ reason: Newsroom.CutOffReason) -> String {
        switch (reason, state.peers.networkFinding) {
        case (.listening, _), (.syncing, _), (.awaitingGateway, _): "try again in a moment"
        case (.behind, _): "run `byline doctor` to find the cause"
        case (.colleaguesMoved, _): "ask a colleague. \(Self.moveSteps)"
        case (.hubSilent, _): "start the hub or repair the VPN, or run `byline doctor`"
        case (.noMajority, _): "save when more of your colleagues' machines are online"
        case (_, .blocked): "allow LAN access in the VPN client, or run `byline doctor`"
        case (_, .unknownNetwork): "if \(Self.trustAdvice)"
        case (.hearsNobody, _) where state.policy == .quorum:
            "save when you are connected to a majority of the newsroom"
        default: "save when you are connected again"
        }
    }

    private static let trustAdvice =
        "this is the office, run `byline networks trust`"

    private func remedy(_ reason: Newsroom.CutOffReason) -> String {
        switch reason {
        case .hearsNobody where state.peers.networkFinding == .unknownNetwork:
            "If \(Self.trustAdvice). Otherwise run `byline doctor`"
        case .listening, .sleeping, .awaitingGateway: "This takes less than a minute"
        case .colleaguesMoved: Self.moveSteps
        case .unheard, .syncing, .behind, .unreachable, .hearsNobody, .hubSilent:
            "Run `byline doctor` to find the cause"
        case .noMajority:
            "Claims stay pending until a majority is reachable. If enough daemons are running, "
                + "run `byline doctor`"
        case .suspectedPartition:
            "Run `byline doctor`. If they have all left, run `byline daemon restart`"
        }
    }
}
