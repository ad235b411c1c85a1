public import Redux

/// The reducer that every node runs, in the daemon and in the simulator.
public struct NewsroomReducer: Reducer {
    private let signing: any Signing
    private let rules: @Sendable (LockPolicy) -> LockRules

    /// Creates a reducer that signs its node's statements and applies the newsroom's lock policy.
    public init(
        signing: any Signing, rules: @escaping @Sendable (LockPolicy) -> LockRules = { $0.rules }
    ) {
        self.signing = signing
        self.rules = rules
    }

    /// Applies `action` to `state`, and returns the effects in the order in which to perform them.
    public func reduce(_ state: inout NewsroomState, _ action: Action) -> [Effect] {
        var out = Outbox(signing: signing, rulesOf: rules, rules: rules(state.policy))
        state.take(action, &out)
        return state.release(&out)
    }
}
