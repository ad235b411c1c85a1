extension Code {
    /// What a finding means for an editor. It is nil if the finding's own cause is plain enough.
    ///
    /// - Parameter machines: the names of the colleagues whom it concerns; may be empty.
    func editorText(about machines: String) -> String? {
        let who = machines.isEmpty ? "your colleagues" : machines
        return switch self {
        case .folderProblem, .otherNewsroom, .unsafeWatcher, .unprotected, .diskStalled: nil
        case .longSilent, .oneAdmin: nil
        case .addressConflict: "Another device may have the network address of \(who)."
        case .portTaken: "Another program on this machine is in Byline's way."
        case .undiscoverable: "New colleagues cannot find this machine."
        case .diskReadOnly: "Byline cannot write to this machine's disk."
        case .homeUnusable: "Byline cannot use its own files on this machine."
        case .guestProblem: "This machine may not be able to serve its guests."
        case .notJoined: "This machine is not in a newsroom yet."
        case .noDaemon: "Byline is not running on this machine."
        case .daemonHung: "Byline is stuck on this machine. Log out and in again."
        case .badSettings: "Byline cannot start, because one of its settings is wrong."
        case .daemonWarning: "Byline reports a problem."
        case .noNetwork: "This machine is on no network. Plug in the cable, or join the Wi-Fi."
        case .wrongInterface: "Byline is set to use another network than the one that you are on."
        case .deadRoute: "This machine sends its messages to a network that is not connected."
        case .vpnCapturesRoute:
            "A VPN keeps this machine off the office network. Disconnect it, or allow LAN access."
        case .firewallHere: "A firewall or VPN on this machine blocks Byline."
        case .portOutsideProfile: "Byline uses another port than usual, which a firewall may block."
        case .firewallGuests: "This machine's firewall may keep guests out."
        case .firewallColleague: "A firewall blocks the connection to \(who)."
        case .clientIsolation:
            "This network keeps its machines apart. If it is a guest Wi-Fi, use the office's."
        case .oneWay: "Messages between you and \(who) pass in one direction only."
        case .colleagueSilent: "There is no answer from \(who)."
        case .peerUnreachable: "An address in Byline's settings does not answer."
        case .notSynced: "This machine has not caught up with \(who) yet."
        case .cutOff: "This machine is not connected to your colleagues."
        case .multicastLost: "This network loses messages, so news may come a little later."
        case .mdnsBlocked: "This network makes it hard for new colleagues to find each other."
        case .clockSkew: "This machine's clock differs from that of \(who)."
        case .mixedVersions: "Your version of Byline differs from that of \(who)."
        case .copiedKey: "One machine is a copy of another, so their claims are not confirmed."
        case .diskFull: "This machine cannot write to its disk. Free some space."
        case .officePython: "LibreOffice may crash, or run without Byline's extension."
        }
    }
}
