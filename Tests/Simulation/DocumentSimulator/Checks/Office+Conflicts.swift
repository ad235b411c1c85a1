internal import BylineClient
internal import Documents
internal import Newsroom
internal import NewsroomAPI

/// D8: a text leaves a conflict only if a person has seen it, or a text that was made from it.
///
/// Exempt are SMB, a moved or archived article, and a text that comes from git or from a save
/// without a watcher.
extension Office {
    func store(_ new: [ConflictText], on machine: Machine) {
        let listed = machine.conflict.texts
        if bug == .conflictStays { machine.conflict.close() }
        machine.conflict.add(new)
        check(listed, on: machine, wereSeenIn: [])
    }

    /// The editors look at each text of their conflicts in turn, and discard it.
    func resolveConflictsAtRest() {
        guard scenario.storage != .smb, !record.hasMoved, texts.edition == 0 else { return }
        for machine in machines { countOffers(on: machine) }
        for machine in machines {
            while violation == nil, let view = conflictView(on: machine),
                let rival = view.rivals.first
            {
                checkBase(of: rival, in: view, on: machine)
                let resolution = view.resolution(of: rival, at: Timestamp(since1970: clock.wall))
                for other in machines {
                    let listed = other.conflict.texts
                    other.conflict.apply(
                        resolution, by: view.current.author ?? .colleague(name: ""))
                    check(listed, on: other, wereSeenIn: [rival, view.current])
                }
                record.resolved.append(Texts.text(of: rival.revision) ?? 0)
                guard machine.conflict.texts.contains(rival) else { continue }
                fail(.conflictStays, "\(machine.index) cannot resolve the text \(rival.key)")
            }
        }
    }

    func conflictView(on machine: Machine) -> ConflictView? {
        guard let state = machine.state, let article = try? ArticleID(Directory.article) else {
            return nil
        }
        return ConflictView(
            machine.conflict,
            revision: machine.directory.text(of: Directory.article).map(Texts.revision),
            saves: revisions(of: article, in: ProgramView(state)).saves ?? [])
    }

    private func check(_ listed: [ConflictText], on machine: Machine, wereSeenIn: [ConflictText]) {
        let remaining = (machine.conflict.texts + wereSeenIn).compactMap {
            Texts.text(of: $0.revision)
        }
        for gone in listed where !gone.isOnlyTheFile {
            guard let text = Texts.text(of: gone.revision),
                texts.edition(of: text) == texts.edition,
                !(remaining + record.resolved).contains(where: {
                    texts.leads(text, to: $0) || hasUnseenOrigin($0)
                })
            else { continue }
            fail(.conflictStays, "the text \(text) has left the conflict of \(machine.index)")
        }
    }

    /// Whether a text was made from one whose base Byline could not know: a text from git, or one
    /// that a program without a marker has saved, unless that save was claimed by hand and judged.
    func hasUnseenOrigin(_ text: Int) -> Bool {
        record.writes.contains {
            let isUnjudged =
                $0.author == .unmarkedProgram && !record.judgedClaimedTexts.contains($0.text)
            let isUnseen = isUnjudged || $0.author == .git || !$0.isObserved
            return isUnseen && texts.leads($0.text, to: text)
        }
    }
}
