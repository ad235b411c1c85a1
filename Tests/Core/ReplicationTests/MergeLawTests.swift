import Newsroom
import Replication
import TestSupport
import Testing

/// A payload that does not depend on the Newsroom module.
struct Note: EntryPayload {
    let text: String
    var instanceBase: Version?
    var floor: Version?
    var size: Int { text.utf8.count }
    var mark: UInt64 { text.utf8.reduce(7) { $0 &* 31 &+ UInt64($1) } }
}

typealias NoteEntry = Entry<String, Note>
typealias NoteReplica = Replica<String, Note>

func note(
    _ member: MemberID, run: UInt64 = 1, _ version: UInt64, _ key: String, _ text: String = "",
    base: UInt64? = nil, floor: UInt64? = nil, census: Census = Census()
) -> NoteEntry {
    Entry(
        member: member,
        instance: Instance(start: LamportStamp(clamping: run), nonce: run),
        version: Version(version), lamport: LamportStamp(clamping: version), key: key,
        payload: Note(
            text: text, instanceBase: base.map { Version($0) }, floor: floor.map { Version($0) }),
        census: census)
}

func member(_ number: UInt8) -> MemberID {
    MemberID(Bytes32(Array(repeating: number, count: 32)) ?? .zero)
}

func permutations<Element>(_ elements: [Element]) -> [[Element]] {
    guard elements.count > 1 else { return [elements] }
    return elements.indices.flatMap { index in
        var rest = elements
        let first = rest.remove(at: index)
        return permutations(rest).map { [first] + $0 }
    }
}

/// Returns a seeded history of writes by a few members, including restarts and floors.
func history(seed: UInt64, count: Int, members: UInt8 = 2) -> [NoteEntry] {
    var written = NoteReplica()
    return notes(seed: seed, count: count, members: members).map { note in
        let entry = NoteEntry(
            member: note.member, instance: note.instance, version: note.version,
            lamport: note.lamport, key: note.key, payload: note.payload,
            census: written.census(
                of: note.member, at: note.instance, writing: note.key, at: note.version,
                floor: note.payload.floor))
        _ = written.append(entry)
        return entry
    }
}

private func notes(seed: UInt64, count: Int, members: UInt8) -> [NoteEntry] {
    var random = SplitMix64(seed: seed)
    var version: [UInt8: UInt64] = [:]
    var run: [UInt8: UInt64] = [:]
    return (0..<count).map { _ in
        let author = UInt8.random(in: 1...members, using: &random)
        if version[author] == nil || UInt8.random(in: 0..<5, using: &random) == 0 {
            run[author, default: 0] += 1
            version[author] = 1
            return note(member(author), run: run[author] ?? 1, 1, "presence", base: 1, floor: 0)
        }
        let next = (version[author] ?? 0) + 1
        version[author] = next
        if UInt8.random(in: 0..<6, using: &random) == 0 {
            return note(
                member(author), run: run[author] ?? 1, next, "presence", base: 1, floor: next - 1)
        }
        let key = ["a", "b", "c"][Int.random(in: 0..<3, using: &random)]
        return note(member(author), run: run[author] ?? 1, next, key, "v\(next)")
    }
}

@Suite struct MergeLawTests {
    func merged(_ entries: some Sequence<NoteEntry>) -> NoteReplica {
        var replica = NoteReplica()
        for entry in entries { _ = replica.merge(entry) }
        return replica
    }

    @Test(.long, arguments: 0..<40)
    func `every order of six entries gives the same replica`(seed: UInt64) {
        let entries = history(seed: seed, count: 6)
        let expected = merged(entries).orderedEntries
        for order in permutations(entries) {
            #expect(merged(order).orderedEntries == expected, "seed \(seed)")
        }
    }

    @Test(.long, arguments: 0..<200)
    func `merging gives equal replicas despite duplicates, reordering or batching`(seed: UInt64) {
        var random = SplitMix64(seed: seed &+ 1_000)
        let entries = history(seed: seed, count: 40)
        let expected = merged(entries)
        let again = entries.shuffled(using: &random) + entries.shuffled(using: &random)
        #expect(merged(again).orderedEntries == expected.orderedEntries, "seed \(seed)")
        // The two halves sync by digest and delta instead of entry by entry.
        var left = merged(entries.prefix(20))
        var right = merged(entries.suffix(20))
        for _ in 0..<3 {
            for delta in left.deltas(for: right.digest) { _ = right.merge(delta) }
            for delta in right.deltas(for: left.digest) { _ = left.merge(delta) }
        }
        #expect(left.orderedEntries == right.orderedEntries, "seed \(seed)")
    }

