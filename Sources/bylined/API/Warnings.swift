internal import BylineClient
internal import Newsroom
internal import Replication
internal import Transport

/// Warnings for the administrator, each with its remedy.
enum Warnings {
    static func sentences(about state: NewsroomState) -> [String] {
        var sentences = outdatedMembers(in: state)
        if let newcomer = state.outdatedNewcomer {
            sentences.append(
                "the machine at \(newcomer.host) could not join, because its Byline is too old for "
                    + "this newsroom. Install Byline 0.2.0 or later there, and use the code again")
        }
        if let warning = Views(state: state).connectivityWarning { sentences.append(warning) }
        if state.votersToRecover != nil && state.connectivity == .connected {
            sentences.append(
                "members who were chosen to vote next were removed meanwhile, so claims wait. Run "
                    + "`byline recover`, with the newsroom's recovery code")
        }
        if let reason = novice(in: state) { sentences.append(reason) }
        switch state.standing {
        case .outsider: sentences.append(exclusion(in: state))
        case .joining, .member, .cutOff, .stopping: break
        }
        for view in state.ownPending {
            let missing = Views(state: state).lock(view).missing
            sentences.append(
                "your claim of \(view.claim.article) waits for \(acks(missing)). Should they stay "
                    + "away, release it")
        }
        for device in Views(state: state).devices where device.state == .offered {
            let name = "\(device.holder.editor) on \(device.holder.device)"
            sentences.append(
                "\(name) says that it is yours, too. If so, run `byline devices --add "
                    + "\(device.holder.member.prefix(12))`; if not, tell an admin")
        }
        if let since = state.adminsMissingSince {
            sentences.append(admins(in: state, missingSince: since))
        }
        sentences += state.forkedMembers.prefix(DaemonLimits.namedMembers).map {
            fork(by: $0, in: state)
        }
        sentences += clones(in: state) + clocks(in: state) + logicalClocks(in: state)
        sentences += overusedInvites(in: state) + quotas(in: state) + differences(in: state)
        if state.isDiskRefusing {
            sentences.append(
                "this machine's disk takes no writes; make room on it, and look at the log. What "
                    + "you claim until then is unverified, for a restart would forget it"
                    + (state.isMute
                        ? "; and the others hear nothing of this machine, and may claim what you "
                            + "hold" : ""))
        }
        return sentences
    }

    /// The members whose daemons cannot work with this one.
    private static func outdatedMembers(in state: NewsroomState) -> [String] {
        state.roster.orderedIDs.filter(state.isTooOld).prefix(DaemonLimits.namedMembers).map {
            let who = Views(state: state).holder($0)
            return
                "\(who.editor) on \(who.device) runs a Byline that is too old for this one, so you "
                + "cannot see each other's locks. Install Byline 0.2.0 or later on that machine"
        }
    }

    /// Why this machine's acks do not count yet.
    private static func novice(in state: NewsroomState) -> String? {
        guard let current = state.facts.voters.current?.configuration,
            let member = state.roster.members[state.member], !current.includes(member.id)
        else { return nil }
        let here = state.membersHere.intersection(current.voters).count
        let reason =
            member.isProvisional
            ? "no admin's machine has admitted it"
            : "\(current.majority) of the \(current.voters.count) members who vote must agree, and "
                + (here == 1 ? "1 is here" : "\(here) are here")
        return "this machine does not vote yet: \(reason). You can claim all the same"
    }

    /// The invites that more machines used than may, for admins and for those machines, and until
    /// some days after the code is void.
    private static func overusedInvites(in state: NewsroomState) -> [String] {
        let isAdmin = state.roster.members[state.member]?.role == .admin
        let since = state.now.wall.millisecondsSinceEpoch - NewsroomLimits.horizon.milliseconds
        return state.roster.overused.sorted { $0.key < $1.key }.filter { id, redeemers in
            guard case .invite(let invite)? = state.facts.facts[id]?.body else { return false }
            return invite.expires.millisecondsSinceEpoch > since
                && (isAdmin || redeemers.contains(state.member))
        }.map { Views(state: state).overuse(by: $0.value) }
    }

