internal import BylineClient
internal import Newsroom
internal import Replication

/// The members' keys, clocks and versions.
extension Diagnosis {
    var isOwnKeyCopied: Bool {
        !seen.ownKeyHosts.isEmpty || links.contains { $0.holder.isSelf && $0.cloned }
    }

    /// The colleagues that are here, or whose beacons arrive.
    var presentColleagues: [MemberLinks] {
        links.filter { !$0.holder.isSelf && ($0.state != .gone || $0.hears != nil) }
    }

    private var links: [MemberLinks] { seen.view?.links ?? [] }

    var copiedKeys: [Finding] {
        // A file server that does not pass locks on makes one home look like two.
        let ifShared = (seen.view == nil ? seen.lastMachine : nil).map {
            "If this machine shares its data directory with \($0) over the network, there is no "
                + "copy: keep the directory, and log out there. "
        }
        func finding(_ machines: [String], _ cause: String) -> Finding {
            Finding(
                .copiedKey, about: machines,
                cause: cause + ", because a data directory or a disk was copied. Neither may "
                    + "claim or save while both run.",
                fix: (ifShared ?? "")
                    + "On the copy, stop the daemon, move its data directory aside, and run "
                    + "`byline join` with a new code from `byline invite`. If nobody knows of a "
                    + "copy, an admin revokes the key with `byline rekey`.")
        }
        let others = links.filter { $0.cloned && !$0.holder.isSelf }.map { links in
            let hosts = Set(links.addresses.compactMap { Endpoint($0)?.host })
            let warning = seen.warnings.first {
                $0.code == .copiedKey && $0.member == links.holder.member
            }
            let places = hosts.union(warning?.hosts ?? []).filter(\.isIPv4).sorted()
            return finding(
                [links.name],
                "Two machines use the key of \(links.name)"
                    + (places.count > 1 ? ", at \(places.listed)" : ""))
        }
        guard isOwnKeyCopied, homeUser == nil else { return others }
        let duplicate = seen.ownKeyHosts.first.map { "the one at \($0)" } ?? "another"
        return [finding([], "This machine and \(duplicate) have the same key")] + others
    }

    /// The members that have a machine, if this member is an admin. Nobody else can act on them.
    private var administeredMachines: [BylineClient.Member] {
        let machines = (seen.view?.members ?? []).filter { $0.host == nil }
        return machines.contains { $0.isSelf && $0.role == Role.admin.rawValue } ? machines : []
    }

    var longSilent: [Finding] {
        let oldest = seen.now.milliseconds - Span.days(DoctorLimits.silentDays).milliseconds
        let ownStart = administeredMachines.first(where: \.isSelf)?.joined
        let silent = administeredMachines.filter { member in
            let since = [member.lastHeard, member.joined, ownStart].compactMap(\.self).max()
            return !member.isSelf && since.map { $0.milliseconds < oldest } ?? false
        }
        guard !silent.isEmpty else { return [] }
        let names = silent.map { "\($0.editor) on \($0.device)" }
        let finding = Finding(
            .longSilent, .note, about: names,
            cause: "This machine has not heard \(names.listed) for over "
                + "\(DoctorLimits.silentDays) days. A machine stays a member until it is removed.",
            fix: "If a machine is lost, or its editor has left, remove it:",
            commands: silent.prefix(DoctorLimits.namedMachines).map {
                "byline remove \($0.member.prefix(12))\(seen.home.option)"
            })
        return [finding]
    }

    var oneAdmin: [Finding] {
        let machines = administeredMachines.filter { $0.kind != .agent }
        guard machines.count > 1, machines.count(where: { $0.role == Role.admin.rawValue }) == 1
        else { return [] }
        let finding = Finding(
            .oneAdmin, .note,
            cause: "You are the only admin. In your absence, nobody can add a colleague or "
                + "remove an editor's machine without the recovery code.",
            fix: "Keep the recovery code safe, because no junior admin can remove your machine. "
                + "Appoint a second admin:", commands: ["byline promote NAME\(seen.home.option)"])
        return [finding]
    }

