internal import BylineClient
internal import Transport

/// The summary of what was examined.
extension Diagnosis {
    private typealias Outcome = (result: DoctorReport.Level, detail: String)

    func checks(_ findings: [Finding]) -> [DoctorReport.Check] {
        let areas: [(name: String, codes: [Code], otherwise: Outcome)] = [
            (
                "daemon",
                [.notJoined, .noDaemon, .daemonHung, .homeUnusable, .badSettings, .daemonWarning],
                daemonOutcome
            ),
            (
                "network", [.noNetwork, .wrongInterface, .deadRoute, .vpnCapturesRoute],
                networkOutcome
            ),
            (
                "firewall", [.firewallHere, .portOutsideProfile, .firewallGuests, .guestProblem],
                firewallOutcome
            ),
            (
                "colleagues",
                [
                    .firewallColleague, .addressConflict, .clientIsolation, .oneWay,
                    .colleagueSilent,
                    .peerUnreachable, .notSynced, .cutOff,
                ], colleaguesOutcome
            ),
            (
                "multicast", seen.takenBeaconPort == nil ? [.multicastLost] : [.portTaken],
                multicastOutcome
            ),
            (
                "mDNS",
                [.mdnsBlocked, .undiscoverable] + (seen.takenMDNSPort == nil ? [] : [.portTaken]),
                mdnsOutcome
            ),
            ("clocks", [.clockSkew], comparison("within 2 min of each other")),
            ("versions", [.mixedVersions], comparison("all \(Version.current)")),
            ("keys", [.copiedKey], seen.view == nil ? noDaemon : (.ok, "no key is used twice")),
            ("disk", [.diskFull, .diskReadOnly, .diskStalled], diskOutcome),
            (
                "folders", [.folderProblem, .officePython, .unprotected],
                foldersOutcome
            ),
        ]
        return areas.map { name, codes, otherwise in
            let found = codes.filter { findings.has($0) }.map(\.rawValue)
            let isProblem = findings.filter { found.contains($0.code) }.hasProblem
            let (result, detail): Outcome =
                found.isEmpty ? otherwise : (isProblem ? .problem : .note, "see \(found.listed)")
            return DoctorReport.Check(name: name, result: result, detail: detail)
        }
    }

    private var noDaemon: Outcome { (.skipped, "needs a running daemon") }

    private var nobody: Outcome {
        let areAllLocal = !seen.machines.isEmpty && seen.machines.allSatisfy { $0.route == .own }
        let need = areAllLocal ? "a second machine" : "a working path to a colleague on this LAN"
        return (.skipped, "needs \(need)")
    }

    private var daemonOutcome: Outcome {
        guard let status = seen.view?.status else { return noDaemon }
        return (.ok, "running on port \(status.port), in \(status.name)")
    }

    private var networkOutcome: Outcome {
        let lans = seen.usedLANs.map { "\($0.network.address) on \($0.network.interface)" }
        let tunnels = seen.tunnels.map { "the tunnel \($0)" }
        let router = seen.router.answers ? "; the router answers" : ""
        return (.ok, (lans + tunnels).listed + router)
    }

    private var firewallOutcome: Outcome {
        guard officeLANs.contains(where: { $0.beacons != nil }) else {
            return (.skipped, "no colleague is known to be on this machine's LAN")
        }
        return (.ok, "admits UDP port \(TransportConfiguration.usualPort)")
    }

    private var colleaguesOutcome: Outcome {
        guard !seen.machines.isEmpty else {
            let isAlone = seen.membership == .member && seen.view?.status.members == 1
            return isAlone ? (.ok, "you are the only member") : (.skipped, "none is known")
        }
        let near = machines(.reachable)
        let far = machines(.notJudged)
        let away = machines(.absent)
        guard near.count + far.count + away.count == seen.machines.count else {
            return (.skipped, "fix the problem on this machine first")
        }
        let parts = [(near, "reachable"), (far, "heard"), (away, "not running or not here")]
        let texts = parts.filter { !$0.0.isEmpty }.map { "\($1): \($0.map(\.name).listed)" }
        return (.ok, texts.joined(separator: "; "))
    }

    private var multicastOutcome: Outcome {
        let near = machines(.reachable)
        guard !near.isEmpty, near.allSatisfy(\.isHeard) else { return nobody }
        let losses = near.compactMap(\.inbound?.multicastLoss)
        let loss = losses.max().map { ", with \($0) % loss" } ?? ""
        return (.ok, "arrives from \(Self.counted(near.count, "machine"))\(loss)")
    }

    private var mdnsOutcome: Outcome {
        guard seen.settings.usesMDNS else { return (.skipped, "discovery is off") }
        let count = seen.machines.count { $0.mdns != .missing && $0.route != .own }
        return count == 0 ? nobody : (.ok, "answered by \(Self.counted(count, "machine"))")
    }

    private func comparison(_ detail: String) -> Outcome {
        guard seen.view != nil else { return noDaemon }
        return presentColleagues.isEmpty
            ? (.skipped, "no colleague to compare with") : (.ok, detail)
    }

    private var diskOutcome: Outcome {
        guard let bytes = seen.freeBytes else { return (.skipped, "its free space is unknown") }
        let giga: UInt64 = 1_000_000_000
        let mega: UInt64 = 1_000_000
        return (.ok, bytes >= 10 * giga ? "\(bytes / giga) GB free" : "\(bytes / mega) MB free")
    }

    private var foldersOutcome: Outcome {
        let count = seen.folders.count
        guard count > 0 else { return (.skipped, "none is added") }
        let available = "\(Self.counted(count, "folder")) available"
        let limitations = seen.view?.folders.compactMap(\.limitation) ?? []
        guard !limitations.isEmpty else { return (.ok, available) }
        return (.ok, "\(available). \(limitations.joined(separator: " "))")
    }

    private static func counted(_ count: Int, _ noun: String) -> String {
        "\(count) \(noun)\(count == 1 ? "" : "s")"
    }
}
