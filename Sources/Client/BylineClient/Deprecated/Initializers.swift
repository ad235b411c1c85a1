@available(*, deprecated, message: "use init(_:_:field:)")
extension APIError {
    /// Creates an error.
    public init(error: Code, message: String) { self.init(error, message) }
}

@available(*, deprecated, message: "use init(_:_:lock:)")
extension CheckAnswer {
    /// Creates an answer whose text is `message`.
    public init(outcome: CheckOutcome, lock: Lock?, message: String? = nil) {
        self.init(outcome, message ?? "", lock: lock)
    }
}

@available(*, deprecated, message: "use the initializer that takes the outcome and a text")
extension LockAnswer {
    /// Creates an answer whose text is `message`.
    public init(
        outcome: Outcome, lock: Lock?, message: String? = nil, refusal: RefusalWord? = nil,
        warning: String? = nil, place: Int? = nil, next: Holder? = nil, question: String? = nil
    ) {
        self.init(
            outcome, message ?? "", lock: lock, refusal: refusal, warning: warning, place: place,
            next: next, question: question)
    }
}

@available(*, deprecated, message: "use the initializer that takes a Holder")
extension Member {
    /// Creates a member from its fields.
    public init(
        member: String, editor: String, device: String, role: String, isSelf: Bool,
        joined: Timestamp?, kind: Kind = .person
    ) {
        self.init(
            Holder(member: member, editor: editor, device: device, isSelf: isSelf, kind: kind),
            role: role, joined: joined)
    }
}

@available(*, deprecated, message: "use the initializer that takes a Holder")
extension Presence {
    /// Creates a presence from its fields.
    public init(
        member: String, editor: String, device: String, state: PresenceState, isSelf: Bool,
        editing: [String], lastHeard: Timestamp?, kind: Kind = .person,
        activity: ActivityState? = nil, lastActive: Timestamp? = nil, viewing: [String] = [],
        agents: [AgentWork] = []
    ) {
        self.init(
            Holder(member: member, editor: editor, device: device, isSelf: isSelf, kind: kind),
            state: state, editing: editing, lastHeard: lastHeard, activity: activity,
            lastActive: lastActive, viewing: viewing, agents: agents)
    }
}
