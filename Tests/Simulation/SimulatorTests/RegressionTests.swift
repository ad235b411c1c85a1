import Foundation
import Newsroom
import TestSupport
import Testing

@testable import Simulator

/// Plays the scripts in Regressions, each of which once showed a fault. See Simulation.md, Scripts.
///
/// Each script is played with ten or more timings. A comment `# reaches: BRANCH` or
/// `# detects: BUG` makes the test fail once the script no longer takes that rare branch, or no
/// longer detects that planted bug. `# holds: n0 @story` names the holder at the end.
@Suite(.long) struct RegressionTests {
    private static let directory = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .appendingPathComponent("Regressions")
    private static let names =
        ((try? FileManager.default.contentsOfDirectory(atPath: directory.path)) ?? []).sorted()

    @Test func `the folder of regression scripts is not empty`() { #expect(!Self.names.isEmpty) }

    @Test(arguments: names)
    func `each regression script passes, and still exercises the case it was written for`(
        name: String
    ) throws {
        let text = try String(contentsOf: Self.directory.appending(path: name), encoding: .utf8)
        let scripts = try Self.variants(of: Script(text))
        var reached: Set<RareBranch> = []
        for script in scripts {
            let outcome = Run.play(script)
            #expect(outcome.violation == nil, "timing \(script.timing)")
            reached.formUnion(outcome.rareBranches)
            for match in text.matches(of: /# holds: n(\d+) @(\S+)/) {
                let holders = outcome.holders[try ArticleID(String(match.2))] ?? []
                #expect(holders.map(String.init) == [String(match.1)], "timing \(script.timing)")
            }
        }
        for name in text.matches(of: /# reaches: (\w+)/).map(\.1) {
            #expect(reached.contains(try #require(RareBranch(rawValue: String(name)))))
        }
        for name in text.matches(of: /# detects: (\w+)/).map(\.1) {
            let bug = try #require(PlantedBug(rawValue: String(name)))
            #expect(
                scripts.contains { Run.play($0, bug: bug).violation?.invariant == bug.invariant })
        }
    }

    /// Returns the script with its own timing and with others. A change to the code shifts the
    /// delays of each, but is unlikely to lead all of them past the fault.
    private static func variants(of script: Script) -> [Script] {
        ([script.timing] + (1...10).filter { $0 != script.timing }).map { timing in
            var variant = script
            variant.timing = timing
            return variant
        }
    }
}
