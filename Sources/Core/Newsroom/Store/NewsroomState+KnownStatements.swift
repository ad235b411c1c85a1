internal import Replication

extension NewsroomState {
    /// Returns whether a statement is already known, stale or useless, and so need not be verified.
    /// A claim that arrives by multicast and again over four links then costs one verification.
    ///
    /// Call this on the store's state in place: copying the state would cost more than this saves.
    public func knows(_ statement: UnverifiedStatement) -> Bool {
        switch statement {
        // An entry signed by this member's key may come from another machine with the same key.
        case .entry(let entry):
            entry.member != member && log.replica.knows(entry) && !log.replica.contradicts(entry)
        case .beacon(let beacon): peers.knows(beacon)
        case .ack(let ack): locking.claims.knows(ack)
        case .fact(let id): facts.facts[id] != nil
        }
    }
}
