/// Searches for seeds that detect planted bugs.
public enum PlantedSearch {
    /// Returns the first seed that detects a planted bug, with the violation.
    ///
    /// A seed counts only if it violates the bug's own invariant, and the same run passes without
    /// the bug.
    public static func find(
        _ bug: PlantedBug, seeds: ClosedRange<UInt64>
    ) -> (seed: UInt64, violation: Violation)? {
        for seed in seeds {
            var options = Options(seed: seed, policy: bug.policy, faults: bug.faults)
            options.bug = bug
            options.hasLines = bug.needsLines
            options.hasSessions = bug.needsSessions
            options.hasWriters = bug.needsWriters
            options.hasAgents = bug.needsAgents
            options.isWorkingWeek = bug.needsWorkingWeek
            guard let violation = Run.play(options).violation,
                violation.invariant == bug.invariant
            else { continue }
            options.bug = nil
            if Run.play(options).violation == nil { return (seed, violation) }
        }
        return nil
    }
}
