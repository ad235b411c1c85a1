internal import Logging
internal import NIOCore

/// The one API, as every listener serves it.
final class ServedAPI: Sendable {
    let routes: [Route]
    let board: Board
    let streams: OpenStreams
    let logger: Logger
    let eventLoop: any EventLoop
    /// Runs the tasks of routes on that loop.
    let executor: LoopExecutor

    init(
        routes: [Route], board: Board, pace: StreamPace, logger: Logger, eventLoop: any EventLoop
    ) {
        self.routes = routes
        self.board = board
        self.logger = logger
        self.eventLoop = eventLoop
        streams = OpenStreams(pace: pace)
        executor = LoopExecutor(eventLoop)
    }
}
