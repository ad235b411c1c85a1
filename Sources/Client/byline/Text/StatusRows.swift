internal import BylineClient

/// The rows of `byline status`.
struct StatusRows {
    struct Row {
        let label: String
        let text: String
        let style: Cell.Style

        init(_ label: String, _ text: String, _ style: Cell.Style = .plain) {
            self.label = label
            self.text = text
            self.style = style
        }
    }

    let status: Status
    let isVerbose: Bool

    var all: [Row] {
        let you = status.identity
        let pending = Phrases.articles(status.pending, orElse: "nothing")
        let usual: [Row?] = [
            Row("newsroom", status.name, .strong),
            isVerbose || status.policy != "advisory" ? Row("policy", status.policy) : nil,
            Row("you", isVerbose ? "\(you.editor) on \(you.device)" : you.editor),
            Row("peers", peers, status.cutOff ? .warning : .plain), protection,
            isVerbose || !status.pending.isEmpty ? Row("pending", pending) : nil,
            Row("board", board), Row("version", status.version),
        ]
        return usual.compactMap(\.self) + peerVersions + (isVerbose ? details : [])
            + status.warnings.map { Row("warning", $0, .warning) }
    }

    private var details: [Row] {
        [
            Row("member", status.identity.member, .faint),
            Row("roster", "\(status.members) in total"), Row("discovery", status.discovery),
            Row("state digest", status.stateDigest, .faint),
            Row("Lamport clock", "\(status.lamport)"),
            Row("daemon", "pid \(status.pid), port \(status.port)"),
        ]
    }

    private var protection: Row {
        guard let protection = status.protection else { return Row("protected", "unknown") }
        guard protection.state != .protected else {
            return Row("protected", "yes: your locks work", .good)
        }
        let reason =
            status.warnings.contains(protection.text)
            ? "your locks may not work. The warning below says why" : protection.text
        return Row("protected", "no: " + reason, .warning)
    }

    private var peers: String {
        if status.caveat?.isRemoval == true { return "none: this machine is no longer a member" }
        if status.cutOffReason == .listening { return "listening for colleagues" }
        if status.cutOff && status.peers == 0 { return "unknown, because you are offline" }
        if status.connectivity == .alone && status.peers == 0, let contact = status.lastContact {
            return
                "none: you are alone in the office. The last contact was "
                + "\(Clock.ago(contact, now: Clock.now()))"
        }
        let others = status.members - 1
        guard others > 0 else { return "none: you are the only member" }
        return (status.cutOff ? "you count as offline, although " : "")
            + "\(status.peers) of \(others) other \(others == 1 ? "machine" : "machines") "
            + "\(status.peers == 1 || others == 1 ? "is" : "are") online"
    }

    /// One row for each other version that a colleague is known to run.
    private var peerVersions: [Row] {
        let peers = (status.peerVersions ?? []).filter {
            isVerbose || $0.tooOld || $0.version ?? status.version != status.version
        }
        let groups = Dictionary(grouping: peers) {
            Phrases.version($0.version, isTooOld: $0.tooOld)
        }
        return groups.sorted { $0.key < $1.key }.map { version, peers in
            let names = peers.map { "\($0.editor) on \($0.device)" }.sorted()
            return Row("peer version", "\(version): \(names.joined(separator: ", "))")
        }
    }

    /// The board's URL, or the reason that it is unavailable unless a warning gives it.
    private var board: String {
        let why = status.board.message.flatMap { status.warnings.contains($0) ? nil : $0 }
        return status.board.url ?? why ?? "none"
    }
}
