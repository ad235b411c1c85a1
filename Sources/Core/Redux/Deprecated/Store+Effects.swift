@available(*, deprecated, message: "use dispatch(_:carryOut:)")
extension Store {
    /// Dispatches `action` and returns its effects, followed by those of any queued actions.
    public func dispatch(_ action: R.Action) -> [R.Effect] {
        var all: [R.Effect] = []
        dispatch(action) { _, effects in all += effects }
        return all
    }
}
