import Foundation
import Newsroom
import TestSupport
import Testing

@testable import Simulator

/// A seed gives the same run in any process, although Swift seeds its hashing differently in each.
@Suite(.long) struct DeterminismTests {
    private func options(_ seed: UInt64, _ policy: LockPolicy = .advisory) -> Options {
        var options = Options(seed: seed, policy: policy, faults: .all)
        options.nodes = 4
        options.minutes = 0.25
        options.hashesEffects = true
        return options
    }

    @Test(arguments: [LockPolicy.advisory, .quorum], [3, 4] as [UInt64])
    func `the same seed gives the same trace twice`(policy: LockPolicy, seed: UInt64) {
        var firstLines: [String] = []
        var secondLines: [String] = []
        let first = Run.play(options(seed, policy)) { firstLines.append($0) }
        let second = Run.play(options(seed, policy)) { secondLines.append($0) }
        #expect(first.traceHash == second.traceHash)
        #expect(zip(firstLines, secondLines).first(where: !=) == nil)
        #expect(first.actions == second.actions && first.actions > 100)
    }

    @Test func `the hash changes with any one answer, event, record or journal task`() throws {
        let one = try ArticleID("one")
        let other = try ArticleID("other")
        let effects: [Effect] = [
            .answer(RequestID(1), .free), .notify(.line(one)), .write(1, [.forgetOwnClaim(one)]),
            .journal(.listSaves),
        ]
        var variants = effects.indices.map { index in effects.filter { $0 != effects[index] } }
        variants += [effects, [.notify(.line(one))], [.notify(.line(other))]]
        variants += [[.answer(RequestID(1), .free)], [.answer(RequestID(1), .cloned)]]
        let hashes = variants.map { effects in
            var trace = Trace()
            trace.mix(effects)
            return trace.hash
        }
        #expect(Set(hashes).count == variants.count)
    }

    @Test func `different seeds give different traces`() {
        let hashes = (1...4).map { Run.play(options($0)).traceHash }
        #expect(Set(hashes).count == 4)
    }

    @Test func `printing the trace does not change a run`() {
        var lines = 0
        let silent = Run.play(options(5))
        let spoken = Run.play(options(5)) { _ in lines += 1 }
        #expect(silent.traceHash == spoken.traceHash && lines > 0)
    }

    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `a run with real signatures violates no invariant either`(policy: LockPolicy) {
        var options = options(6, policy)
        options.signatures = .ed25519
        let real = Run.play(options)
        options.signatures = .keyedHash
        let standIn = Run.play(options)
        #expect(real.violation == nil && standIn.violation == nil)
        #expect(real.traceHash != standIn.traceHash, "the signatures are part of the trace")
    }

    @Test func `the same seed gives the same trace in separate processes`() throws {
        let seed: UInt64 = 7
        let here = String(Run.play(Options(seed: seed, faults: .disk)).traceHash, radix: 16)
        for _ in 0..<2 {
            let there = try output(of: [
                "--seed", "\(seed)", "--faults", "disk", "--signatures", "hash",
            ])
            let words = there.split { $0.isWhitespace || $0.isPunctuation }
            #expect(words.contains { $0.hasSuffix(here) })
        }
    }

    /// Returns the output of the `simulate` that is built beside the tests.
    private func output(of arguments: [String]) throws -> String {
        let tests = try FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")
        let simulate = URL(fileURLWithPath: tests).deletingLastPathComponent()
            .appendingPathComponent("simulate")
        return try TestSupport.Command.run([simulate.path] + arguments)
    }
}
