public import Redux

/// The reducer that every node runs, in the daemon and in the simulator.
public struct NewsroomReducer: Reducer {
    private let signing: any Signing
    private let rulebook: Rulebook

    /// Creates a reducer that signs its node's statements and applies the newsroom's lock policy.
    public init(signing: any Signing) { self.init(signing: signing, rulebook: .standard) }

    package init(signing: any Signing, rulebook: Rulebook) {
        self.signing = signing
        self.rulebook = rulebook
    }

    /// Applies `action` to `state`, and returns the effects in the order in which to perform them.
    public func reduce(_ state: inout NewsroomState, _ action: Action) -> [Effect] {
        var out = Outbox(
            signing: signing, rulebook: rulebook, rules: rulebook.lockRules(of: state.policy))
        state.take(action, &out)
        return state.release(&out)
    }
}
