internal import BylineClient
public import LocalAPI
public import NIOCore
public import Newsroom
internal import Replication
internal import Synchronization

/// Converts the node's announcements into API events, and passes them to the subscribers and sinks.
public struct EventPublisher: Sendable {
    let hub: EventHub
    /// The event consumers other than the API's subscribers.
    let sinks: EventSinks
    let recent = RecentEvents()
    let rateLimiter = EventRateLimiter()
    let mentions = Mentions()
    let alerts = FileAlerts()
    private let known = KnownMembers()
    private let eventLoop: any EventLoop

    /// Creates a publisher for the node that runs on `eventLoop`.
    public init(hub: EventHub, sinks: EventSinks, eventLoop: any EventLoop) {
        self.hub = hub
        self.sinks = sinks
        self.eventLoop = eventLoop
    }

    /// Takes note of the members that the daemon has started with. Any other is new.
    public func setKnownMembers(of state: NewsroomState) {
        known.ids.withLock { $0 = Set(state.roster.orderedIDs) }
    }

    /// Publishes the event for an announcement, unless its member is over the rate limit.
    public func publish(_ announcement: Announcement, in state: NewsroomState) {
        guard rateLimiter.admits(announcement, in: state),
            let event = Views(state: state).event(announcement)
        else { return }
        publish(event, in: state)
        if case .memberHere(let id) = announcement,
            known.ids.withLock({ $0?.insert(id).inserted }) == true,
            state.roster.members[state.member]?.role == .admin
        {
            publish(Views(state: state).arrival(of: id), in: state)
        }
    }

    private func publish(_ event: Event, in state: NewsroomState) {
        hub.publish(event)
        guard event.name != .refreshed else { return }
        mentions.record(event)
        alerts.keepNote(of: event, in: state)
        recent.record(event, in: state)
        sinks.enqueue(event, on: eventLoop)
    }
}

private final class KnownMembers: Sendable {
    let ids = Mutex<Set<MemberID>?>(nil)
}
