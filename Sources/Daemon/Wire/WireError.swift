/// The reason for rejecting received bytes. Each reason has a counter of the same name. A rejected
/// packet or frame has no other effect.
public enum WireError: String, Error, Hashable, Sendable, CaseIterable, CustomStringConvertible {
    case malformed
    case unknownVersion
    case badSignature
    case badKey
    case otherNewsroom
    case tooLarge
    case tooMany
    case badText
    case notForStrangers
    case unsealable
    case unknownSender
    case otherKey

    /// The problem and the next step.
    public var description: String {
        switch self {
        case .malformed:
            "the bytes do not follow byline's protocol; check that the other side runs byline"
        case .unknownVersion:
            "it uses a later version of byline's protocol; update byline on this machine"
        case .badSignature:
            "the signature does not match the member and the data; it was altered or forged"
        case .badKey:
            """
            the public key is not a canonical Ed25519 key; make a new one with `byline init` or \
            `byline join`
            """
        case .otherNewsroom:
            "it belongs to another newsroom; join that one to take part in it"
        case .tooLarge:
            "it is larger than the protocol allows; shorten titles and notes, or send less at once"
        case .tooMany:
            "it contains more items than the protocol allows; send less at once"
        case .badText:
            "a text is empty, too long, or contains a control character; correct it at its source"
        case .notForStrangers:
            "only members may send this message; wait for the sender's membership records"
        case .unsealable:
            "the packet cannot be decrypted with its sender's key; it was altered or forged"
        case .unknownSender:
            "the packet's sender is not a known member; wait for its membership records"
        case .otherKey:
            "the packet is encrypted with another generation of the newsroom key; sync over a link"
        }
    }
}
