/// A Wi-Fi access point. It holds multicast until its next DTIM beacon and never repeats it, while
/// unicast is prompt and loses nothing (RFC 9119).
///
/// A third of the seeds with network faults have one. In a script, `rates dtim=307 fading=50` holds
/// multicast for up to 307 ms, and lets each machine lose 5 % of it.
struct AccessPoint {
    /// The time between two DTIM beacons.
    let period: Delay
    /// The share of multicast that each receiver loses, per thousand.
    let fading: Int

    static let unicastDelay = Delay.milliseconds(2)
    /// A receiver loses all multicast for this long, or none.
    private static let spell = Delay.milliseconds(300)

    /// Returns how long a datagram that is sent now waits.
    func wait(at now: Instant) -> Delay {
        .microseconds(period.microseconds - now.microseconds % period.microseconds)
    }

    /// Returns whether a receiver misses a datagram that is sent now.
    func loses(for host: Host, at now: Instant, seed: UInt64) -> Bool {
        var mixer = Mixer(seed: seed)
        mixer.mix((now + wait(at: now)).microseconds / Self.spell.microseconds)
        mixer.mix(host.index)
        mixer.mix(seed)
        return mixer.value % 1_000 < fading
    }
}
