import Newsroom
import TestSupport
import Testing

@testable import Simulator

@Suite(.long) struct ScriptTests {
    @Test(arguments: 1...3 as ClosedRange<UInt64>, [LockPolicy.advisory, .quorum])
    func `a seed's script can be printed, parsed and replayed with the same steps`(
        seed: UInt64, policy: LockPolicy
    ) throws {
        var options = Options(seed: seed, policy: policy)
        options.hasWriters = true
        options.hasAgents = true
        options.minutes = 0.25
        let outcome = Run.play(options)
        let script = try #require(outcome.script)
        #expect(try Script(script.description) == script)
        let again = Run.play(script)
        #expect(again.script == script && again.violation == nil)
        #expect(again.milliseconds == outcome.milliseconds)
    }

    @Test func `a failing run shrinks to a few steps that fail in the same way`() throws {
        let bug = PlantedBug.noticeNotSent
        let seed = try #require(PlantedSearch.find(bug, seeds: 1...20)).seed
        var options = Options(seed: seed, faults: bug.faults)
        options.bug = bug
        let long = try #require(Run.play(options).script)
        var shrinker = try #require(Shrinker(long, bug: bug))
        shrinker.shrink()
        let short = try Script(shrinker.script.description)
        #expect(short.steps.count <= 7 && long.steps.count > 7, "\(short)")
        #expect(Run.play(short, bug: bug).violation?.invariant == bug.invariant)
        #expect(Shrinker(short) == nil, "without the bug it passes")
    }

    @Test(arguments: [
        ("", "first step"), ("0 options\n1 heal", "the last"), ("options", "begin with a time"),
        ("0 options\n1 dance\n2 recover", "unknown verb \"dance\""),
        ("0 options\n1 claim n0 story\n2 recover", "unknown word \"story\""),
        ("0 options\n3 heal\n2 recover", "earlier"),
    ])
    func `an invalid script is refused with the cause`(text: String, cause: String) {
        let error = #expect(throws: ScriptError.self) { try Script(text) }
        #expect(error?.description.contains(cause) == true)
    }

    @Test func `a script with impossible steps runs without a violation`() throws {
        let text = """
            0 options
            0 found members=2
            3 claim n7 @story
            3 claim n0
            3 crash
            3 rollback n1
            3 close n0 session=4
            3 cut n0>n9
            4 recover
            """
        #expect(Run.play(try Script(text)).violation == nil)
    }
}
