internal import BylineClient

/// The hooks there are: each is an executable of this name in the home's directory `hooks`.
enum HookName {
    /// Each has the hook `on-NAME`, and ``EventName/taken`` that of a claim.
    private static let events: Set<EventName> = [
        .lost, .asked, .given, .claimed, .released, .yield,
    ]

    /// The hooks that an event runs, in their order.
    static func names(for event: Event) -> [String] {
        let name = event.name == .taken ? .claimed : event.name
        // Whoever has it now had not known of the claim, or this machine was away: both may have
        // written.
        let isConflict = name == .lost && [.tie, .away].contains(event.reason)
        return (events.contains(name) ? ["on-\(name.rawValue)"] : [])
            + (isConflict ? ["on-conflict"] : [])
    }
}
