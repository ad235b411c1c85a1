internal import Newsroom
internal import Replication

/// "Saved" is reported only for a save that happened, and never while a program that still has the
/// article open has unsaved changes.
final class ReportedSaves: Checker {
    private struct Save: Hashable {
        let member: MemberID
        let article: ArticleID
        let revision: Text?
    }

    private struct Typing: Hashable {
        let article: ArticleID
        let tenure: WallTime
        let session: SessionID?
    }

    /// Every save that a program has reported to its daemon.
    private var saves: Set<Save> = []
    /// The programs of each machine that have unsaved changes.
    private var typing = PerHost<Set<Typing>>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard simulation.options.hasWriters else { return }
        switch observation {
        case .starts(let host, _): typing[host.index] = nil
        case .reduced(let host, let event, let effects):
            guard let process = host.process else { return }
            if case .command(_, let command) = event { recordSaves(command, effects, host) }
            for case .write(_, let records) in effects {
                for case .ownClaim(let claim, _) in records {
                    checkSave(claim.changes, of: claim.article, by: claim.member, simulation)
                    if let handover = claim.handover {
                        checkSave(
                            handover.changes, of: claim.article, by: handover.from.member,
                            simulation)
                    }
                }
            }
            if simulation.changedHost != nil { checkTyping(host, process.state, simulation) }
        default: return
        }
    }

    private func recordSaves(_ command: Command, _ effects: [Effect], _ host: Host) {
        let article: ArticleID
        let report: ChangeReport
        switch command {
        case .release(let released, let revision?, _, _, _):
            article = released
            report = ChangeReport(.saved)
            saves.insert(Save(member: host.member, article: article, revision: revision))
        case .saved(let saved, let save):
            article = saved
            report = save.changes
            saves.insert(Save(member: host.member, article: article, revision: save.revision))
        case .reportChanges(let changed, let changes):
            article = changed
            report = changes
        default: return
        }
        typing[host.index] = typing[host.index]?.filter {
            $0.article != article || $0.session != report.session
        }
        // A report that is still waiting for the disk does not count against the node.
        for case .answer(_, .reported(let claim)) in effects where report.state.isUnsaved {
            typing[host.index, default: []].insert(
                Typing(article: article, tenure: claim.since, session: report.session))
        }
    }

    private func checkSave(
        _ changes: Changes?, of article: ArticleID, by member: MemberID, _ simulation: Simulation
    ) {
        guard let changes, changes.state == .saved,
            !saves.contains(Save(member: member, article: article, revision: changes.revision))
        else { return }
        simulation.fail(
            .reportedSaves,
            "\(TraceText.short(member)) is reported to have saved \(article), but did not")
    }

    private func checkTyping(_ host: Host, _ state: NewsroomState, _ simulation: Simulation) {
        guard let all = typing[host.index], !all.isEmpty else { return }
        func claim(of typing: Typing) -> Claim? {
            state.locking.claims.lockTable.contests[typing.article]?.contenders[host.member]?.claim
        }
        let open = all.filter { typing in
            let sessions = state.locking.sessionTable.claimOwners[typing.article]?.sessions ?? []
            return claim(of: typing).map { $0.isHeld && $0.since == typing.tenure } == true
                && typing.session.map(sessions.contains) ?? true
        }
        typing[host.index] = open
        guard !host.isTainted, open.contains(where: { claim(of: $0)?.isUnsaved != true }) else {
            return
        }
        simulation.fail(.reportedSaves, "node \(host.index) hides a program's unsaved changes")
    }
}