    @Test(arguments: 0..<100)
    func `one round of deltas gives an empty replica the same entries and digest`(seed: UInt64) {
        let full = merged(history(seed: seed, count: 30))
        var empty = NoteReplica()
        for delta in full.deltas(for: empty.digest) { _ = empty.merge(delta) }
        #expect(empty.digest == full.digest, "seed \(seed)")
        #expect(empty.orderedEntries == full.orderedEntries, "seed \(seed)")
        #expect(full.deltas(for: empty.digest).isEmpty)
        #expect(!empty.lacks(full.digest))
    }

    @Test func `a reply stops at the byte limit, and the next one continues from there`() {
        let long = String(repeating: "x", count: ReplicationLimits.bytesPerReply / 4)
        var full = NoteReplica()
        var empty = NoteReplica()
        for author in UInt8(1)...2 {
            _ = full.merge(note(member(author), 1, "presence", base: 1, floor: 0))
            for version in UInt64(2)...6 {
                _ = full.merge(note(member(author), version, "\(version)", long))
            }
        }
        let replies = (0..<4).map { _ in
            let deltas = full.deltas(for: empty.digest)
            for delta in deltas { _ = empty.merge(delta) }
            return deltas.reduce(0) { $0 + $1.entries.count }
        }
        // Four long entries fill a reply, and presence entries have no weight here.
        #expect(replies == [5, 5, 2, 0])
        #expect(empty.orderedEntries == full.orderedEntries)
    }

    @Test(.long, arguments: 0..<100)
    func `two replicas have equal checksums exactly when their digests are equal`(seed: UInt64) {
        let entries = history(seed: seed, count: 20)
        var replicas = (0...entries.count).map { merged(entries.prefix($0)) }
        replicas += (0...entries.count).map { merged(entries.suffix($0).reversed()) }
        for one in replicas {
            for other in replicas {
                #expect((one.mark == other.mark) == (one.digest == other.digest), "seed \(seed)")
            }
        }
        var last = merged(entries[...])
        for author in last.namespaces.keys.sorted() { _ = last.forget(author) }
        #expect(last.mark == NoteReplica().mark)
    }
}

/// A member signed two different writes with the same version, and nodes received them in either
/// order.
@Suite struct ForkLawTests {
    /// Conflicting writes to one key and to different keys, surrounded by honest writes.
    private let entries = [
        note(member(1), 1, "presence", base: 1), note(member(1), 2, "a", "one"),
        note(member(1), 2, "a", "another"), note(member(1), 3, "b", "here"),
        note(member(1), 3, "c", "there"), note(member(1), 4, "a", "last"),
    ]

    @Test(arguments: 1...6)
    func `conflicting entries of one version give the same replica in every order`(count: Int) {
        let orders = permutations(Array(entries.prefix(count)))
        let replicas = orders.map { order in
            var replica = NoteReplica()
            for entry in order { _ = replica.merge(entry) }
            return replica
        }
        #expect(replicas.allSatisfy { $0.orderedEntries == replicas[0].orderedEntries })
        #expect(replicas.allSatisfy { $0.digest == replicas[0].digest })
    }

    @Test func `replicas with equal versions but different entries detect it and converge`() {
        var left = NoteReplica()
        var right = NoteReplica()
        for entry in [entries[0], entries[1], entries[3]] { _ = left.merge(entry) }
        for entry in [entries[0], entries[2], entries[4]] { _ = right.merge(entry) }
        #expect(left.deltas(for: right.digest).isEmpty && !left.lacks(right.digest))
        #expect(left.mark != right.mark)
        #expect(left.differences(from: right.digest) == [member(1)])
        #expect(right.contradicts(entries[1]) && right.contradicts(entries[3]))
        #expect(!right.contradicts(entries[0]) && !right.contradicts(entries[5]))
        for delta in left.deltas(for: right.digest, showing: [member(1)]) { _ = right.merge(delta) }
        for delta in right.deltas(for: left.digest, showing: [member(1)]) { _ = left.merge(delta) }
        #expect(left.digest == right.digest)
        #expect(left.entry(member(1), "b") != nil && left.entry(member(1), "c") != nil)
    }

