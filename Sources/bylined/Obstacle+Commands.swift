internal import BylineClient

/// Why a command got no reply.
extension Obstacle {
    static let stopped = Obstacle("bylined is stopping; ask again when it runs")

    /// The disk took nothing; what was asked for is done all the same, or was not begun.
    static func disk(isDone: Bool) -> Obstacle {
        isDone
            ? Obstacle(
                "this is done, but this machine's disk takes no writes, and a restart would forget "
                    + "it; make room on the disk")
            : Obstacle(
                "nothing was changed, because this machine's disk takes no writes: it may be "
                    + "full, or your disk quota used up; make room on it and try again")
    }
}
