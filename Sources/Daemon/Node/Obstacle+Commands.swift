package import BylineClient

/// The errors of commands that got no reply.
extension Obstacle {
    static let stopped = Obstacle("bylined is stopping; try again once it is running")

    /// Returns the error for a failed disk write. `isDone` is true if the command took effect
    /// anyway.
    package static func disk(isDone: Bool) -> Obstacle {
        isDone
            ? Obstacle(
                "the change was made, but this machine cannot write to its disk, so a "
                    + "restart would lose it; free some disk space")
            : Obstacle(
                "nothing was changed, because this machine cannot write to its disk: the "
                    + "disk may be full, or your quota used up; free some space and try again")
    }
}
