/// The constraints let callers write `Recorder.replay` without generic arguments.
@available(*, deprecated, message: "use an instance of Recorder, and RecordedRun")
extension Recorder where Action == Never, Given == Never {
    /// A middleware that passes each action to `record` before it is reduced.
    public static func middleware<State, Recorded, Effect>(
        _ record: @escaping (Recorded) -> Void
    ) -> Middleware<State, Recorded, Effect> {
        { _, action, next in
            record(action)
            return next(action)
        }
    }

    /// Reduces `actions` in order, ignores their effects, and returns the final state.
    public static func replay<R: Reducer>(
        _ actions: some Sequence<R.Action>, from state: R.State, with reducer: R
    ) -> R.State {
        actions.reduce(into: state) { _ = reducer.reduce(&$0, $1) }
    }
}
