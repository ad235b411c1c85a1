import BylineClient
import DocumentSimulator
import Documents
import Testing

typealias Step = Scenario.Step

func play(
    _ storage: Scenario.Storage, _ programs: [Scenario.Program], _ parts: [Step]...,
    at location: SourceLocation = #_sourceLocation
) -> DocumentRun.Result {
    let run = DocumentRun(Scenario(storage, programs, parts.flatMap(\.self)))
    #expect(run.violation?.text == nil, sourceLocation: location)
    return run.result
}

/// The first act comes after a pause in which the sync tool and the daemons catch up.
func ada(_ acts: Scenario.Act..., after pause: Int = 25_000) -> [Step] {
    steps(0, acts, pause)
}
func grace(_ acts: Scenario.Act..., after pause: Int = 25_000) -> [Step] {
    steps(1, acts, pause)
}

func steps(_ machine: Int, _ acts: [Scenario.Act], _ pause: Int) -> [Step] {
    acts.enumerated().map { Step(machine, $1, after: $0 == 0 ? pause : 3_000) }
}

extension DocumentRun.Result {
    func texts(of machine: Int) -> [String] {
        alerts[machine].map { $0.text(about: "story.md", now: Timestamp(milliseconds: 0)) }
    }
}