    var clocks: [Finding] {
        let tolerance = NewsroomLimits.clockTolerance.milliseconds.magnitude
        let known = presentColleagues.compactMap { links in links.clockLead.map { (links.name, $0) }
        }
        let off = known.filter { $0.1.magnitude > tolerance }
        let commands = [seen.firewall.asRoot("timedatectl set-ntp true")]
        let effect = " Locks still work, but displayed times and the expiry of invites are wrong."
        if off.count > 1, off.count * 2 > known.count, let lead = off.first?.1,
            off.allSatisfy({ $0.1.signum() == lead.signum() })
        {
            let cause =
                "This machine's clock is \(Self.length(lead)) \(lead > 0 ? "behind" : "ahead of") "
                + "the clocks of \(off.map(\.0).listed)."
            return [
                Finding(
                    .clockSkew, cause: cause + effect, fix: "Let this machine set its clock:",
                    commands: commands)
            ]
        }
        let isTie = off.count == known.count
        return off.map { name, lead in
            Finding(
                .clockSkew, about: [name],
                cause: "The clock of \(name) is \(Self.length(lead)) "
                    + "\(lead > 0 ? "ahead of" : "behind") this machine's."
                    + (isTie ? " No third clock shows which of the two is wrong." : "") + effect,
                fix: isTie
                    ? "Compare `date` on both machines, and run this on the wrong one:"
                    : "Run this on that machine:", commands: ["sudo timedatectl set-ntp true"])
        }
    }

    var versions: [Finding] {
        guard let status = seen.view?.status else { return [] }
        var findings: [Finding] = []
        if status.version != Version.current {
            findings.append(
                Finding(
                    .mixedVersions, .note,
                    cause: "This machine has Byline \(Version.current) installed, but its daemon "
                        + "still runs \(status.version). Some checks need the newer daemon.",
                    fix: "Restart the daemon:", commands: restart))
        }
        let present = Set(seen.view?.presence.filter { $0.state != .gone }.map(\.member) ?? [])
        let others = (status.peerVersions ?? []).filter {
            $0.tooOld
                || present.contains($0.member) && $0.version ?? Version.current != Version.current
        }
        guard !others.isEmpty else { return findings }
        let isBroken = others.contains(where: \.tooOld)
        let runs = others.map {
            "\($0.editor) on \($0.device) runs "
                + ($0.tooOld ? "a version before 0.2.0" : $0.version ?? "")
        }
        let newest = (others.compactMap(\.version) + [Version.current]).max {
            Self.numbers($0).lexicographicallyPrecedes(Self.numbers($1))
        }
        return findings + [
            Finding(
                .mixedVersions, isBroken ? .problem : .note,
                about: others.map { "\($0.editor) on \($0.device)" },
                cause: "This machine has Byline \(Version.current), but \(runs.listed). "
                    + (isBroken
                        ? "A machine with a version before 0.2.0 does not see the others' locks."
                        : "Locks work between these versions, but the older lacks some features."),
                fix: "On each machine with an older version, install Byline "
                    + "\(newest ?? Version.current), and then run:",
                commands: ["byline daemon restart"])
        ]
    }

    /// Returns the numbers of a version, or none for other text, which a member may report.
    static func numbers(_ version: String) -> [UInt] {
        let parts = version.split(separator: ".").map { UInt($0) }
        return parts.contains(nil) ? [] : parts.compactMap(\.self)
    }

    private static func length(_ milliseconds: Int64) -> String {
        let minutes = (milliseconds.magnitude + 30_000) / 60_000
        return minutes < 120
            ? "\(minutes) min" : minutes < 2_880 ? "\(minutes / 60) h" : "\(minutes / 1_440) days"
    }
}

extension MemberLinks {
    fileprivate var name: String { "\(holder.editor) on \(holder.device)" }
}

extension String {
    fileprivate var isIPv4: Bool { split(separator: ".").compactMap { UInt8($0) }.count == 4 }
}
