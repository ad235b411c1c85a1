import Redux

/// A minimal reducer for testing the store.
struct Counter: Reducer {
    enum Step: Codable, Sendable, Equatable { case add(Int), reset }

    func reduce(_ state: inout Int, _ action: Step) -> [String] {
        switch action {
        case .add(let amount):
            state += amount
            return ["added \(amount)", "sum \(state)"]
        case .reset:
            state = 0
            return []
        }
    }
}
