/// The last steps of a run in the import format of Redux DevTools: each action with its resulting
/// state. Encode it as JSON.
///
/// The field names are those of DevTools' own state (`LiftedState` in
/// `@redux-devtools/instrument`).
public struct DevToolsExport: Encodable {
    private struct Step: Encodable {
        struct Action: Encodable {
            let type: String
            let payload: any Encodable

            private enum CodingKeys: CodingKey { case type, payload }

            func encode(to encoder: any Encoder) throws {
                var fields = encoder.container(keyedBy: CodingKeys.self)
                try fields.encode(type, forKey: .type)
                try fields.encode(payload, forKey: .payload)
            }
        }

        let type = "PERFORM_ACTION"
        let timestamp: Int64
        let action: Action
    }

    private enum Field: CodingKey {
        case actionsById, computedStates, stagedActionIds, skippedActionIds, nextActionId
        case currentStateIndex
    }

    private enum ComputedState: CodingKey { case state }

    /// The maximum number of steps, which is as many as DevTools keeps for a running page.
    public static let mostSteps = 50
    private var steps: [(Step, state: any Encodable)] = []

    /// Creates an export that starts with the initial state.
    ///
    /// - Parameters:
    ///   - state: the initial state.
    ///   - milliseconds: the time that DevTools shows, since 1970.
    public init(_ state: Any, at milliseconds: Int64) {
        self.init(encoding: Inspected(value: state), at: milliseconds)
    }

    /// Creates an export that starts with an initial state that provides its own encoding.
    public init(encoding state: any Encodable, at milliseconds: Int64) {
        add("@@INIT", payload: "", leadingTo: state, at: milliseconds)
    }

    /// Adds an action and its resulting state. Only the last `mostSteps` steps are kept.
    public mutating func add(_ action: Any, leadingTo state: Any, at milliseconds: Int64) {
        var type = "\(Swift.type(of: action))"
        switch Inspection(of: action) {
        case .text(let text): type = text
        case .parts(let title, _): if !title.isEmpty { type = title }
        }
        add(
            type, payload: Inspected(value: action), leadingTo: Inspected(value: state),
            at: milliseconds)
    }

    /// Adds an action, given as a type and a payload, and its resulting state.
    public mutating func add(
        _ type: String, payload: any Encodable, leadingTo state: any Encodable,
        at milliseconds: Int64
    ) {
        let action = Step.Action(type: type, payload: payload)
        steps.append((Step(timestamp: milliseconds, action: action), state))
        if steps.count > DevToolsExport.mostSteps { steps.removeFirst() }
    }

    /// Writes the fields that DevTools reads.
    public func encode(to encoder: any Encoder) throws {
        var fields = encoder.container(keyedBy: Field.self)
        let actions = steps.enumerated().map { ("\($0)", $1.0) }
        try fields.encode(Dictionary(uniqueKeysWithValues: actions), forKey: .actionsById)
        var states = fields.nestedUnkeyedContainer(forKey: .computedStates)
        for step in steps {
            var computed = states.nestedContainer(keyedBy: ComputedState.self)
            try computed.encode(step.state, forKey: .state)
        }
        try fields.encode(Array(steps.indices), forKey: .stagedActionIds)
        try fields.encode([Int](), forKey: .skippedActionIds)
        try fields.encode(steps.count, forKey: .nextActionId)
        try fields.encode(steps.count - 1, forKey: .currentStateIndex)
    }
}

/// Encodes any value as nested objects and strings, using `Inspection`.
private struct Inspected: Encodable {
    let value: Any

    func encode(to encoder: any Encoder) throws {
        switch Inspection(of: value) {
        case .text(let text): try text.encode(to: encoder)
        case .parts(_, let parts):
            let fields = parts.map { ($0.name, Inspected(value: $0.value)) }
            try Dictionary(fields, uniquingKeysWith: { $1 }).encode(to: encoder)
        }
    }
}
