internal import Languages

extension Code {
    /// What a finding means for an editor. It is nil if the finding's own cause is plain enough.
    ///
    /// - Parameter machines: the names of the colleagues whom it concerns; may be empty.
    func editorText(about machines: [String] = [], in language: Language) -> String? {
        let names = language.list(machines, naming: DoctorLimits.namedMachines)
        let who = ["names": machines.isEmpty ? language.t("your colleagues") : names]
        return switch self {
        case .folderProblem, .unprotected, .diskStalled: nil
        case .otherNewsroom:
            language.t("You are alone in your newsroom, and another one is on this network.")
        case .longSilent: language.t("This machine has not heard {names} for weeks.", who)
        case .oneAdmin:
            language.t("You are the only admin. In your absence, nobody can add a colleague.")
        case .addressConflict:
            language.t("Another device may have the network address of {names}.", who)
        case .portTaken: language.t("Another program on this machine is in Byline's way.")
        case .undiscoverable: language.t("New colleagues cannot find this machine.")
        case .diskReadOnly: language.t("Byline cannot write to this machine's disk.")
        case .homeUnusable: language.t("Byline cannot use its own files on this machine.")
        case .guestProblem: language.t("This machine may not be able to serve its guests.")
        case .notJoined: language.t("This machine is not in a newsroom yet.")
        case .noDaemon: language.t("Byline is not running on this machine.")
        case .daemonHung: language.t("Byline is stuck on this machine. Log out and in again.")
        case .badSettings: language.t("Byline cannot start, because one of its settings is wrong.")
        case .daemonWarning: language.t("Byline reports a problem.")
        case .noNetwork:
            language.t("This machine is on no network. Plug in the cable, or join the Wi-Fi.")
        case .wrongInterface:
            language.t("Byline is set to use another network than the one that you are on.")
        case .deadRoute:
            language.t("This machine sends its messages to a network that is not connected.")
        case .vpnCapturesRoute:
            language.t(
                "A VPN keeps this machine off the office network. Disconnect it, or allow LAN "
                    + "access.")
        case .firewallHere: language.t("A firewall or VPN on this machine blocks Byline.")
        case .portOutsideProfile:
            language.t("Byline uses another port than usual, which a firewall may block.")
        case .firewallGuests: language.t("This machine's firewall may keep guests out.")
        case .firewallColleague: language.t("A firewall blocks the connection to {names}.", who)
        case .clientIsolation:
            language.t(
                "This network keeps its machines apart. If it is a guest Wi-Fi, use the office's.")
        case .oneWay:
            language.t("Messages between you and {names} pass in one direction only.", who)
        case .colleagueSilent: language.t("There is no answer from {names}.", who)
        case .peerUnreachable: language.t("An address in Byline's settings does not answer.")
        case .notSynced: language.t("This machine has not caught up with {names} yet.", who)
        case .cutOff: language.t("This machine is not connected to your colleagues.")
        case .multicastLost:
            language.t("This network loses messages, so news may come a little later.")
        case .mdnsBlocked:
            language.t("This network makes it hard for new colleagues to find each other.")
        case .clockSkew: language.t("This machine's clock differs from that of {names}.", who)
        case .mixedVersions: language.t("Your version of Byline differs from that of {names}.", who)
        case .copiedKey:
            language.t("One machine is a copy of another, so their claims are not confirmed.")
        case .diskFull: language.t("This machine cannot write to its disk. Free some space.")
        case .officePython: language.t("LibreOffice may crash, or run without Byline's extension.")
        }
    }
}
