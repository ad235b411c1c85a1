import Redux

extension Store {
    /// Dispatches `action`, and returns its effects.
    @discardableResult
    func dispatch(_ action: R.Action) -> [R.Effect] {
        var all: [R.Effect] = []
        dispatch(action) { _, effects in all += effects }
        return all
    }
}
