/// A pure step of a state machine: it applies an action to the state and returns effects as values.
///
/// A reducer reads no clock, uses no randomness and does no IO. Everything that it needs arrives in
/// the action. The same actions from the same state produce the same state and effects on any
/// machine.
public protocol Reducer<State, Action, Effect>: Sendable {
    /// The application's entire state.
    associatedtype State: Sendable
    /// An event or a request.
    associatedtype Action: Sendable
    /// A side effect to perform. It is a value, so that tests can compare it.
    associatedtype Effect: Equatable & Sendable

    /// Applies `action` to `state`, and returns the effects in the order in which to perform them.
    func reduce(_ state: inout State, _ action: Action) -> [Effect]
}
