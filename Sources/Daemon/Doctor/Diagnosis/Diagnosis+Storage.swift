internal import BylineClient
internal import FileFacts
internal import SystemAccess

/// The disk and the folders.
extension Diagnosis {
    var isDiskStalled: Bool { seen.disk == .stalled || seen.warning(.diskStalled) != nil }

    var disk: [Finding] {
        if isDiskStalled { return [.stalledDisk(holding: seen.home.state)] }
        return seen.disk == .working ? fullDisk : [readOnlyDisk]
    }

    private var readOnlyDisk: Finding {
        let home = seen.home.state
        guard seen.disk == .readOnly else {
            return Finding(
                .diskReadOnly, cause: "You may not write to the data directory, \(home).",
                fix: "Make it writable again:", commands: ["chmod u+w \(home.quotedForShell)"])
        }
        return Finding(
            .diskReadOnly,
            cause: "The disk that holds \(home) is mounted read-only, so the daemon cannot use it.",
            fix: "Linux does that after disk errors. Check the disk, and mount it for writing. To "
                + "see how it is mounted:", commands: ["findmnt --target \(home.quotedForShell)"])
    }

    private var fullDisk: [Finding] {
        let isFull = seen.freeBytes.map { $0 < DoctorLimits.freeBytes } ?? false
        guard isFull || seen.warning(.diskFailing) != nil
        else { return [] }
        let cause =
            isFull
            ? "This machine's disk, which holds \(seen.home.state), is full."
            : "The daemon on this machine cannot write to \(seen.home.state), although the disk "
                + "has space. Your disk quota is used up, or the disk is failing."
        return [
            Finding(
                .diskFull, cause: cause + " New claims are not confirmed, and saves are refused.",
                fix: "Free some space; a running daemon then recovers by itself. Do not delete "
                    + "files in that directory. To see what is in use:",
                commands: ["df -h \(seen.home.state.quotedForShell)"] + (isFull ? [] : ["quota -s"])
            )
        ]
    }

    var folders: [Finding] {
        // The list of folders is in the home.
        guard !isDiskStalled else { return [] }
        let reports = seen.view?.folders ?? []
        let problems = reports.isEmpty ? seen.folders.problems : reports.flatMap(\.warnings)
        let findings = problems.map { problem in
            let report = reports.first { $0.warnings.contains(problem) }
            let isUnnamed = report?.unnamed == true
            let isMissing = report?.state == .unavailable && !isUnnamed
            let fault: WarningCode = isUnnamed ? .folderUnnamed : .folderProblem
            let state = isMissing ? "cannot be reached" : "needs your attention"
            let cause = report.map { "Your folder \($0.path) \(state)." }
            return Finding(
                .folderProblem, cause: cause ?? "One of your folders has a problem.",
                quoting: problem
            )
            .worded(as: isMissing ? .folderUnavailable : fault, about: report?.name ?? "")
        }
        guard seen.warning(.watcherStopped) != nil else {
            return findings
        }
        return findings + [
            Finding(
                .folderProblem,
                cause: "The folder watcher is not running on this machine, so opening a document "
                    + "does not claim it.",
                fix: "Start it:", commands: [seen.home.watcherCommand]
            ).worded(as: .watcherStopped, about: "")
        ]
    }

    var officePython: [Finding] {
        guard let python = seen.folders.foreignPython else { return [] }
        return [
            Finding(
                .officePython,
                cause:
                    "\(python) comes before /usr/bin/python3 on PATH. With that PATH, LibreOffice "
                    + "may crash at start, or run without Byline's extension.",
                fix:
                    "Take that directory out of the PATH of your desktop session, or "
                    + "start LibreOffice like this:",
                commands: ["PATH=/usr/bin:$PATH libreoffice"])
        ]
    }
}