    /// An honest member's entries never conflict, even after replacement or garbage collection.
    @Test(arguments: 0..<60)
    func `an honest member's entries never count as conflicting`(seed: UInt64) {
        var random = SplitMix64(seed: seed &+ 77)
        let entries = history(seed: seed, count: 30)
        var replica = NoteReplica()
        for entry in entries.shuffled(using: &random) + entries.shuffled(using: &random) {
            #expect(!replica.contradicts(entry), "seed \(seed)")
            _ = replica.merge(entry)
            #expect(replica.knows(entry), "seed \(seed)")
        }
    }
}

/// A member's census of its run lets a replica verify that it has all current entries.
@Suite struct CensusTests {
    /// This holds even if a relay omits entries or substitutes older ones.
    @Test(.long, arguments: 0..<60)
    func `a digest never covers a version below which a current entry is missing`(seed: UInt64) {
        let entries = history(seed: seed, count: 9, members: 1)
        var all = NoteReplica()
        for entry in entries { _ = all.merge(entry) }
        for selection in 0..<(1 << entries.count) {
            var replica = NoteReplica()
            for (place, entry) in entries.enumerated() where selection >> place & 1 == 1 {
                _ = replica.merge(entry)
            }
            let shown = replica.digest.members[member(1)] ?? .zero
            for entry in entries
            where Progress(instance: entry.instance, version: entry.version) > shown {
                _ = replica.merge(entry)
            }
            // No entry up to that version was missing.
            #expect(replica.orderedEntries == all.orderedEntries, "seed \(seed), \(selection)")
        }
    }

    @Test func `a replica with all current entries is complete without the replaced ones`() {
        let entries = history(seed: 3, count: 60, members: 1)
        var all = NoteReplica()
        for entry in entries { _ = all.merge(entry) }
        var other = NoteReplica()
        let counting = all.orderedEntries
        #expect(counting.count < 10)
        for entry in counting.dropLast() { _ = other.merge(entry) }
        #expect(other.lacks(all.digest))
        for entry in counting.suffix(1) { _ = other.merge(entry) }
        #expect(other.digest == all.digest)
    }
}

@Suite struct NamespaceTests {
    @Test func `a restarted member's entries replace its old ones only once all have arrived`() {
        var replica = NoteReplica()
        _ = replica.merge(note(member(1), run: 1, 1, "presence", base: 1))
        _ = replica.merge(note(member(1), run: 1, 2, "a", "old"))
        // The new run keeps "a": version 1 is the claim, version 2 the presence.
        #expect(replica.merge(note(member(1), run: 2, 2, "presence", base: 2)).isEmpty)
        #expect(replica.entry(member(1), "a")?.payload.text == "old")
        let changed = replica.merge(note(member(1), run: 2, 1, "a", "kept"))
        #expect(changed == ["a", "presence"])
        #expect(replica.entry(member(1), "a")?.payload.text == "kept")
    }

