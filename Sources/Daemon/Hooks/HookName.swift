internal import BylineClient

/// The names of the hooks. Each is an executable in the home's `hooks` directory.
enum HookName {
    /// The events that run the hook `on-NAME`. ``EventName/taken`` runs `on-claimed`.
    private static let events: Set<EventName> = [
        .lost, .asked, .given, .claimed, .released, .yield,
    ]

    /// Returns the hooks that an event runs, in order.
    static func names(for event: Event) -> [String] {
        let name = event.name == .taken ? .claimed : event.name
        // The new holder did not know of the claim, or this machine was away, so both editors may
        // have changed the text.
        let isConflict = name == .lost && [.tie, .away].contains(event.reason)
        return (events.contains(name) ? ["on-\(name.rawValue)"] : [])
            + (isConflict ? ["on-conflict"] : [])
    }
}
