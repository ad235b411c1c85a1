internal import BylineClient
internal import Transport

/// The daemon refuses saves, and no fault explains why.
extension Diagnosis {
    var cutOff: [Finding] {
        // Under `quorum`, `cutOff` is false in a minority, although saves are refused there too.
        guard let status = seen.view?.status, status.cutOff || status.connectivity == .cutOff
        else { return [] }
        let reason = status.cutOffReason?.rawValue
        // The warning of a move is a finding of its own.
        if reason == "colleaguesMoved" { return [] }
        guard let warning = seen.warning(.cutOff, .unknownNetwork), reason != "awaitingGateway"
        else {
            return [
                Finding(
                    .cutOff, .note,
                    cause:
                        "The daemon on this machine is still looking for colleagues, and refuses "
                        + "saves until it knows whether any are here.",
                    fix: "Run `byline doctor` again in a minute.")
            ]
        }
        if status.policy == "quorum", reason == "noMajority" || reason == "hearsNobody" {
            return [noMajority(status)]
        }
        if warning.code == .unknownNetwork { return [unknownNetwork] }
        let cause = "\((warning.cause ?? warning.text).withCapital), so saves are refused."
        if reason == "unreachable", !seen.reflectors.isEmpty {
            let finding = Finding(
                .cutOff,
                cause: "\(cause) The router at \(seen.reflectors.listed) reflects mDNS from "
                    + "another network, and still announces a daemon there.",
                fix: "Check that it routes between the two networks. If that colleague has just "
                    + "left, this ends within two minutes.")
            return [finding]
        }
        if reason == "hubSilent" {
            let fix =
                "Check the VPN or the tunnel, and that the hub runs. If it no longer exists, "
                + "remove its address with `byline peers remove`. If you are in the hub's own "
                + "office, replace that address with the hub's LAN address."
            return [Finding(.cutOff, cause: cause, fix: fix)]
        }
        if reason == "behind" {
            let fix = "Let the firewalls of this machine and of the network pass Byline's TCP port."
            return [Finding(.cutOff, cause: cause, fix: fix)]
        }
        if seen.router.isBlocked && reason == "hearsNobody" {
            let fix =
                "If this is the office, turn on \"allow LAN access\" in the VPN client, or let the "
                + "firewall pass outgoing packets to the router and to colleagues."
            return [Finding(.cutOff, cause: cause, fix: fix)]
        }
        let router = seen.router.answers ? "The router answers" : "No default gateway answers"
        let isPartition = reason == "suspectedPartition"
        return [
            Finding(
                .cutOff, cause: "\(cause) \(router), and no fault was found on this machine.",
                fix: isPartition
                    ? "Check the switch. If they have all left, restart the daemon:"
                    : "Check that this is the office's network, and that a colleague's daemon "
                        + "runs. If it does, run `byline doctor` there: a network that isolates "
                        + "its clients and blocks mDNS looks like an empty office. "
                        + Self.remoteAdvice,
                commands: isPartition ? restart : [])
        ]
    }

    private static let remoteAdvice =
        "From another network, name a colleague's machine with `byline peers add ADDRESS`."

    private func noMajority(_ status: Status) -> Finding {
        let missing = seen.machines.filter { !$0.isHere }.map(\.name)
        return Finding(
            .cutOff, about: missing,
            cause: "Saves are refused, because the policy quorum needs a majority of the newsroom, "
                + "and this machine reaches \(status.peers + 1) of \(status.members) members, "
                + "counting itself." + (missing.isEmpty ? "" : " Missing: \(missing.listed)."),
            fix: "Start the daemons of more colleagues. If their machines are lost for good, an "
                + "admin removes them with `byline remove`, and then runs `byline recover`.")
    }

    private var unknownNetwork: Finding {
        let routers = Set(seen.router.networks.map(\.gateway)).sorted()
        let named = routers.isEmpty ? "" : " (\(routers.listed))"
        return Finding(
            .cutOff,
            cause: "Saves are refused, because no colleague is heard, and this network's "
                + "router\(named) is unknown. Either this is not the office, or the office's "
                + "router was replaced, or this machine has met no colleague here yet. Machines "
                + "that are linked to this one or have your editor name do not count.",
            fix: "\(Self.remoteAdvice) Only if this is the office, trust its router:",
            commands: ["byline networks trust\(seen.home.option)"])
    }
}