    @Test func `an entry of an older instance is ignored`() {
        var replica = NoteReplica()
        _ = replica.merge(note(member(1), run: 2, 1, "presence", base: 1))
        #expect(replica.merge(note(member(1), run: 1, 9, "a")).isEmpty)
        #expect(
            replica.knows(note(member(1), run: 1, 9, "a")))
    }

    @Test func `an update without entries changes nothing, whatever run or version it names`() {
        var replica = NoteReplica()
        _ = replica.merge(note(member(1), 1, "presence", base: 1))
        let known = replica
        let runs = [Instance(start: .max, nonce: .max), known.digest.members[member(1)]?.instance]
        for run in runs.compactMap(\.self) {
            let lie = Delta<String, Note>(
                member: member(1), instance: run, from: .zero, upTo: Version(.max), entries: [])
            #expect(replica.merge(lie).isEmpty)
            #expect(replica == known)
        }
        #expect(replica.merge(note(member(1), run: 2, 1, "presence", base: 1)) == ["presence"])
    }

    @Test func `an entry that arrives early applies, but the digest stops at the gap`() {
        var replica = NoteReplica()
        _ = replica.merge(note(member(1), 1, "presence", base: 1))
        #expect(replica.merge(note(member(1), 3, "b")) == ["b"])
        #expect(replica.digest.members[member(1)]?.version == Version(1))
        _ = replica.merge(note(member(1), 2, "a"))
        #expect(replica.digest.members[member(1)]?.version == Version(3))
    }

    @Test func `garbage collection up to a version deletes those entries, and keeps later ones`() {
        var replica = NoteReplica()
        _ = replica.merge(note(member(1), 1, "presence", base: 1))
        _ = replica.merge(note(member(1), 2, "dead"))
        _ = replica.merge(note(member(1), 3, "live"))
        let changed = replica.merge(note(member(1), 4, "presence", base: 1, floor: 2))
        #expect(changed == ["dead", "presence"])
        #expect(replica.entry(member(1), "live") != nil)
        #expect(replica.merge(note(member(1), 2, "dead")).isEmpty)
    }

    @Test(.long)
    func `a member's keys and out-of-order versions are kept only up to their limits`() {
        var replica = NoteReplica()
        _ = replica.merge(note(member(1), 1, "presence", base: 1))
        for index in 2..<UInt64(ReplicationLimits.entriesPerMember + 50) {
            _ = replica.merge(note(member(1), index, "key\(index)"))
        }
        #expect(
            replica.namespaces[member(1)]?.current?.count == ReplicationLimits.entriesPerMember)
        for index in UInt64(0)..<UInt64(ReplicationLimits.versionsAhead + 50) {
            _ = replica.merge(note(member(2), 3 + 2 * index, "one"))
        }
        #expect(
            replica.namespaces[member(2)]?.incoming?.entries["one"]?.version
                == Version(3 + 2 * UInt64(ReplicationLimits.versionsAhead - 1)))
    }

    @Test func `merging the largest possible version does not overflow`() {
        var replica = NoteReplica()
        _ = replica.merge(note(member(1), .max, "presence", base: .max, floor: .max))
        _ = replica.merge(
            Delta(
                member: member(1), instance: Instance(start: .max, nonce: .max), from: .zero,
                upTo: Version(.max), entries: []))
        #expect(Version(.max).next == Version(.max))
    }
}

@Suite struct LamportClockTests {
    @Test func `the next stamp is above every stamp that was received`() {
        var clock = LamportClock(restartingFrom: LamportStamp(clamping: 10))
        clock.merge(LamportStamp(clamping: 100))
        #expect(clock.tick() == LamportStamp(clamping: 101))
    }

    @Test func `the clock stays at its maximum instead of overflowing`() {
        var clock = LamportClock(restartingFrom: .max)
        #expect(clock.tick() == .max)
        #expect(LamportStamp(clamping: .max) == .max)
        #expect(LamportStamp.max.advanced(by: .max) == .max)
        #expect(clock.isDurable)
        #expect(clock.reserve() == nil)
    }

    @Test func `a restarted clock begins above every stamp that was used`() {
        var clock = LamportClock(restartingFrom: .zero)
        #expect(
            !({
                _ = clock.tick(); return clock.isDurable
            }()))
        guard let ceiling = clock.reserve() else {
            Issue.record("no ceiling was asked for")
            return
        }
        #expect(clock.reserve() == nil, "one write at a time")
        clock.reservationCompleted(ceiling)
        while clock.now < ceiling { _ = clock.tick() }
        #expect(clock.isDurable)
        var next = LamportClock(restartingFrom: ceiling)
        #expect(next.tick() > clock.now)
    }

    @Test func `stamps are reserved on disk in advance, so only the first one waits for a write`() {
        var clock = LamportClock(restartingFrom: .zero)
        var waits = 0
        for _ in 0..<20_000 {
            _ = clock.tick()
            if !clock.isDurable { waits += 1 }
            if let ceiling = clock.reserve() { clock.reservationCompleted(ceiling) }
        }
        #expect(waits == 1, "only the very first stamp waits for the disk")
    }
}
