public import Redux

/// The reducer that every node runs, in the daemon and in the simulator.
public struct NewsroomReducer: Reducer {
    private let signing: any Signing

    /// Creates a reducer that signs its node's statements and applies the newsroom's lock policy.
    public init(signing: any Signing) { self.signing = signing }

    /// Applies `action` to `state`, and returns the effects in the order in which to perform them.
    public func reduce(_ state: inout NewsroomState, _ action: Action) -> [Effect] {
        var out = Outbox(signing: signing, clockRule: state.locking.common.advanceClock)
        state.take(action, &out)
        return state.log.release(
            holdsClaimsBack: state.locking.rules.persistsClaimsBeforeSending, &out)
    }
}