    /// That there are interfaces on which nobody is heard; nil when there are none.
    static func leftOut(_ interfaces: [String]) -> String? {
        guard !interfaces.isEmpty else { return nil }
        let shown = interfaces.prefix(DaemonLimits.namedInterfaces).joined(separator: ", ")
        let rest = interfaces.count - DaemonLimits.namedInterfaces
        return
            "this machine has more than \(TransportLimits.interfaces) network interfaces; "
            + "not used: " + shown + (rest > 0 ? " and \(rest) more" : "")
            + ". If colleagues are on one of them, name those to use with `bylined --interface`"
    }

    /// That interfaces were named that are not there; nil when all are.
    static func missing(_ interfaces: [String]) -> String? {
        guard !interfaces.isEmpty else { return nil }
        return
            "no interface \(interfaces.joined(separator: ", ")) is up, though bylined is to "
            + "use it; see `ip link`, or start bylined with another --interface"
    }

    /// The members whose clocks are far off. Where most of them are, this machine's own is.
    private static func clocks(in state: NewsroomState) -> [String] {
        let off = state.membersWithOtherTime
        guard let first = off.first else { return [] }
        let views = Views(state: state)
        if off.count > 1, off.count * 2 > state.membersHere.count - 1 {
            let lead = state.clockLead(of: first).map { difference(-$0.milliseconds) } ?? ""
            return ["this machine's clock is \(lead) most others'; set it, as with `timedatectl`"]
        }
        return off.prefix(DaemonLimits.namedMembers).map { other in
            let who = views.holder(other)
            let lead = state.clockLead(of: other).map { difference($0.milliseconds) } ?? ""
            return
                "the clock of \(who.editor) on \(who.device) is \(lead) this machine's; have it "
                + "set, as with `timedatectl`. What it says of times is shown by this machine's "
                + "clock"
        }
    }

    /// The members that drive the newsroom's logical clock; and that this machine's is beyond the
    /// others' reach.
    private static func logicalClocks(in state: NewsroomState) -> [String] {
        let views = Views(state: state)
        var sentences = state.clockDrivers.prefix(DaemonLimits.namedMembers).map { other, advance in
            let who = views.holder(other)
            return
                "\(who.editor) on \(who.device) drives the newsroom's logical clock: it moved this "
                + "machine's by \(advance), where work takes thousands. Look at `byline status` "
                + "there: if it names another member, that one moved both. If not, have an admin "
                + "remove that machine, and let it join anew"
        }
        if state.isFarAhead {
            sentences.append(
                "this machine's logical clock is far ahead of the others', who take in nothing "
                    + "that it says until theirs have followed, some minutes or for ever. If this "
                    + "stays so, move the home aside and join anew with a new code")
        }
        return sentences
    }

    /// The members that want more than their quotas.
    private static func quotas(in state: NewsroomState) -> [String] {
        let views = Views(state: state)
        return state.membersOverQuota.prefix(DaemonLimits.namedMembers).map { other, quotas in
            let who = views.holder(other)
            let names = quotas.map(\.rawValue).joined(separator: ", ")
            return
                "\(who.editor) on \(who.device) is over its quota of \(names): this machine takes "
                + "in no more of them, and nobody else suffers. Look at what its programs do; if "
                + "nobody there knows, have an admin remove that machine"
        }
    }

    /// "700 days behind", "5 min ahead of".
    static func difference(_ milliseconds: Int64) -> String {
        let minutes = milliseconds.magnitude / 60_000
        let length =
            minutes < 120
            ? "\(minutes) min" : minutes < 2_880 ? "\(minutes / 60) h" : "\(minutes / 1_440) days"
        return length + (milliseconds < 0 ? " behind" : " ahead of")
    }

