internal import BylineClient
public import LocalAPI
public import NIOCore
public import Newsroom

/// Converts the node's announcements into API events, and passes them to the subscribers and sinks.
public struct EventPublisher: Sendable {
    let hub: EventHub
    /// The event consumers other than the API's subscribers.
    let sinks: EventSinks
    let recent = RecentEvents()
    let rateLimiter = EventRateLimiter()
    let mentions = Mentions()
    private let eventLoop: any EventLoop

    /// Creates a publisher for the node that runs on `eventLoop`.
    public init(hub: EventHub, sinks: EventSinks, eventLoop: any EventLoop) {
        self.hub = hub
        self.sinks = sinks
        self.eventLoop = eventLoop
    }

    /// Publishes the event for an announcement, unless its member is over the rate limit.
    public func publish(_ announcement: Announcement, in state: NewsroomState) {
        guard rateLimiter.admits(announcement, in: state),
            let event = Views(state: state).event(announcement)
        else { return }
        hub.publish(event)
        guard event.name != .refreshed else { return }
        mentions.note(event)
        recent.note(event, in: state)
        sinks.enqueue(event, on: eventLoop)
    }
}
