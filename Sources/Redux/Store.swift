/// Holds one state, and changes it only by reducing actions, one at a time.
///
/// **The contract**: an action is reduced, then all its effects are carried out in order, then
/// subscribers hear what has changed, and only then comes the next action. Nothing dispatches
/// meanwhile: what an effect brings about is queued, as the next action. So a reducer meets no
/// half-finished step, and effects leave in the order of the actions that asked for them.
///
/// ```swift
/// store.dispatch(action) { action, effects in
///     for effect in effects { carryOut(effect) }  // calls `enqueue` for what follows from it
/// }
/// ```
///
/// A store is not `Sendable`: whoever owns it (an actor, an event loop) dispatches synchronously.
public final class Store<R: Reducer> {
    /// The state after the last action. A stored property, so that whoever looks at one field of a
    /// large state several times for each packet copies nothing else.
    public private(set) var state: R.State
    private let reducer: R
    private let middleware: [Middleware<R.State, R.Action, R.Effect>]
    private var queue: [R.Action] = []
    private var subscribers: [(subscription: Subscription, hear: (R.State) -> Void)] = []
    private var isDispatching = false

    /// A store that starts in `state`.
    ///
    /// - Parameter middleware: the first sees an action first.
    public init(
        _ state: R.State, reducer: R,
        middleware: [Middleware<R.State, R.Action, R.Effect>] = []
    ) {
        self.state = state
        self.reducer = reducer
        self.middleware = middleware
    }

    /// What `question` makes of the state, without a copy of it: calling a method of `state` makes
    /// one, which costs more than many an answer where a state has dozens of fields.
    ///
    /// - Precondition: `question` does not ask the same store.
    public func ask<Answer>(_ question: (R.State) -> Answer) -> Answer {
        // Swift copies what might change meanwhile; nobody else changes what is lent so.
        func lend(_ state: inout R.State) -> Answer { question(state) }
        return lend(&state)
    }

    /// Takes `action` in, and then all that was queued meanwhile.
    ///
    /// - Parameter carryOut: called once an action, with the action and its effects in their order;
    ///   they are done when it returns.
    /// - Precondition: not called from a reducer, a middleware, `carryOut` or a subscriber.
    public func dispatch(
        _ action: R.Action, carryOut: (_ action: R.Action, _ effects: [R.Effect]) -> Void
    ) {
        precondition(
            !isDispatching, "dispatched within a dispatch; queue the action with enqueue(_:)")
        isDispatching = true
        defer { isDispatching = false }
        var first = Optional(action)
        // Step 1: take the action that has waited longest.
        while let action = first.take() ?? (queue.count > 0 ? queue.removeFirst() : nil) {
            // Step 2: reduce it; the state is new from here on.
            let effects = reduce(action, from: 0)
            // Step 3: carry out every effect. What one brings about is queued.
            carryOut(action, effects)
            // Step 4: tell subscribers what has changed. Only then comes the next action.
            tellSubscribers()
        }
    }

    /// Has `action` taken in once the effects of the present one are carried out.
    ///
    /// - Precondition: an action is being dispatched.
    public func enqueue(_ action: R.Action) {
        precondition(isDispatching, "queued while nothing is dispatched; dispatch the action")
        queue.append(action)
    }

    /// Tells `listener` the value that `selection` has in the state whenever an action has changed
    /// it, once the action's effects are carried out. The value at hand is not told.
    ///
    /// - Returns: what ends it.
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

    private func tellSubscribers() {
        guard subscribers.count > 0 else { return }
        for subscriber in subscribers where !subscriber.subscription.isOver {
            subscriber.hear(state)
        }
        subscribers.removeAll { $0.subscription.isOver }
    }

    /// Through the middleware from this place on.
    private func reduce(_ action: R.Action, from place: Int) -> [R.Effect] {
        guard place < middleware.count else { return reducer.reduce(&state, action) }
        return middleware[place]({ state }, action) { reduce($0, from: place + 1) }
    }
}

/// What `Store.subscribe` began; it goes on until it is ended.
public final class Subscription {
    fileprivate var isOver = false

    /// Tells the listener nothing more.
    public func end() { isOver = true }
}