    /// The members with whom this one does not come to hold the same.
    private static func differences(in state: NewsroomState) -> [String] {
        let views = Views(state: state)
        return state.membersAtOdds.prefix(DaemonLimits.namedMembers).map { other in
            let who = views.holder(other)
            return
                "\(who.editor) on \(who.device) and this machine have held different things for "
                + "more than \(NewsroomLimits.standstill.milliseconds / 1_000) s, so either may "
                + "call an article free that is held. Restart bylined there; should it go on, tell "
                + "an admin"
        }
    }

    private static func admins(in state: NewsroomState, missingSince since: WallTime) -> String {
        let views = Views(state: state)
        let admins = views.members.filter { $0.role == Role.admin.rawValue }
            .prefix(DaemonLimits.namedMembers).map { "\($0.editor) on \($0.device)" }
        let who = admins.isEmpty ? "" : " (\(admins.joined(separator: ", ")))"
        return
            "no admin's machine was heard since \(views.timestamp(since).dayAndMinute)\(who), so "
            + "nobody can invite or remove. Start one, or name another admin with `byline recover` "
            + "and the newsroom's recovery code"
    }

    /// The members whose key two machines run with.
    private static func clones(in state: NewsroomState) -> [String] {
        state.roster.orderedIDs.filter { state.isCloned($0) }.map { clone(of: $0, in: state) }
    }

    /// That a member contradicts itself.
    static func fork(by member: MemberID, in state: NewsroomState) -> String {
        let who = Views(state: state).holder(member)
        return
            "\(who.editor) on \(who.device) wrote two different things as one, as a virtual "
            + "machine does that was copied while it ran, or a dishonest program. Look whether a "
            + "copy runs. If nobody knows of one, have an admin end that key, and give its editor "
            + "a fresh one"
    }

    /// What the two of one key are told, in `status` and when they claim.
    private static func ownClone(in state: NewsroomState) -> String {
        let host = state.hosts(ofCloned: state.member).first.map { " at \($0)" } ?? ""
        return "this machine and another\(host) run with one key, as when a home or a disk was "
            + "copied: nobody can tell them apart, so neither may claim or save. \(remedy)"
    }

    /// What they and everybody else are told.
    static func clone(of member: MemberID, in state: NewsroomState) -> String {
        guard member != state.member else { return ownClone(in: state) }
        let who = Views(state: state).holder(member)
        let hosts = state.hosts(ofCloned: member)
        let places = hosts.isEmpty ? "" : ", at \(hosts.joined(separator: " and "))"
        return
            "two machines run with the key of \(who.editor) on \(who.device)\(places), as when a "
            + "home or a disk was copied: their locks are unverified. \(remedy)"
    }

    private static let remedy =
        "On the copy, stop bylined, move its home aside and join anew with a new code; 20 s later "
        + "the other one goes on"

    /// "2 more acks, of Grace on host-2, Linus on host-3".
    static func acks(_ missing: MissingAcks?) -> String {
        guard let missing else { return "a majority's acks" }
        let count = missing.count == 1 ? "1 more ack" : "\(missing.count) more acks"
        let shown = missing.members.prefix(DaemonLimits.namedMembers).map {
            "\($0.editor) on \($0.device)"
        }
        let rest = missing.members.count - shown.count
        return
            "\(count), of \((shown + (rest > 0 ? ["\(rest) others"] : [])).joined(separator: ", "))"
    }

    /// Why this machine is out, and how it could come back.
    private static func exclusion(in state: NewsroomState) -> String {
        switch state.facts.loss(of: state.member) {
        case .inviteUsed?:
            return
                "this machine is no member any more: somebody else used its code first. \(comeback)"
        case .inviteWithdrawn?:
            return
                "this machine is no member any more: an admin took its invite back. \(comeback)"
        default: break
        }
        let cause = state.facts.removal(of: state.member).flatMap {
            Views(state: state).membership(of: state.member, by: $0)?.text
        }
        return "\(cause ?? "this machine was removed from the newsroom"). \(comeback)"
    }

    private static let comeback =
        "To come back, move the home aside, and join with a code from `byline invite`"
}
