import Redux
import Testing

@Suite struct StoreTests {
    @Test func `an action's effects are performed before the next action is reduced`() {
        let store = Store(0, reducer: Counter())
        var done: [String] = []
        store.dispatch(.add(1)) { action, effects in
            for effect in effects {
                done.append("\(effect), with \(store.state)")
                if effect == "added 1" {
                    store.enqueue(.add(2))
                    store.enqueue(.reset)
                }
            }
            if action == .reset { done.append("reset") }
        }
        #expect(
            done == [
                "added 1, with 1", "sum 1, with 1", "added 2, with 3", "sum 3, with 3", "reset",
            ])
        #expect(store.state == 0)
    }

    @Test func `enqueueing an action outside a dispatch traps`() async {
        await #expect(processExitsWith: .failure) {
            Store(5, reducer: Counter()).enqueue(.reset)
        }
    }

    @Test func `dispatching inside a dispatch traps`() async {
        await #expect(processExitsWith: .failure) {
            let store = Store(0, reducer: Counter())
            store.dispatch(.add(1)) { _, _ in store.dispatch(.reset) { _, _ in } }
        }
    }

    @Test func `the first middleware wraps the later ones and the reducer`() {
        var seen: [String] = []
        func tracing(_ name: String) -> Middleware<Int, Counter.Step, String> {
            { state, action, next in
                seen.append("\(name) before \(state())")
                let effects = next(action)
                seen.append("\(name) after \(state())")
                return effects + [name]
            }
        }
        let store = Store(0, reducer: Counter(), middleware: [tracing("outer"), tracing("inner")])
        store.dispatch(.add(1)) { _, effects in
            #expect(effects == ["added 1", "sum 1", "inner", "outer"])
        }
        #expect(seen == ["outer before 0", "inner before 0", "inner after 1", "outer after 1"])
    }

    @Test func `an action that middleware drops changes no state and has no effects`() {
        let store = Store(5, reducer: Counter(), middleware: [{ _, _, _ in [] }])
        store.dispatch(.reset) { _, effects in #expect(effects.isEmpty) }
        #expect(store.state == 5)
    }

    @Test func `a subscriber is notified only of changes, after the action's effects`() {
        let store = Store(0, reducer: Counter())
        var heard: [String] = []
        let subscription = store.subscribe(to: { $0 > 2 }) { heard.append("more than 2: \($0)") }
        store.subscribe(to: \.self) { heard.append("\($0)") }
        for step in [Counter.Step.add(0), .add(1), .add(3), .add(1), .reset] {
            store.dispatch(step) { _, effects in heard += effects.prefix(1) }
        }
        #expect(
            heard == [
                "added 0", "added 1", "1", "added 3", "more than 2: true", "4", "added 1", "5",
                "more than 2: false", "0",
            ])
        subscription.end()
        store.dispatch(.add(3)) { _, _ in }
        #expect(heard.last == "3" && heard.count == 11)
    }

    @Test func `an action that a subscriber enqueues is reduced next`() {
        let store = Store(0, reducer: Counter())
        store.subscribe(to: { $0 > 2 }) { if $0 { store.enqueue(.reset) } }
        var states: [Int] = []
        store.dispatch(.add(3)) { _, _ in states.append(store.state) }
        #expect(states == [3, 0])
    }
}
