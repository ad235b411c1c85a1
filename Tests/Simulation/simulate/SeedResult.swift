internal import Newsroom
internal import Simulator

/// The result of one seed. A worker writes it as one line of JSON.
struct SeedResult: Codable {
    struct Failure: Codable {
        let invariant: String
        let what: String
    }

    let seed: UInt64
    /// Sixteen hexadecimal digits, or nil if the run did not finish.
    var traceHash: String?
    var failure: Failure?
    var milliseconds: Int64 = 0
    var actions: UInt64 = 0
    /// The rare branches that the run took.
    var branches: [String] = []
    /// The invariants that were not checked in full.
    var exemptions: [String] = []
}

extension SeedResult {
    init(_ outcome: Outcome) {
        let digits = String(outcome.traceHash, radix: 16)
        self.init(
            seed: outcome.seed,
            traceHash: String(repeating: "0", count: 16 - digits.count) + digits,
            failure: outcome.violation.map {
                Failure(
                    invariant: $0.invariant.rawValue, what: "at \($0.milliseconds) ms: \($0.what)")
            },
            milliseconds: outcome.milliseconds, actions: outcome.actions,
            branches: outcome.rareBranches.map(\.rawValue).sorted(),
            exemptions: outcome.exemptions.map(\.rawValue))
    }

    func line(_ runs: RunOptions) -> String {
        guard let failure else { return "seed \(seed): passed, trace hash \(traceHash ?? "-")" }
        return "\(failure.invariant): seed \(seed) \(failure.what)"
            + (traceHash.map { ", trace hash \($0)" } ?? "")
            + "; to replay: \(runs.replay(seed: seed))"
    }
}
