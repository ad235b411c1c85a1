internal import Newsroom
internal import Replication

/// I20: each editor of a fork gets exactly one notice, which stays listed until she has seen it. No
/// notice names two saves of which one descends from the other.
///
/// A notice is due if two members have saved from one revision, each in one run, and a node holds:
///
/// - its own member's first save after that revision;
/// - the other member's last save;
/// - the save of that revision, if it is in the other member's run.
///
/// It is judged from all the saves that the editors have made, of which a node may know only a few.
/// Exempt are folders' files, articles in which a text recurs, and the machines that
/// ``Reliability`` exempts.
final class Forks: Checker {
    /// All saves of one article, by name.
    private struct Tree {
        var saves: [Text: Revision] = [:]
        var hasRecurringText = false

        mutating func add(_ save: Revision) {
            if let known = saves[save.name] {
                if known.position != save.position || known.member != save.member {
                    hasRecurringText = true
                }
                return
            }
            let isFormerBase = saves.values.contains { $0.base?.name == save.name }  // order-free
            if isFormerBase || save.base?.name == save.name { hasRecurringText = true }
            saves[save.name] = save
        }

        /// Returns a save and those that led to it, the newest first.
        func line(of save: Revision) -> some Sequence<Revision> {
            sequence(first: save) { $0.base.flatMap { saves[$0.name] } }
        }

        func descends(_ save: Revision, from ancestor: Revision) -> Bool {
            line(of: save).contains { $0.name == ancestor.name }
        }

        /// Returns the revisions that a save's run has left, as far as a node with these saves can
        /// tell: its origin, and its earlier saves that the node holds.
        func revisionsLeft(by save: Revision, among held: [Revision]) -> [Text] {
            guard let run = save.run, run.origin != nil else { return [] }
            let savesOfRun = Array(line(of: save).prefix { $0.run?.id == run.id })
            let known = savesOfRun.dropFirst().map(\.name).filter(held.map(\.name).contains)
            return known + [savesOfRun.last?.base?.name].compactMap(\.self)
        }
    }

    private let reliability = Reliability()
    private var trees: [ArticleID: Tree] = [:]
    /// The notices that were announced, or listed after a start.
    private var told: Set<StampID> = []
    private var seen: Set<StampID> = []

    func observe(_ observation: Observation, in simulation: Simulation) {
        reliability.observe(observation, in: simulation)
        switch observation {
        case .starts(_, let boot): told.formUnion(boot.memory.forks.map(\.id))
        case .reduced(let host, let action, let effects):
            if case .command(_, .see(let ids)) = action { seen.formUnion(ids) }
            for case .write(_, let records) in effects {
                for case .ownClaim(let claim, _) in records {
                    guard let save = claim.revision, save.member == host.member else { continue }
                    trees[claim.article, default: Tree()].add(save)
                }
            }
        case .performs(let host, .notify(.revisionForked(let fork))): check(fork, host, simulation)
        case .settled, .finished: simulation.newsroomHosts.forEach { expectNotices($0, simulation) }
        default: return
        }
    }

    private func checkedTree(of article: ArticleID, on host: Host, _ simulation: Simulation)
        -> Tree?
    {
        guard !simulation.isExempt(from: .forks), !reliability.isExempt(host),
            !"\(article)".contains("/"), let tree = trees[article], !tree.hasRecurringText
        else { return nil }
        return tree
    }

    private func check(_ fork: RevisionFork, _ host: Host, _ simulation: Simulation) {
        let isFirst = told.insert(fork.id).inserted
        guard let tree = checkedTree(of: fork.article, on: host, simulation) else { return }
        let isDescent =
            tree.descends(fork.own, from: fork.other) || tree.descends(fork.other, from: fork.own)
        guard isDescent || !isFirst else { return }
        simulation.fail(
            .forks,
            "node \(host.index) is told \(isDescent ? "wrongly" : "again") that \(fork.own.name) "
                + "and \(fork.other.name) of \(fork.article) are a fork")
    }

    private func expectNotices(_ host: Host, _ simulation: Simulation) {
        guard let state = host.process?.state else { return }
        let claims = state.locking.claims
        let listed = Set(claims.inbox.notices.keys)
        let announced = told.union(state.log.gate.heldNotices)
        for article in trees.keys.sorted() {
            guard let tree = checkedTree(of: article, on: host, simulation) else { continue }
            let held = claims.savedRevisions(of: article)
            let colleagues = held.filter { $0.member != host.member }.map {
                (save: $0, left: tree.revisionsLeft(by: $0, among: held))
            }
            for own in held where own.member == host.member {
                let id = StampID(lamport: own.position?.lamport ?? .zero, member: own.member)
                let isAvailable = listed.contains(id) || seen.contains(id)
                guard !(announced.contains(id) && isAvailable), let base = own.base?.name,
                    let other = colleagues.first(where: { $0.left.contains(base) })?.save
                else { continue }
                simulation.fail(
                    .forks,
                    "node \(host.index) has no notice that \(own.name) and \(other.name) of "
                        + "\(article) are a fork")
            }
        }
    }
}
