internal import Logging
internal import NIOCore

/// The routes and state that all listeners share.
final class ServedAPI: Sendable {
    let routes: [Route]
    /// The routes by the number of their paths' segments.
    let routesByLength: [Int: [Route]]
    let board: Board
    let streams: OpenStreams
    let logger: Logger
    let eventLoop: any EventLoop
    /// Runs the routes' tasks on `eventLoop`.
    let executor: LoopExecutor

    init(
        routes: [Route], board: Board, pace: StreamLimits, logger: Logger, eventLoop: any EventLoop
    ) {
        self.routes = routes
        routesByLength = Dictionary(grouping: routes, by: \.path.count)
        self.board = board
        self.logger = logger
        self.eventLoop = eventLoop
        streams = OpenStreams(pace: pace)
        executor = LoopExecutor(eventLoop)
    }
}
