public import BylineClient
internal import Synchronization

/// The locks and members as the daemon's events show them.
final class NewsroomMirror: Sendable {
    /// A colleague's message about a file.
    struct Report: Sendable {
        let notice: ChangeNotice
        let by: Holder
    }

    /// The newsroom at one moment.
    struct View: Sendable {
        fileprivate(set) var snapshot = Snapshot()
        /// The folders that each member watches, or watched when it went.
        fileprivate(set) var folders: [String: [String]] = [:]
        fileprivate var connectivity: Connectivity?
        /// Since when the daemon does not answer; nil while it does.
        fileprivate(set) var awaySince: ContinuousClock.Instant? = .now

        var isLive: Bool { awaySince == nil }

        func lock(of article: String) -> Lock? { snapshot.lock(of: article) }

        /// A colleague's lock that keeps this editor out; nil for one that is only last known.
        func colleaguesLock(of article: String) -> Lock? {
            guard isLive, let lock = lock(of: article), !lock.holder.isSelf, lock.keepsOthersOut,
                connectivity == .connected || snapshot.member(lock.holder.member)?.state == .here
            else { return nil }
            return lock
        }

        /// Takes a lock from an answer, which may be ahead of the events.
        mutating func note(_ lock: Lock?) { snapshot.note(lock) }
    }

    private let state = Mutex((view: View(), reports: [Report]()))

    /// The newsroom now, and the colleagues' messages since the last call.
    func take() -> (view: View, reports: [Report]) {
        state.withLock { ($0.view, exchange(&$0.reports, with: [])) }
    }

    /// Follows the daemon through its restarts, until the task is cancelled.
    func follow(_ client: DaemonClient, wake: @Sendable () -> Void) async {
        repeat {
            try? await read(client, wake: wake)
            state.withLock { $0.view.awaySince = $0.view.awaySince ?? .now }
        } while (try? await Task.sleep(for: FolderLimits.retry)) != nil
    }

    private func read(_ client: DaemonClient, wake: @Sendable () -> Void) async throws {
        for try await event in try await client.events() {
            if let action = event.action {
                guard !action.emission.by.isSelf, let notice = ChangeNotice.carried(by: action)
                else { continue }
                state.withLock { $0.reports.append(Report(notice: notice, by: action.emission.by)) }
            } else {
                state.withLock { Self.apply(event, to: &$0.view) }
            }
            wake()
        }
    }

    private static func apply(_ event: Event, to view: inout View) {
        view.connectivity = event.daemon?.connectivity ?? view.connectivity
        for member in event.presence ?? [] { view.folders[member.member] = member.folders }
        view.snapshot.follow(event)
        if event.name == .snapshot { view.awaySince = nil }
    }
}

extension Lock {
    /// Whether an ordinary claim by somebody else would be refused.
    public var keepsOthersOut: Bool { state != .orphaned || changes?.state.isUnsaved == true }
}
