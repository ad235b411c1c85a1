internal import Newsroom
internal import Replication

/// Checks that a request reported as failed had no effect. The node must not have written the
/// requested entry, so nothing is permitted now and nothing takes effect when the disk recovers.
final class Refused: Checker {
    private struct Progress {
        var instance: Instance
        var version: Version
        var time: Time
        var claims: [Claim]
        var waits: [ArticleID: Wait]
    }

    private var progress: [Int: Progress] = [:]
    /// The commands that have written an entry and have not been answered yet.
    private var done: [Int: Set<RequestID>] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, _):
            progress[host.index] = nil
            done[host.index] = nil
        case .reduced(let host, let event, _):
            guard let process = host.process else { return }
            if case .command(let request, let command) = event {
                if hasWritten(for: command, host, process.state) {
                    done[host.index, default: []].insert(request)
                }
            }
            progress[host.index] = Self.progress(of: process.state, after: progress[host.index])
        case .performs(let host, .answer(let request, .diskRefused(isDone: false))):
            guard host.isHonest, done[host.index]?.remove(request) != nil,
                let command = host.process?.waiting[request]
            else { return }
            simulation.fail(
                .refused,
                "node \(host.index) reported that \(TraceText.name(command)) failed, but it "
                    + "took effect")
        case .performs(let host, .answer(let request, _)): done[host.index]?.remove(request)
        default: return
        }
    }

    private static func progress(of state: NewsroomState, after last: Progress?) -> Progress {
        let instance = state.node.instance
        let version = state.log.version
        let unchanged = last?.instance == instance && last?.version == version ? last?.claims : nil
        return Progress(
            instance: instance, version: version, time: state.node.now,
            claims: unchanged ?? state.locking.claims.ownClaims,
            waits: state.locking.waitQueue.waits)
    }

    /// Returns whether the action began with a step of the wall clock, which rewrote the node's
    /// claim on this article with corrected times and changed nothing else.
    private func hasOnlyCorrectedTimes(
        of article: ArticleID, since before: Progress, _ state: NewsroomState
    ) -> Bool {
        guard state.node.now.clockStep(since: before.time) != nil,
            let old = before.claims.first(where: { $0.article == article }),
            let new = state.locking.claims.ownClaims.first(where: { $0.article == article })
        else { return false }
        return old.id == new.id && old.isHeld == new.isHeld
            && old.changes?.state == new.changes?.state && old.revision?.name == new.revision?.name
    }

    /// Any action rewrites a wait whose deadline has passed, even one that defers its command.
    private func hasExpired(_ wait: Wait?, at now: WallTime) -> Bool {
        guard let wait else { return false }
        return [wait.deadline, wait.askDeadline].compactMap(\.self).contains { now >= $0 }
    }

    /// Returns whether the command's action wrote one of the node's own entries about the command's
    /// subject.
    private func hasWritten(
        for command: Command, _ host: Host, _ state: NewsroomState
    ) -> Bool {
        guard let before = progress[host.index], before.instance == state.node.instance,
            before.version < state.log.version
        else { return false }
        let new = state.log.replica.namespaces[host.member]?.current?.entries(above: before.version)
        return (new ?? []).map(\.key).contains { key in
            switch key {
            case .claim(let article):
                command.requirements.article == article
                    && !hasOnlyCorrectedTimes(of: article, since: before, state)
            case .wish(let article):
                command.requirements.article == article
                    && !hasExpired(before.waits[article], at: state.node.now.wall)
            case .answer(let article, _): command.requirements.article == article
            case .devices: if case .vouch = command { true } else { false }
            case .status:
                switch command {
                case .setAway, .setFolders: true
                default: false
                }
            case .presence, .action, .other: false
            }
        }
    }
}
