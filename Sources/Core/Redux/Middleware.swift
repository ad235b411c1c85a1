/// A wrapper around a store's dispatch, as in Redux. It receives each action before the reducer
/// does, may change or drop it, and sees the resulting effects.
///
/// - Parameters:
///   - state: reads the store's state, before or after `next`.
///   - action: the dispatched action.
///   - next: the next middleware, or the reducer.
/// - Returns: the effects to pass to the caller of `dispatch`.
public typealias Middleware<State, Action, Effect> = (
    _ state: () -> State, _ action: Action, _ next: (Action) -> [Effect]
) -> [Effect]
