/// Holds one state, and changes it only by reducing actions, one at a time.
///
/// **The contract**: an action is reduced, all its effects are performed in order, and subscribers
/// are notified of changes. Only then does the next action start. Nothing is dispatched in between:
/// an effect's result is queued as a later action. A reducer therefore never sees a half-finished
/// step, and effects are issued in the order of their actions.
///
/// ```swift
/// store.dispatch(action) { action, effects in
///     for effect in effects { carryOut(effect) }  // calls `enqueue` for follow-up actions
/// }
/// ```
///
/// A store is not `Sendable`. Its owner, such as an actor or an event loop, dispatches
/// synchronously.
public final class Store<R: Reducer> {
    /// The state after the last action. It is a stored property, so that reading one field of a
    /// large state, several times per packet, copies nothing else.
    public private(set) var state: R.State
    private let reducer: R
    private let middleware: [Middleware<R.State, R.Action, R.Effect>]
    private var queue: [R.Action] = []
    private var subscribers: [(subscription: Subscription, hear: (R.State) -> Void)] = []
    private var isDispatching = false

    /// Creates a store with an initial state.
    ///
    /// - Parameters:
    ///   - state: the initial state.
    ///   - reducer: applies each action to the state.
    ///   - middleware: the middleware, in the order in which it receives each action.
    public init(
        _ state: R.State, reducer: R,
        middleware: [Middleware<R.State, R.Action, R.Effect>] = []
    ) {
        self.state = state
        self.reducer = reducer
        self.middleware = middleware
    }

    /// Returns the result of `question` for the state, without copying the state. Calling a method
    /// on `state` makes a copy, which often costs more than the query if the state has dozens of
    /// fields.
    ///
    /// - Precondition: `question` does not access the same store.
    public func ask<Answer>(_ question: (R.State) -> Answer) -> Answer {
        // Swift copies a value that might change during a call. `inout` access is exclusive, so it
        // needs no copy.
        func lend(_ state: inout R.State) -> Answer { question(state) }
        return lend(&state)
    }

    /// Dispatches `action`, and then all actions that were queued in the meantime.
    ///
    /// - Parameters:
    ///   - action: the action to reduce.
    ///   - carryOut: called once per action, with the action and its effects in order. It
    ///     must perform the effects before it returns.
    /// - Precondition: not called from a reducer, a middleware, `carryOut` or a subscriber.
    public func dispatch(
        _ action: R.Action, carryOut: (_ action: R.Action, _ effects: [R.Effect]) -> Void
    ) {
        precondition(
            !isDispatching, "dispatched within a dispatch; queue the action with enqueue(_:)")
        isDispatching = true
        defer { isDispatching = false }
        var first = Optional(action)
        // Step 1: take the oldest waiting action.
        while let action = first.take() ?? (queue.count > 0 ? queue.removeFirst() : nil) {
            // Step 2: reduce it, which updates the state.
            let effects = reduce(action, from: 0)
            // Step 3: perform every effect. Resulting actions are queued.
            carryOut(action, effects)
            // Step 4: notify subscribers of changes, before the next action starts.
            notifySubscribers()
        }
    }

    /// Queues `action` for dispatch after the current action's effects have been performed.
    ///
    /// - Precondition: an action is being dispatched.
    public func enqueue(_ action: R.Action) {
        precondition(isDispatching, "enqueued outside a dispatch; call dispatch instead")
        queue.append(action)
    }

    /// Calls `listener` with the value of `selection` whenever an action changes it, after the
    /// action's effects have been performed. It is not called with the initial value.
    ///
    /// - Returns: a subscription with which to stop the calls.
    @discardableResult
    public func subscribe<Value: Equatable>(
        to selection: @escaping (R.State) -> Value, _ listener: @escaping (Value) -> Void
    ) -> Subscription {
        let subscription = Subscription()
        var last = selection(state)
        subscribers.append(
            (
                subscription,
                { state in
                    let value = selection(state)
                    guard value != last else { return }
                    last = value
                    listener(value)
                }
            ))
        return subscription
    }

    private func notifySubscribers() {
        guard subscribers.count > 0 else { return }
        for subscriber in subscribers where !subscriber.subscription.isOver {
            subscriber.hear(state)
        }
        subscribers.removeAll { $0.subscription.isOver }
    }

    /// Passes an action through the middleware from index `place` on, and then to the reducer.
    private func reduce(_ action: R.Action, from place: Int) -> [R.Effect] {
        guard place < middleware.count else { return reducer.reduce(&state, action) }
        return middleware[place]({ state }, action) { reduce($0, from: place + 1) }
    }
}

/// A subscription created by `Store.subscribe`. It stays active until `end()` is called.
public final class Subscription {
    fileprivate var isOver = false

    /// Stops calling the listener.
    public func end() { isOver = true }
}
