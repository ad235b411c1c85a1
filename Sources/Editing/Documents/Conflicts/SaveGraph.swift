internal import BylineClient

/// The saves of one article, each linked to those that it was made from.
///
/// A revision can occur twice. If Ada adds a sentence and then cuts it, her second save has the
/// first text's hash. A base that is known only by its revision may therefore be one of several
/// saves, and the graph links to all of them.
struct SaveGraph {
    /// A link to a parent: the indexes of all saves that could be that parent.
    private typealias Link = [Int]
    /// A parent that is known only by its revision.
    private typealias NamedParent = (child: Int, revision: String)

    private var saves: [Revision.Reference] = []
    /// For each save: the link to its base and, for a merge, the link to the other text.
    private var parents: [[Link]] = []

    init(_ ancestry: Ancestry, merges: [Merge] = []) {
        var origins: [String: Revision.Reference] = [:]
        var bases: [Int: Revision.Reference] = [:]
        for record in ancestry.records {
            addSaves(mentionedIn: record)
            let index = add(record.save)
            if let run = record.save.run { origins[run] = record.origin }
            bases[index] = record.base
        }
        var named: [NamedParent] = []
        var unexplained: Set<Int> = []
        for (index, save) in saves.enumerated() {
            if let previous = previousInRun(of: save) {
                parents[index] = [[previous]]
            } else if let base = save.run.flatMap({ origins[$0] }) ?? bases[index] {
                if let parent = self.index(of: base) {
                    parents[index] = [[parent]]
                } else {
                    named.append((index, base.revision))
                }
            } else if !ancestry.records.contains(where: { $0.save == save }) {
                unexplained.insert(index)
            }
        }
        for merge in merges {
            let results = indexes(of: merge.result)
            let index = results.last { bases[$0]?.revision == merge.file } ?? results.last
            if let index { named.append((index, merge.other)) }
        }
        link(named, except: unexplained)
    }

    // MARK: Questions

    /// The revisions that a text was certainly made from, its base first.
    func lineage(of revision: String) -> [String] {
        var found: [String] = []
        var link = latestSaves(of: revision)
        // Limit the number of steps, because a faulty record could create a cycle.
        for _ in saves.indices {
            guard link.count == 1, let base = parents[link[0]].first else { break }
            link = base
            let name = saves[link[0]].revision
            if name != revision, !found.contains(name) { found.append(name) }
        }
        return found
    }

    /// The revision of the last save that both texts descend from. It is nil if the records show no
    /// such save, or allow two with different texts.
    func commonBase(of one: String, and other: String) -> String? {
        let sides = [one, other].map(latestSaves)
        let possible = sides.map { reach(from: $0) { _, _ in true } }
        let common = possible[0].intersection(possible[1])
        let nearest = reach(from: sides[0] + sides[1]) { child, _ in !common.contains(child) }
            .intersection(common).sorted()
        // An earlier merge yields two candidates: the text that it merged, and its base. Drop a
        // candidate that is an ancestor of another save from which both texts certainly descend.
        let certain = sides.map { $0.count == 1 ? certainAncestors(of: $0[0]) : [] }
        let superseded = nearest.filter { save in certain.allSatisfy { $0.contains(save) } }
            .flatMap { certainAncestors(of: $0).subtracting([$0]) }
        let revisions = nearest.filter { !superseded.contains($0) }.map { saves[$0].revision }
        return Set(revisions).count == 1 ? revisions[0] : nil
    }

    /// The saves that have this revision, except any that is an ancestor of another such save.
    private func latestSaves(of revision: String) -> Link {
        let all = indexes(of: revision)
        return all.filter { save in
            !all.contains { $0 != save && certainAncestors(of: $0).contains(save) }
        }
    }

    /// Returns the save and its certain ancestors: those reached through links with only one
    /// candidate.
    private func certainAncestors(of save: Int) -> Set<Int> {
        reach(from: [save]) { _, link in link.count == 1 }
    }

    private func reach(from start: [Int], follows: (_ child: Int, Link) -> Bool) -> Set<Int> {
        var reached: Set<Int> = []
        var pending = start
        while let save = pending.popLast() {
            guard reached.insert(save).inserted else { continue }
            pending += parents[save].filter { follows(save, $0) }.joined()
        }
        return reached
    }

    // MARK: Construction

    private func indexes(of revision: String) -> [Int] {
        saves.indices.filter { saves[$0].revision == revision }
    }

    /// Finds a save by its stamp. A revision alone is ambiguous, because a text can recur.
    private func index(of save: Revision.Reference) -> Int? {
        guard let stamp = save.stamp else { return nil }
        return saves.firstIndex { $0.stamp == stamp && $0.revision == save.revision }
    }

    @discardableResult
    private mutating func add(_ save: Revision.Reference) -> Int {
        if let known = index(of: save) {
            if saves[known].run == nil { saves[known] = save }
            return known
        }
        saves.append(save)
        parents.append([])
        return saves.count - 1
    }

    /// Adds a record's origin and base, whose own records this machine may have missed.
    private mutating func addSaves(mentionedIn record: Ancestry.Record) {
        if let origin = record.origin, origin.stamp != nil { add(origin) }
        guard let base = record.base, base.stamp != nil, base.stamp != record.origin?.stamp else {
            return
        }
        add(.init(base.revision, stamp: base.stamp, run: record.save.run))
    }

    private func previousInRun(of save: Revision.Reference) -> Int? {
        guard let run = save.run, let stamp = save.stamp else { return nil }
        let stamps = saves.map { $0.stamp ?? 0 }
        let earlier = saves.indices.filter { saves[$0].run == run && stamps[$0] < stamp }
        return earlier.max { stamps[$0] < stamps[$1] }
    }

    /// Links each child to every save with its parent's revision, except its own descendants.
    ///
    /// - Parameter unexplained: saves without a record. They are skipped: they may be descendants.
    private mutating func link(_ named: [NamedParent], except unexplained: Set<Int>) {
        let exact = parents
        var links: [Link] = []
        // Placeholder saves, by revision, for bases that no recorded save has produced.
        var originals: [String: Int] = [:]
        for (child, revision) in named.reversed() {
            let link = indexes(of: revision).filter {
                !unexplained.contains($0) && !certainAncestors(of: $0).contains(child)
            }
            if link.isEmpty { originals[revision] = add(.init(revision)) }
            parents[child].append(link)
            links.append(link)
        }
        // A placeholder may have been added after some links to its revision were made. Make all
        // links again, so that each includes it.
        parents.replaceSubrange(exact.indices, with: exact)
        for ((child, revision), link) in zip(named, links.reversed()) {
            parents[child].append(Set(link + [originals[revision]].compactMap(\.self)).sorted())
        }
    }
}
