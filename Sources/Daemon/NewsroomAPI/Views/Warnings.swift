internal import BylineClient
internal import Newsroom
internal import Replication

/// Warnings for the administrator, each with its remedy.
public enum Warnings {
    static func all(about state: NewsroomState) -> [DaemonWarning] {
        var warnings = Views(state: state).lapseWarnings + outdatedMembers(in: state)
        func warn(_ code: WarningCode, _ text: String, member: String? = nil) {
            warnings.append(DaemonWarning(code, text, member: member))
        }
        warnings += unsupportedMembers(in: state)
        if let warning = Views(state: state).connectivityWarning { warnings.append(warning) }
        if state.locking.claims.votersToRecover != nil && state.peers.connectivity == .connected {
            warn(
                .votersLost,
                """
                claims are blocked, because members who were chosen as the next voters have \
                since been removed. Run `byline recover` with the newsroom's recovery code
                """)
        }
        if let reason = nonVoterWarning(in: state) { warn(.notVoter, reason) }
        switch state.membershipState {
        case .outsider:
            warn(
                .excluded,
                exclusion(in: state))
        case .joining, .member, .cutOff, .stopping: break
        }
        for view in state.locking.claims.ownPending {
            let missing = Views(state: state).lock(view).missing
            warn(
                .pendingClaim,
                "your claim of \(view.claim.article) is waiting for \(acks(missing)). If "
                    + "those members stay offline, release it")
        }
        for device in Views(state: state).devices where device.state == .offered {
            let name = "\(device.holder.editor) on \(device.holder.device)"
            warn(
                .deviceOffered,
                "\(name) claims to be one of your machines. If it is, run `byline devices "
                    + "--add \(device.holder.member.prefix(12))`. If not, tell an admin",
                member: device.holder.member)
        }
        if let since = state.peers.adminsMissingSince {
            warn(
                .adminsMissing,
                admins(in: state, missingSince: since))
        }
        warnings += state.log.equivocatingMembers.prefix(NewsroomAPILimits.namedMembers).map {
            DaemonWarning(
                .equivocation,
                fork(by: $0, in: state), member: "\($0)")
        }
        warnings += duplicates(in: state) + clocks(in: state) + logicalClocks(in: state)
        warnings += overusedInvites(in: state) + quotas(in: state) + differences(in: state)
        if let text = unsyncable(in: state) { warn(.cannotSync, text) }
        if state.log.isDiskRefusing {
            warn(
                .diskFailing,
                "this machine cannot write to its disk. Free some space, and check the log. "
                    + "Until then, new claims are not confirmed, because a restart would lose them"
                    + (state.log.isMute
                        ? ". Colleagues also receive nothing from this machine, and may "
                            + "claim the articles that you hold" : ""))
        }
        return warnings
    }

    /// Returns warnings about members whose daemons are too old to work with this one.
    private static func outdatedMembers(in state: NewsroomState) -> [DaemonWarning] {
        let outdated = state.roster.orderedIDs.filter(state.peers.isTooOld)
        return outdated.prefix(NewsroomAPILimits.namedMembers).map {
            let who = Views(state: state).holder($0)
            return DaemonWarning(
                .outdatedMember,
                "\(who.editor) on \(who.device) runs a Byline that is too old for this one, "
                    + "so you cannot see each other's locks. Install Byline "
                    + "\(BylineClient.Version.current) on that machine", member: who.member)
        }
    }

    /// Their links stay open: a refused daemon would hold the same articles without a warning.
    private static func unsupportedMembers(in state: NewsroomState) -> [DaemonWarning] {
        let unsupported = state.roster.orderedIDs.filter {
            state.log.isUnsupported($0) && state.peers.membersHere.contains($0)
                && !state.peers.isTooOld($0)
        }
        return unsupported.prefix(NewsroomAPILimits.namedMembers).map {
            let who = Views(state: state).holder($0)
            return DaemonWarning(
                .unsupportedMember,
                "\(who.editor) on \(who.device) runs Byline \(state.log.software(of: $0) ?? ""), "
                    + "which is no longer supported. You still share locks. Install Byline "
                    + "\(BylineClient.Version.current) on that machine", member: who.member)
        }
    }

    /// Returns why this machine's acks do not count yet, or nil if they do.
    private static func nonVoterWarning(in state: NewsroomState) -> String? {
        guard let current = state.facts.voters.current?.configuration,
            let member = state.roster.members[state.member], !current.includes(member.id)
        else { return nil }
        let here = state.peers.membersHere.intersection(current.voters).count
        let reason =
            member.isProvisional
            ? "no admin's machine has admitted it"
            : "\(current.majority) of the \(current.voters.count) voters must agree, and "
                + (here == 1 ? "1 is here" : "\(here) are here")
        return "this machine is not a voter yet: \(reason). You can still claim articles"
    }

