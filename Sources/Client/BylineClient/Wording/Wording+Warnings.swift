/// What a warning means for an editor. Its own text has the remedy, for the administrator.
extension Wording {
    /// Nil for a code without a wording of its own.
    package func text(of code: WarningCode, about member: Holder?) -> String? {
        warning(code, about: member).map(join)
    }

    func warning(_ code: WarningCode, about member: Holder?) -> [String?]? {
        let machine = member?.isSelf == false ? "the machine of \(name(member))" : "this machine"
        let tell = "tell your administrator"
        let folder = article.isEmpty ? "one of your folders" : "your folder \(article)"
        let risk = "an article that is in use may look free"
        return switch code {
        case .outdatedMember: ["Byline is too old on \(machine)", risk, tell]
        case .outdatedNewcomer: ["a machine could not join, because its Byline is too old"]
        case .cutOff, .unknownNetwork: ["offline: a colleague may be editing too"]
        case .votersLost:
            ["nobody can claim an article, because too many machines were removed", tell]
        case .notVoter:
            ["this machine does not confirm claims yet", "you can still claim articles"]
        case .excluded: ["this machine is no longer in the newsroom", "ask for a new invitation"]
        case .pendingClaim:
            ["a claim of yours is waiting until most colleagues' machines confirm it"]
        case .deviceOffered: ["\(machine) claims to be one of yours", "if it is not, " + tell]
        case .adminsMissing: ["no admin has been in for a long time, so nobody can add colleagues"]
        case .equivocation: ["\(machine) has sent messages that contradict each other", tell]
        case .copiedKey:
            [
                "\(machine) and a copy of it use the same key, so their claims are not confirmed",
                tell,
            ]
        case .clockSkew: ["the clock of \(machine) seems to be wrong"]
        case .logicalClock: ["\(machine) is out of step with the others", risk, tell]
        case .inviteOverused:
            ["an invitation was used too often", "check that you know every member"]
        case .removalLapsed:
            ["\(machine) is in the newsroom, although an admin had shut it out", "remove it again"]
        case .withdrawalLapsed:
            ["an invitation that \(name(member)) had withdrawn works again", "withdraw it again"]
        case .overQuota: ["\(machine) sends more than Byline accepts", tell]
        case .syncStalled: ["this machine is out of sync with \(machine)", risk]
        case .cannotSync: ["a firewall blocks the connection to a colleague", risk, tell]
        case .diskFailing: ["this machine cannot write to its disk", "free some space"]
        case .historyFailing, .historyUnavailable:
            ["the history is not being recorded on this machine"]
        case .interfacesUnused, .interfaceMissing:
            ["Byline is not using one of this machine's networks"]
        case .undiscoverable: ["new colleagues cannot find this machine"]
        case .diskStalled: ["this machine's disk does not answer"]
        case .unusualPort: ["Byline uses another port than usual, which a firewall may block"]
        case .boardUnavailable: ["the board cannot be opened on this machine", tell]
        case .metricsUnavailable: ["this machine cannot be monitored"]
        case .gatewayUnavailable: ["guests cannot reach this machine", tell]
        case .hookProblem: ["a program that Byline should run for you cannot run"]
        case .watcherStopped:
            ["your folders are not protected, so opening a document does not claim it"]
        case .folderProblem: ["\(folder) has a problem"]
        case .folderUnavailable: ["\(folder) cannot be reached, so its articles are not protected"]
        case .folderMissing: ["colleagues also work in \(article)"]
        default: nil
        }
    }
}
