import Foundation
import Redux
import Synchronization
import Testing

@Suite struct RecorderTests {
    typealias Line = RecordLine<Counter.Step, String>

    private let format = RecordFormat(name: "count", version: 2)

    /// A recording in memory, as text.
    private final class Text: Sendable {
        let lines = Mutex<[Data]>([])

        func add(_ line: Line) {
            guard let data = try? JSONEncoder().encode(line) else { return }
            lines.withLock { $0.append(data) }
        }
    }

    /// Returns the recording of a run whose final state is 9.
    private func record() -> [Data] {
        let text = Text()
        let recorder = Recorder(format, of: "a test") { text.add($0) }
        let store = Store(0, reducer: Counter(), middleware: [recorder.middleware()])
        for step in [Counter.Step.add(3), .reset, .add(4), .add(5)] {
            store.dispatch(step) { _, _ in }
            if step == .reset { recorder.note("a word") }
        }
        #expect(store.state == 9)
        return text.lines.withLock { $0 }
    }

    private func read(_ lines: [Data]) throws -> RecordedRun<Counter.Step, String> {
        try RecordedRun(lines, in: format) { try JSONDecoder().decode(Line.self, from: $0) }
    }

    @Test func `replaying a recording gives the same state`() throws {
        let steps = try read(record()).steps
        #expect(steps.map(\.given) == [[], ["a word"], [], []])
        var state = 0
        for step in steps { _ = Counter().reduce(&state, step.action) }
        #expect(state == 9)
    }

    @Test func `a recording of another version is refused with both version numbers`() throws {
        var lines = record()
        let other = RecordFormat(name: "count", version: 3)
        lines[0] = try JSONEncoder().encode(Line.run(other, of: "a test"))
        #expect(throws: RecordError.other(other, expected: format)) { try read(lines) }
        let said = "\(RecordError.other(other, expected: format))"
        #expect(said.contains("version 3") && said.contains("version 2"))
    }

    @Test func `an empty, incomplete or damaged recording is refused`() {
        var lines = record()
        #expect(throws: RecordError.noRecord) { try read([]) }
        #expect(throws: RecordError.noRecord) { try read(Array(lines.prefix(1))) }
        #expect(throws: RecordError.noRecord) { try read(Array(lines.dropFirst())) }
        lines[2] = lines[2].dropLast()
        #expect(throws: RecordError.damaged(line: 3)) { try read(lines) }
    }
}
