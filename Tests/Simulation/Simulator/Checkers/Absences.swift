internal import Newsroom
internal import Replication

/// Tracks when each daemon last handled an action, by its own clock. A daemon whose next action
/// comes after more than the horizon drops its claims. Consecutive sleeps with no action between
/// them count as one absence.
struct Absences {
    private var last: [Int: Moment] = [:]

    /// Returns whether the observation is the first action after an absence longer than the
    /// horizon.
    mutating func endsLongAbsence(_ observation: Observation) -> Bool {
        switch observation {
        case .starts(let host, _):
            last[host.index] = nil
        case .reduced(let host, _, _):
            guard let now = host.process?.state.now.monotonic else { return false }
            let before = last.updateValue(now, forKey: host.index)
            return before.map { now - $0 > NewsroomLimits.horizon } ?? false
        default: break
        }
        return false
    }
}
