/// Exponential backoff: a delay that doubles with every attempt, up to a maximum.
struct RetryDelay {
    let longest: Duration
    private(set) var upcoming = DiscoveryLimits.firstRetry

    mutating func next() -> Duration {
        defer { upcoming = min(upcoming * 2, longest) }
        return upcoming
    }

    /// Restores the initial delay, after a success.
    mutating func reset() {
        upcoming = DiscoveryLimits.firstRetry
    }
}
