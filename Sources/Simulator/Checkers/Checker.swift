internal import Newsroom
internal import Replication
internal import Wire

/// Watches a run for one property; one file a property.
protocol Checker: AnyObject {
    /// Looks at what happened; what is wrong it tells the simulation.
    func observe(_ observation: Observation, in simulation: Simulation)
}

/// What checkers see, as it happens.
enum Observation {
    /// A store took an event in and gave these effects, none of which is carried out yet.
    case reduced(Host, Event, [Effect])
    /// An effect is carried out now, after all that it waited for.
    case carriesOut(Host, Effect)
    /// Bytes from the network were refused before they reached the store.
    case dropped(Host, WireError)
    /// A daemon is about to start from this.
    indirect case starts(Host, Boot)
    /// A daemon has ended, one way or another.
    case stopped(Host)
    /// A machine wakes up; its daemon has not noticed yet.
    case wakes(Host)
    /// An old disk was put back, or the disk was cloned.
    case tainted(Host)
    /// An editor in a healthy office tries to save an article that she claimed today. The refusal
    /// is nil if she may.
    case triesToSave(Host, refusal: String?)
    /// An editor stops trying to save, or has no right to expect that she can.
    case pauses(Host)
    /// The faults are over, and machines that share a key have had time to find out.
    case clonesMet
    /// Ten seconds after the last fault.
    case converged
    /// The end of the run, long after the last fault.
    case finished
}

extension Observation {
    /// The host whose entries, facts or locks may have changed just now. Most of what a node hears
    /// it has heard before: what brings nothing and has no effect is passed over.
    var changedHost: Host? {
        guard case .reduced(let host, let event, let effects) = self else { return nil }
        switch event {
        case .datagram(.beacons, _), .message(_, .beacons), .message(_, .heardBeacons),
            .message(_, .beaconRequest),
            .message(_, .digest), .message(_, .history), .dialFailed, .discovered, .linkDown,
            .networkSurveyed, .networkIdentified:
            return nil
        case .tick where effects.isEmpty, .written where effects.isEmpty: return nil
        case .tick, .started, .command, .datagram, .linkUp, .message, .written, .refused,
            .gathered, .checked, .networkChanged, .sessionClosed, .stopping, .sleeping, .woke,
            .journalAnswered:
            return host
        }
    }
}
