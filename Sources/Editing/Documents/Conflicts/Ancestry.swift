internal import BylineClient

/// The records of which save was made from which. ``SaveGraph`` answers questions about them.
struct Ancestry: Codable, Hashable, Sendable {
    /// One save and its base. The save has no Lamport stamp until a daemon records it.
    struct Record: Codable, Hashable, Sendable {
        let save: Revision.Reference
        var base: Revision.Reference?
        /// The base of the first save in this save's run (one author's consecutive saves).
        var origin: Revision.Reference?
    }

    /// The known saves, oldest first.
    private(set) var records: [Record] = []

    init(_ saves: [Revision] = []) {
        for save in saves {
            add(
                Record(
                    save: .init(save.revision, stamp: save.stamp, run: save.run),
                    base: save.base.map { .init($0, stamp: save.baseStamp) }, origin: save.origin))
        }
    }

    /// Adds saves that are known only by their revisions. Each was made from the next in the list.
    mutating func add(line revisions: [String]) {
        for (revision, base) in zip(revisions, revisions.dropFirst()).reversed()
        where revision != base {
            add(Record(save: .init(revision), base: .init(base)))
        }
    }

    mutating func add(_ other: Ancestry) { for record in other.records { add(record) } }

    /// Keeps the records of these revisions, and at most ``DocumentLimits/lineage`` recent others.
    mutating func trim(keeping revisions: [String]) {
        // Keep one record per run (one author's consecutive saves): it names the run's origin.
        var runs: Set<String> = []
        let others = records.filter { record in
            if revisions.contains(record.save.revision) { return false }
            guard let run = record.save.run else { return true }
            return runs.insert(run).inserted
        }
        let kept = Set(others.suffix(DocumentLimits.lineage))
        records.removeAll { !revisions.contains($0.save.revision) && !kept.contains($0) }
    }

    /// Adds a record, or completes an existing one. A save without the lock is first known only by
    /// its revision and base, and gets its stamp when a daemon records it.
    private mutating func add(_ new: Record) {
        let known = records.firstIndex { old in
            guard old.save.revision == new.save.revision, old.base?.revision == new.base?.revision
            else { return false }
            let lacksStamp = old.save.stamp == nil || new.save.stamp == nil
            return lacksStamp || old.save.stamp == new.save.stamp
        }
        guard let known else { return records.append(new) }
        if records[known].save.stamp == nil { records[known] = new }
    }
}

/// A save that has combined two texts.
package struct Merge: Codable, Hashable, Sendable {
    /// The revisions of the merged text, of the file before the merge, and of the other text.
    package let result, file, other: String
}
