internal import BylineClient
internal import Newsroom
internal import Redux
internal import Synchronization

/// The daemon's most recent events and the state before them, for inspecting a running daemon in
/// Redux DevTools.
final class RecentEvents: Sendable {
    /// Encodes to the DevTools import format.
    struct Steps: Encodable, Sendable {
        /// The presence and locks before the first event.
        var contents = Snapshot()
        /// A slice, which drops its first element without moving the others.
        var events: ArraySlice<(event: Event, milliseconds: Int64)> = []

        func encode(to encoder: any Encoder) throws {
            var contents = contents
            var export = DevToolsExport(encoding: contents, at: events.first?.milliseconds ?? 0)
            for (event, milliseconds) in events {
                contents.applyWithinLimit(event)
                export.add(
                    "byline/\(event.name.rawValue)", payload: event, leadingTo: contents,
                    at: milliseconds)
            }
            try export.encode(to: encoder)
        }
    }

    private let kept = Mutex(Steps())

    /// The events recorded so far.
    var steps: Steps { kept.withLock { $0 } }

    /// Records an event. The initial sync produces no individual events, so `caughtUp` restarts the
    /// list from a snapshot.
    func record(_ event: Event, in state: NewsroomState) {
        let contents = event.name == .caughtUp ? Views(state: state).currentSnapshot : nil
        let milliseconds = state.now.wall.millisecondsSinceEpoch
        kept.withLock { kept in
            if let contents { kept = Steps(contents: contents) }
            // The initial state counts as one step.
            if kept.events.count == DevToolsExport.mostSteps - 1 {
                kept.contents.applyWithinLimit(kept.events.removeFirst().event)
            }
            kept.events.append((event, milliseconds))
        }
    }
}

extension Views {
    fileprivate var currentSnapshot: Snapshot {
        let listed = state.contests
            .compactMap { $1.lock != nil || !$1.pending.isEmpty ? $0 : nil }
            .sorted().prefix(NewsroomAPILimits.devToolsLocks)
        return Snapshot(
            Event(.snapshot, "") {
                $0.presence = presence()
                $0.locks = listed.flatMap(locks(of:))
            })
    }
}

extension Snapshot {
    fileprivate mutating func applyWithinLimit(_ event: Event) {
        let isNewLock = event.lock.map { lock(of: $0.article) == nil } ?? false
        guard !isNewLock || lockCount < NewsroomAPILimits.devToolsLocks else { return }
        apply(event)
    }
}
