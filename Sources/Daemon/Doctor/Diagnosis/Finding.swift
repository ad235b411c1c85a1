internal import BylineClient
internal import Languages

/// The stable codes of findings. openapi.yaml lists them, and none may ever be renamed.
enum Code: String, CaseIterable {
    case notJoined = "not-joined"
    case otherNewsroom = "other-newsroom"
    case noDaemon = "no-daemon"
    case daemonHung = "daemon-hung"
    case homeUnusable = "home-unusable"
    case badSettings = "bad-settings"
    case daemonWarning = "daemon-warning"
    case noNetwork = "no-network"
    case wrongInterface = "wrong-interface"
    case deadRoute = "dead-route"
    case vpnCapturesRoute = "vpn-captures-route"
    case firewallHere = "firewall-here"
    case portOutsideProfile = "port-outside-profile"
    case firewallGuests = "firewall-guests"
    case firewallColleague = "firewall-colleague"
    case addressConflict = "address-conflict"
    case portTaken = "port-taken"
    case undiscoverable
    case clientIsolation = "client-isolation"
    case oneWay = "one-way"
    case colleagueSilent = "colleague-silent"
    case peerUnreachable = "peer-unreachable"
    case notSynced = "not-synced"
    case cutOff = "cut-off"
    case multicastLost = "multicast-lost"
    case mdnsBlocked = "mdns-blocked"
    case clockSkew = "clock-skew"
    case mixedVersions = "mixed-versions"
    case longSilent = "long-silent"
    case oneAdmin = "one-admin"
    case copiedKey = "copied-key"
    case diskFull = "disk-full"
    case diskReadOnly = "disk-read-only"
    case diskStalled = "disk-stalled"
    case folderProblem = "folder-problem"
    case officePython = "libreoffice-python"
    case unprotected
    case guestProblem = "guest-problem"
}

typealias Finding = DoctorReport.Finding

extension Finding {
    init(
        _ code: Code, _ severity: DoctorReport.Level = .problem, about machines: [String] = [],
        cause: String, fix: String, commands: [String] = []
    ) {
        self.init(
            code: code.rawValue, severity: severity, machines: machines, cause: cause, fix: fix,
            commands: commands)
        editorText = code.editorText(about: machines, in: .current) ?? cause
    }

    /// Takes the editor's text from one of the daemon's warnings, which is translated.
    func worded(as warning: WarningCode, about folder: String) -> Finding {
        var finding = self
        finding.editorText = Wording(about: folder).text(of: warning, about: nil) ?? editorText
        return finding
    }

    /// Whether it concerns only multicast or mDNS, which links can replace.
    var isAboutMulticast: Bool {
        [self].has(.multicastLost, .mdnsBlocked, .portTaken, .undiscoverable)
    }

    /// Creates a finding whose fix is a warning or an error, which has the details and next step.
    init(
        _ code: Code, _ severity: DoctorReport.Level = .problem, cause: String? = nil,
        quoting message: String
    ) {
        self.init(
            code, severity, cause: cause ?? code.editorText(in: .english) ?? "",
            fix: message.asSentence)
        editorText = cause ?? editorText
    }
}

extension [Finding] {
    func has(_ codes: Code...) -> Bool {
        contains { finding in codes.contains { $0.rawValue == finding.code } }
    }

    var hasProblem: Bool { contains { $0.severity == .problem } }
}

extension String {
    /// The text with an initial capital and a final period.
    var asSentence: String { withCapital + (hasSuffix(".") ? "" : ".") }

    var withCapital: String { prefix(1).uppercased() + dropFirst() }
}

extension [String] {
    /// Such as "Ada, Grace and Linus". A long list ends with the number of the others.
    var listed: String {
        Language.english.list(self, naming: DoctorLimits.namedMachines).withoutIsolates
    }
}
