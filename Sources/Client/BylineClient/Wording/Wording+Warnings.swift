/// What a warning means for an editor. Its own text has the remedy, for the administrator.
extension Wording {
    /// Nil for a code without a wording of its own.
    package func text(of code: WarningCode, about member: Holder?) -> String? {
        guard let fact = fact(code, about: member) ?? fact(code) else { return nil }
        return join([fact] + advice(code))
    }

    private func fact(_ code: WarningCode, about member: Holder?) -> String? {
        guard let member, !member.isSelf else { return nil }
        let who = ["name": name(member)]
        return switch code {
        case .cutOff:
            t(
                "You are offline, because the hub {name} does not answer. A colleague may be "
                    + "editing too.",
                ["name": name(of: (member.editor, member.device))])
        case .outdatedMember: t("Byline is too old on the machine of {name}.", who)
        case .unsupportedMember: t("Byline should be updated on the machine of {name}.", who)
        case .deviceOffered: t("The machine of {name} claims to be one of yours.", who)
        case .equivocation:
            t("The machine of {name} has sent messages that contradict each other.", who)
        case .copiedKey:
            t(
                "The machine of {name} and a copy of it use the same key, so their claims are not "
                    + "confirmed.",
                who)
        case .clockSkew: t("The clock of the machine of {name} seems to be wrong.", who)
        case .logicalClock: t("The machine of {name} may show the wrong holders.", who)
        case .removalLapsed:
            t("The machine of {name} is in the newsroom, although an admin had shut it out.", who)
        case .withdrawalLapsed: t("An invitation that {name} had withdrawn works again.", who)
        case .overQuota: t("The machine of {name} sends too many updates.", who)
        case .syncStalled: t("This machine is out of sync with the machine of {name}.", who)
        default: nil
        }
    }

    private func fact(_ code: WarningCode) -> String? {
        let folder = ["folder": article]
        return switch code {
        case .outdatedMember: t("Byline is too old on this machine.")
        case .unsupportedMember: t("Byline should be updated on this machine.")
        case .cutOff, .unknownNetwork: t("You are offline, so a colleague may be editing too.")
        case .votersLost: t("Nobody can claim an article, because too many machines were removed.")
        case .notVoter:
            t("You can claim articles. This machine cannot confirm your colleagues' claims yet.")
        case .excluded: t("This machine is no longer in the newsroom. Ask for a new invitation.")
        case .pendingClaim:
            t("A claim of yours is waiting until most colleagues' machines confirm it.")
        case .deviceOffered: t("Another machine claims to be one of yours.")
        case .colleaguesMoved:
            t("Your colleagues may have moved to a new newsroom. Ask one of them.")
        case .moveAnnounced:
            t(
                "A machine on this network says that it has moved to a new newsroom. Ask a "
                    + "colleague."
            )
        case .folderUnnamed where article.isEmpty: fact(.folderProblem)
        case .folderUnnamed:
            t(
                "The file .byline of your folder {folder} is missing, empty or damaged, so its "
                    + "articles are not protected.", folder)
        case .adminsMissing:
            t("No admin has been in for a long time, so nobody can add colleagues.")
        case .equivocation: t("This machine has sent messages that contradict each other.")
        case .copiedKey:
            t("This machine and a copy of it use the same key, so their claims are not confirmed.")
        case .clockSkew: t("The clock of this machine seems to be wrong.")
        case .logicalClock, .syncStalled: t("This machine may show the wrong holders.")
        case .inviteOverused:
            t("An invitation was used too often. Check that you know every member.")
        case .removalLapsed:
            t("This machine is in the newsroom, although an admin had shut it out.")
        case .withdrawalLapsed: t("An invitation that you had withdrawn works again.")
        case .overQuota: t("This machine sends too many updates.")
        case .cannotSync: t("This machine cannot connect to the machine of a colleague.")
        case .diskFailing: t("This machine cannot write to its disk. Free some space.")
        case .historyFailing, .historyUnavailable:
            t("The history is not being recorded on this machine.")
        case .interfacesUnused, .interfaceMissing:
            t("Byline is not using one of this machine's networks.")
        case .undiscoverable: t("New colleagues cannot find this machine.")
        case .diskStalled: t("This machine's disk does not answer.")
        case .unusualPort: t("Byline uses another port than usual, which a firewall may block.")
        case .boardUnavailable: t("The board cannot be opened on this machine.")
        case .metricsUnavailable: t("This machine cannot be monitored.")
        case .gatewayUnavailable: t("Guests cannot reach this machine.")
        case .hookProblem: t("A program that Byline should run for you cannot run.")
        case .watcherStopped:
            t("Your folders are not protected, so opening a document does not claim it.")
        case .folderProblem where article.isEmpty: t("One of your folders has a problem.")
        case .folderProblem: t("Your folder {folder} has a problem.", folder)
        case .folderUnavailable where article.isEmpty:
            t("One of your folders cannot be reached, so its articles are not protected.")
        case .folderUnavailable:
            t("Your folder {folder} cannot be reached, so its articles are not protected.", folder)
        case .folderMissing: t("Colleagues also work in {folder}.", folder)
        default: nil
        }
    }

    private func advice(_ code: WarningCode) -> [String?] {
        let tell = t("Tell your administrator.")
        let risk = t("An article that is in use may look free.")
        return switch code {
        case .outdatedMember, .logicalClock, .cannotSync: [risk, tell]
        case .votersLost, .equivocation, .copiedKey, .overQuota, .boardUnavailable,
            .gatewayUnavailable, .unsupportedMember:
            [tell]
        case .syncStalled: [risk]
        case .folderUnnamed: [t("Choose the folder again. If that fails, delete that file first.")]
        case .deviceOffered: [t("If it is not, tell your administrator.")]
        case .removalLapsed: [t("Remove it again.")]
        case .withdrawalLapsed: [t("Withdraw it again.")]
        default: []
        }
    }

    package func homeInUse(on machine: String) -> String {
        t(
            "Byline is running for you on {device}, and so cannot run here. Log out there first.",
            ["device": machine])
    }
}
