/// The limits of joining by six digits. See Protocol.md, Pairing.
package enum PairingLimits {
    /// How long a door stays open.
    package static let door = Duration.seconds(300)
    /// How long one caller may keep it busy.
    package static let link = Duration.seconds(120)
    /// How long either side waits for a frame that needs no person.
    package static let silence = Duration.seconds(5)
    /// How long a newcomer waits for her turn at a busy door.
    package static let turn = Duration.seconds(300)
    /// The milliseconds between her tries. They vary, so that newcomers do not displace each other.
    package static let turnPause = 1_000...3_000
    /// How long a delivered invite may stay unused.
    package static let unusedInvite = Duration.seconds(300)
    /// The failed tries that close the door. Each is one guess in a million.
    package static let tries = 3
    /// The length of the number that both people compare.
    package static let digits = 6
    /// The length of a nonce, and of a commitment.
    package static let nonceBytes = 32
    static let newsroomBytes = 16
}
