internal import BylineClient
internal import Languages

/// The daemon, its home and its warnings.
extension Diagnosis {
    /// The daemon's warnings, and the findings that say the same more precisely.
    private static let covered: [WarningCode: [Code]] = [
        .diskFailing: [.diskFull, .diskReadOnly], .historyFailing: [.diskFull, .diskReadOnly],
        .diskStalled: [.diskStalled], .undiscoverable: [.undiscoverable, .portTaken],
        .copiedKey: [.copiedKey],
        .clockSkew: [.clockSkew],
        .outdatedMember: [.mixedVersions], .interfaceMissing: [.wrongInterface, .noNetwork],
        .unusualPort: [.portOutsideProfile, .firewallHere], .unsupportedMember: [.mixedVersions],
    ]
    /// The warnings that are symptoms of other findings, or have their own.
    private static let symptoms: Set<WarningCode> = [
        .cutOff, .unknownNetwork, .cannotSync, .watcherStopped,
    ]
    /// The warnings about things that do not keep locks from working.
    private static let harmless: Set<WarningCode> = [
        .pendingClaim, .deviceOffered, .notVoter, .interfacesUnused, .adminsMissing,
        .boardUnavailable, .moveAnnounced,
    ]

    /// Whether this machine was removed from the newsroom, so that nobody answers it.
    var isExcluded: Bool { seen.warning(.excluded) != nil }

    /// The other machine whose daemon is using this home, as a network home allows.
    var homeUser: String? { seen.view == nil && seen.isHomeLocked ? seen.lastMachine : nil }

    var daemon: [Finding] {
        let settings = seen.settings.problem.map { [Finding(.badSettings, quoting: $0)] } ?? []
        // Whatever else is seen of the daemon may only follow from the disk.
        guard !isDiskStalled else { return settings }
        if let homeUser { return settings + [homeInUse(on: homeUser)] }
        switch (seen.membership, seen.daemon) {
        case (.unusable(let message), _):
            return settings + [Finding(.homeUnusable, quoting: message)]
        case (.notJoined, _): return settings + [notJoined]
        case (_, .running): return settings
        case (_, .failed(let message)): return settings + [failed(message)]
        case (_, .hung(let pid)): return settings + [hung(pid)]
        case (_, .absent):
            let finding = Finding(
                .noDaemon,
                cause: "No daemon runs on this machine for \(seen.home.state), so you neither see "
                    + "your colleagues' locks nor hold any.",
                fix: settings.isEmpty && disk.isEmpty
                    ? "Start it:" : "Correct the other problem on this machine, then start it:",
                commands: [seen.isAlwaysOn ? "sudo byline daemon start" : seen.home.startCommand])
            return settings + [finding]
        }
    }

    /// The daemon may be running, and have refused the doctor's request.
    private func failed(_ message: String) -> Finding {
        var finding = Finding(
            .noDaemon, cause: "The doctor cannot use the daemon on this machine.",
            fix: message.asSentence)
        finding.editorText = message.asSentence
        return finding
    }

    private func homeInUse(on machine: String) -> Finding {
        var finding = Finding(
            .noDaemon,
            cause:
                "\(seen.home.state) is in use on \(machine), and a data directory serves one "
                + "machine at a time. Here you neither see your colleagues' locks nor hold any.",
            fix:
                "Log out on \(machine), and then start the daemon here. Keep the directory where "
                + "it is, because it has your only key:",
            commands: [seen.home.startCommand])
        finding.editorText = Wording.editor.homeInUse(on: machine)
        return finding
    }

    var restart: [String] { restart(after: seen.view.map { "kill \($0.status.pid)" }) }

    /// Returns the commands that restart the daemon. Without systemd, `stop` ends it.
    private func restart(after stop: String?) -> [String] {
        if seen.isAlwaysOn { return ["sudo byline daemon restart"] }
        if seen.home.hasUnit { return ["byline daemon restart"] }
        return [stop, seen.home.startCommand].compactMap(\.self)
    }