    /// Returns warnings about invites that were used more often than allowed. Only admins and the
    /// machines involved see them, until the horizon has passed since the invite expired.
    private static func overusedInvites(in state: NewsroomState) -> [DaemonWarning] {
        let isAdmin = state.roster.members[state.member]?.role == .admin
        let since = state.now.wall.millisecondsSinceEpoch - NewsroomLimits.horizon.milliseconds
        return state.roster.overused.sorted { $0.key < $1.key }.filter { id, redeemers in
            guard case .invite(let invite)? = state.facts.facts[id]?.body else { return false }
            return invite.expires.millisecondsSinceEpoch > since
                && (isAdmin || redeemers.contains(state.member))
        }.map {
            DaemonWarning(
                .inviteOverused,
                Views(state: state).overuse(by: $0.value))
        }
    }

    /// Returns warnings about members with large clock skew. If most members are skewed, the
    /// warning blames this machine's clock.
    private static func clocks(in state: NewsroomState) -> [DaemonWarning] {
        let off = state.peers.membersWithClockSkew
        guard let first = off.first else { return [] }
        let views = Views(state: state)
        if off.count > 1, off.count * 2 > state.peers.membersHere.count - 1 {
            let lead =
                state.peers.clockLead(of: first).map { difference(-max($0.milliseconds, -.max)) }
                ?? ""
            return [
                DaemonWarning(
                    .clockSkew,
                    "this machine's clock is \(lead) most other members' clocks; correct it, "
                        + "for example with `timedatectl`")
            ]
        }
        return off.prefix(NewsroomAPILimits.namedMembers).map { other in
            let who = views.holder(other)
            let lead = state.peers.clockLead(of: other).map { difference($0.milliseconds) } ?? ""
            return DaemonWarning(
                .clockSkew,
                """
                the clock of \(who.editor) on \(who.device) is \(lead) this machine's; have it \
                corrected, for example with `timedatectl`. Times from that machine are converted \
                to this machine's clock
                """, member: who.member)
        }
    }

    /// Returns warnings about members that advance the Lamport clock too fast, and about this
    /// machine's clock if it is too far ahead for the others to follow.
    private static func logicalClocks(in state: NewsroomState) -> [DaemonWarning] {
        let views = Views(state: state)
        var warnings = state.node.clockDrivers.prefix(NewsroomAPILimits.namedMembers).map {
            other, advance in
            let who = views.holder(other)
            return DaemonWarning(
                .logicalClock,
                """
                \(who.editor) on \(who.device) is advancing the newsroom's logical clock too \
                fast: it moved this machine's clock by \(advance), whereas normal work moves it \
                by thousands. Run `byline status` on that machine. If it names another member, \
                that member is the cause. Otherwise, ask an admin to remove the machine, then \
                join it again
                """, member: who.member)
        }
        if state.peers.isFarAhead {
            warnings.append(
                DaemonWarning(
                    .logicalClock,
                    """
                    this machine's logical clock is far ahead of the other members' clocks. They \
                    ignore its messages until they catch up, which may take minutes or never \
                    happen. If this warning persists, move the data directory aside and join \
                    again with a new code
                    """))
        }
        return warnings
    }

    /// Returns warnings about members that have exceeded a quota within the last day.
    private static func quotas(in state: NewsroomState) -> [DaemonWarning] {
        let views = Views(state: state)
        return state.log.membersOverQuota.prefix(NewsroomAPILimits.namedMembers).map {
            other, quotas in
            let who = views.holder(other)
            let names = quotas.map(\.rawValue).joined(separator: ", ")
            return DaemonWarning(
                .overQuota,
                """
                \(who.editor) on \(who.device) is over its quota of \(names): this machine \
                accepts no more of them, and other members are not affected. Check the programs \
                on that machine; if nobody can explain it, ask an admin to remove the machine
                """, member: who.member)
        }
    }

    /// Formats a clock skew, such as "700 days behind" or "5 min ahead of".
    public static func difference(_ milliseconds: Int64) -> String {
        let minutes = milliseconds.magnitude / 60_000
        let length =
            minutes < 120
            ? "\(minutes) min" : minutes < 2_880 ? "\(minutes / 60) h" : "\(minutes / 1_440) days"
        return length + (milliseconds < 0 ? " behind" : " ahead of")
    }

    /// Returns warnings about members whose state does not converge with this node's.
    private static func differences(in state: NewsroomState) -> [DaemonWarning] {
        let views = Views(state: state)
        return state.log.membersWithStalledSync.prefix(NewsroomAPILimits.namedMembers).map {
            other in
            let who = views.holder(other)
            return DaemonWarning(
                .syncStalled,
                """
                \(who.editor) on \(who.device) and this machine have been out of sync for more \
                than \(NewsroomLimits.syncStallTimeout.milliseconds / 1_000) s, so either may \
                show a held article as free. Restart bylined on that machine; if the problem \
                persists, tell an admin
                """, member: who.member)
        }
    }

