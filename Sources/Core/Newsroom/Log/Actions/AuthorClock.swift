/// What this node knows of a member's wall clock, by which it dates her application actions.
///
/// An action ages from its emission. If it aged from its delivery, which each start repeats, Ada's
/// daemon would replay Grace's actions of Friday on Monday, but not Ada's own.
struct AuthorClock {
    let now: Time
    /// How far her clock is ahead; nil if this run has not measured that.
    var lead: Span?
    /// When she was last heard, by this machine's clock.
    var lastHeard: WallTime?

    /// Returns when an action was emitted, which is never in the future.
    func emission(of action: ApplicationAction) -> Moment {
        var emitted = action.emitted.deadline(after: (lead ?? .zero) * -1)
        // Her clock is ahead by an unknown amount. The present would make the action young again.
        if lead == nil, emitted > now.wall.deadline(after: NewsroomLimits.clockTolerance) {
            emitted = lastHeard ?? emitted
        }
        let longAgo = NewsroomLimits.actionAge * 2
        let age = now.wall.lead(over: emitted) ?? longAgo
        return now.monotonic - min(max(.zero, age), longAgo)
    }
}