    /// Returns the daemon's warnings that no other finding explains.
    func warnings(besides findings: [Finding]) -> [Finding] {
        let folderWarnings = seen.view?.folders.flatMap(\.warnings) ?? []
        return seen.warnings.filter { warning in
            !folderWarnings.contains(warning.text) && !Self.symptoms.contains(warning.code)
                && !Self.covered[warning.code, default: []].contains { findings.has($0) }
        }.map {
            relayed(
                .daemonWarning, Self.harmless.contains($0.code) ? .note : .problem,
                cause: englishCause(of: $0), editorText: $0.editorText, quoting: $0.text)
        }
    }

    /// Why the board is not green. It is a note, because the daemon itself works.
    var unprotected: [Finding] {
        guard let protection = seen.view?.status.protection, protection.state == .unprotected else {
            return []
        }
        var cause: String?
        if let warning = seen.warnings.first(where: { $0.code == protection.code }),
            protection.folder == nil
        {
            cause = englishCause(of: warning)
        } else if let code = protection.code {
            cause = english(about: protection.folder ?? "").text(of: code, about: nil)
        }
        return [
            relayed(
                .unprotected, .note, cause: cause, editorText: protection.editorText,
                quoting: protection.text)
        ]
    }

    private func english(about folder: String) -> Wording {
        let holders = (seen.view?.links ?? []).map(\.holder)
        let members: [Wording.Member] = holders.map { ($0.editor, $0.device) }
        return Wording(about: folder, members: members, language: Language.english.code)
    }

    private func englishCause(of warning: DaemonWarning) -> String? {
        let member = warning.member.flatMap { seen.view?.links(of: $0)?.holder }
        return english(about: "").text(of: warning.code, about: member)
    }

    /// A finding whose cause is worded here, so that programs get English in every language.
    private func relayed(
        _ code: Code, _ severity: DoctorReport.Level, cause: String?, editorText: String?,
        quoting message: String
    ) -> Finding {
        let english = cause?.withoutIsolates ?? Code.daemonWarning.editorText(in: .english)
        var finding = Finding(code, severity, cause: english, quoting: message)
        finding.editorText = editorText ?? finding.editorText
        return finding
    }

    var guestProblems: [Finding] {
        (seen.view?.seats?.warnings ?? []).map { Finding(.guestProblem, quoting: $0) }
    }

    var otherNewsroom: [Finding] {
        // The other daemon may have joined during the examination.
        guard !seen.otherNewsroomHosts.isEmpty, seen.view?.status.members ?? 1 == 1 else {
            return []
        }
        let finding = Finding(
            .otherNewsroom, .note,
            cause: "You are the only member of your newsroom, and another newsroom is on this "
                + "network, at \(seen.otherNewsroomHosts.listed).",
            fix: "If your colleagues are there, ask one for an invitation, and join it instead:",
            commands: ["byline leave", "byline join"].map { $0 + seen.home.option })
        return [finding]
    }

    private var notJoined: Finding {
        let found =
            seen.machines.isEmpty
            ? " No Byline daemon announces itself on this network. If a colleague's daemon is "
                + "running, the network blocks multicast and mDNS, or it is on another network: "
                + "add `--peer HOST:7947` with that colleague's address." : ""
        return Finding(
            .notJoined, .note, cause: "This machine is not in a newsroom yet." + found,
            fix: "Join one with a colleague's invite code, or create one with `byline init`:",
            commands: ["byline join --name YOUR-NAME\(seen.home.option)"])
    }

    private func hung(_ pid: Int32?) -> Finding {
        Finding(
            .daemonHung,
            cause: "The daemon on this machine\(pid.map { " (process \($0))" } ?? "") does not "
                + "answer. It is stuck, or was suspended with Ctrl-Z.",
            fix: "End it and start it again. It keeps your locks on disk:",
            commands: restart(after: pid.map { "kill -KILL \($0)" }))
    }
}
