internal import BylineClient
internal import FoundationEssentials

/// Turns observations into findings. It performs no I/O.
///
/// One fault has many symptoms, so the network's causes are tried from the nearest to the farthest,
/// and a cause on this machine ends the search.
struct Diagnosis {
    let seen: Observations
    private let verdicts: [Verdict]

    init(of seen: Observations) {
        self.seen = seen
        verdicts = seen.machines.map { $0.verdict(in: seen) }
    }

    var report: DoctorReport {
        let all = findings
        var room = DoctorLimits.findingBytes
        let shown = all.prefix { finding in
            room -= (try? APICoding.encode(finding).count) ?? 0
            return room >= 0
        }
        return DoctorReport(checks: checks(all), findings: Array(shown))
    }

    /// The problems, and then the notes.
    var findings: [Finding] {
        var all = disk + daemon + copiedKeys
        let network = isOwnKeyCopied || isExcluded ? [] : network
        all += network + versions + clocks + folders
        all += officePython + otherNewsroom + longSilent + oneAdmin
        if !all.has(.firewallHere) { all += port }
        all += guests + guestProblems
        // Every refusal of saves needs an explanation, and some problems do not give one.
        let causes = network.filter { $0.severity == .problem && !$0.isAboutMulticast }
        if causes.isEmpty && disk.isEmpty && !isOwnKeyCopied && !isExcluded { all += cutOff }
        all += warnings(besides: all)
        if !all.hasProblem { all += unprotected }
        return all.filter { $0.severity == .problem } + all.filter { $0.severity != .problem }
    }

    func machines(_ wanted: Verdict...) -> [Machine] {
        zip(seen.machines, verdicts).filter { wanted.contains($1) }.map(\.0)
    }

    private var network: [Finding] {
        if let cause = noNetwork ?? wrongInterface ?? deadRoute ?? divertedRoute { return [cause] }
        if let cause = takenBeaconPort ?? firewallHere ?? sharedSubnet { return [cause] }
        var all = colleagueFirewalls + otherSubnets + isolation + oneWay + multicastLoss
        all += mdns + silentColleagues
        if !all.hasProblem { all += unsynced }
        return all + silentPeers(besides: all)
    }
}
