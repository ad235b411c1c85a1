import Synchronization
import TestSupport
import Testing

@testable import Folders

@Suite(.enabled(if: Fanotify {} != nil, "needs fanotify")) struct FanotifyTests {
    private final class Counter: Sendable {
        let value = Atomic(0)
    }

    @Test func `a film that plays wakes the watcher only when it starts and ends`() async throws {
        let scratch = try Scratch()
        try scratch.write("film.mp4", String(repeating: "frame\n", count: 30))
        let wakes = Counter()
        let reads = try #require(Fanotify { wakes.value.add(1, ordering: .relaxed) })
        let directory = try #require(reads.add(scratch.root))

        try scratch.sh("while read -r frame; do sleep 0.02; done < film.mp4")
        try await eventually("the watcher is woken", within: .generous) {
            wakes.value.load(ordering: .relaxed) > 0
        }
        let report = try #require(reads.take { true })
        #expect(wakes.value.load(ordering: .relaxed) <= 2)
        #expect(Array(report.files.keys) == [Fanotify.File(directory: directory, name: "film.mp4")])
        #expect(!report.hasGap)
    }
}