    /// Returns a warning about the members that are heard, but with which no sync is possible.
    private static func unsyncable(in state: NewsroomState) -> String? {
        let members = state.peers.unsyncableMembers
        guard !members.isEmpty else { return nil }
        let names = members.prefix(NewsroomAPILimits.namedMembers).map { other in
            let address = state.peers.addresses(of: other).first.map { " (\($0))" } ?? ""
            return "\(Views(state: state).holder(other))\(address)"
        }
        let rest = members.count > names.count ? " and \(members.count - names.count) others" : ""
        return """
            this machine hears \(names.joined(separator: ", "))\(rest) but cannot sync, because \
            TCP connections fail. Either side may show a held article as free. Run `byline doctor` \
            to find the cause
            """
    }

    private static func admins(in state: NewsroomState, missingSince since: WallTime) -> String {
        let views = Views(state: state)
        let admins = views.members.filter { $0.role == Role.admin.rawValue }
            .prefix(NewsroomAPILimits.namedMembers).map { "\($0.editor) on \($0.device)" }
        let who = admins.isEmpty ? "" : " (\(admins.joined(separator: ", ")))"
        return
            """
            no admin's machine has been reachable since \
            \(views.timestamp(since).dayAndMinute)\(who), so nobody can invite or remove \
            members. Start an admin's machine, or appoint another admin with `byline recover` \
            and the newsroom's recovery code
            """
    }

    /// Returns warnings about members whose key is in use on two machines.
    private static func duplicates(in state: NewsroomState) -> [DaemonWarning] {
        state.roster.orderedIDs.filter { state.peers.isDuplicated($0) }.map {
            var warning = DaemonWarning(.copiedKey, duplicate(of: $0, in: state), member: "\($0)")
            warning.hosts = state.peers.hosts(ofDuplicated: $0)
            return warning
        }
    }

    /// Returns the warning about a member that signed two different entries with one version.
    /// All members still converge.
    static func fork(by member: MemberID, in state: NewsroomState) -> String {
        let who = Views(state: state).holder(member)
        return
            """
            \(who.editor) on \(who.device) signed two different entries with the same version. \
            The cause may be a virtual machine that was copied while running, or a malicious \
            program. Check whether a copy is running. If nobody knows of one, ask an admin to \
            replace that member's key
            """
    }

    /// Returns the warning for a machine whose own key is duplicated, shown in `status` and on a
    /// claim.
    private static func ownDuplicate(in state: NewsroomState) -> String {
        let host = state.peers.hosts(ofDuplicated: state.member).first.map { " at \($0)" } ?? ""
        return """
            this machine and another\(host) are using the same key, probably because a data \
            directory or a disk was copied. They cannot be told apart, so neither may claim or \
            save. \(remedy)
            """
    }

    /// Returns the warning about a duplicated key, which may be this machine's or another member's.
    static func duplicate(of member: MemberID, in state: NewsroomState) -> String {
        guard member != state.member else { return ownDuplicate(in: state) }
        let who = Views(state: state).holder(member)
        let hosts = state.peers.hosts(ofDuplicated: member)
        let places = hosts.isEmpty ? "" : ", at \(hosts.joined(separator: " and "))"
        return
            """
            two machines are using the key of \(who.editor) on \(who.device)\(places), probably \
            because a data directory or a disk was copied. Their locks are not confirmed. \(remedy)
            """
    }

    private static let remedy =
        "On the copy, stop bylined, move its data directory aside and join again with a "
        + "new code. The original resumes 20 s later"

    /// Describes missing acks, such as "2 more confirmations, from Grace on host-2, Linus on
    /// host-3".
    static func acks(_ missing: MissingAcks?) -> String {
        guard let missing else { return "confirmations from a majority" }
        let count =
            missing.count == 1 ? "1 more confirmation" : "\(missing.count) more confirmations"
        guard !missing.members.isEmpty else { return count }
        let shown = missing.members.prefix(NewsroomAPILimits.namedMembers).map {
            "\($0.editor) on \($0.device)"
        }
        let rest = missing.members.count - shown.count
        return
            "\(count), from "
            + "\((shown + (rest > 0 ? ["\(rest) others"] : [])).joined(separator: ", "))"
    }

    /// Returns why this machine is no longer a member, and how to rejoin.
    private static func exclusion(in state: NewsroomState) -> String {
        switch state.facts.exclusionReason(of: state.member) {
        case .inviteUsed?:
            return
                "this machine is no longer a member: someone else used its invite code "
                + "first. \(rejoinAdvice)"
        case .inviteWithdrawn?:
            return
                "this machine is no longer a member: an admin withdrew its invite. \(rejoinAdvice)"
        default: break
        }
        let cause = state.facts.removal(of: state.member).flatMap {
            Views(state: state).membership(of: state.member, by: $0)?.text
        }
        return "\(cause ?? "this machine was removed from the newsroom"). \(rejoinAdvice)"
    }

    private static let rejoinAdvice =
        "To rejoin, ask an admin for an invite code, and run `byline join`"
}
