import Replication
import Testing

/// A node's own writes are validated, because an invalid one would make peers discard its entries.
@Suite struct AppendTests {
    @Test func `consecutive versions are appended, and a new instance starts at version 1`() {
        var replica = NoteReplica()
        #expect(replica.append(note(member(1), 1, "presence", base: 1)) == ["presence"])
        #expect(replica.append(note(member(1), 2, "a")) == ["a"])
        #expect(replica.append(note(member(1), 3, "presence", base: 1, floor: 1)) == ["presence"])
        #expect(replica.append(note(member(1), run: 2, 1, "presence", base: 1)).contains("a"))
    }

    @Test func `appending the same version twice traps`() async {
        await #expect(processExitsWith: .failure) {
            var replica = NoteReplica()
            _ = replica.append(note(member(1), 1, "presence", base: 1))
            _ = replica.append(note(member(1), 1, "a"))
        }
    }

    @Test func `appending an entry that lowers the garbage-collected version traps`() async {
        await #expect(processExitsWith: .failure) {
            var replica = NoteReplica()
            _ = replica.append(note(member(1), 1, "presence", base: 1))
            _ = replica.append(note(member(1), 2, "presence", base: 1, floor: 1))
            _ = replica.append(note(member(1), 3, "presence", base: 1, floor: 0))
        }
    }
}
