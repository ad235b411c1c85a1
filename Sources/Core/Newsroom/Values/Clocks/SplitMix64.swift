/// A small seeded generator (Steele, Lea and Flood, "Fast Splittable Pseudorandom Number
/// Generators", OOPSLA 2014) for jitter and choices; its seed arrives in an action.
public struct SplitMix64: RandomNumberGenerator, Hashable, Sendable {
    private var state: UInt64

    /// Creates a generator. The same seed gives the same numbers.
    public init(seed: UInt64) { state = seed }

    /// Returns the next 64 bits.
    public mutating func next() -> UInt64 {
        state &+= 0x9e37_79b9_7f4a_7c15
        var bits = state
        bits = (bits ^ (bits >> 30)) &* 0xbf58_476d_1ce4_e5b9
        bits = (bits ^ (bits >> 27)) &* 0x94d0_49bb_1331_11eb
        return bits ^ (bits >> 31)
    }
}

extension SplitMix64 {
    /// Returns the retry delay. Half of it is random, so that claimants that were refused together
    /// do not collide again.
    package mutating func attemptPause(round: Int) -> Span {
        let doubled = NewsroomLimits.attemptPause * (1 << Int64(min(round, 10)))
        let limit = min(doubled, NewsroomLimits.attemptPauseMax).milliseconds
        return .milliseconds(Int64.random(in: limit / 2...limit, using: &self))
    }
}
