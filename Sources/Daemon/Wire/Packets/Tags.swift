public import NewsroomValues
public import Replication

/// An opaque id for a member or a newsroom, sent in cleartext in multicast and mDNS. Members of the
/// newsroom can resolve it, and it reveals nothing to strangers.
public struct Tag<Subject>: Hashable, Sendable, CustomStringConvertible {
    /// 64 bits of a digest.
    public let number: UInt64

    init(number: UInt64) { self.number = number }

    private init(_ label: String, _ bytes: [UInt8]) {
        let digest = Bytes32(sha256: Array(label.utf8) + bytes)
        number = digest.words.0
    }

    /// Parses 16 hexadecimal digits. Returns nil for any other text.
    public init?(hex: String) {
        guard hex.utf8.count == 16, !hex.utf8.contains(UInt8(ascii: "+")),
            let number = UInt64(hex, radix: 16)
        else { return nil }
        self.number = number
    }

    /// 16 lower-case hexadecimal digits.
    public var description: String { number.hex }
}

public typealias MemberTag = Tag<MemberID>

public typealias NewsroomTag = Tag<NewsroomID>

extension Tag<MemberID> {
    public init(_ member: MemberID, in newsroom: NewsroomID) {
        self.init("byline member tag", newsroom.bytes + member.key.bytes)
    }
}

extension Tag<NewsroomID> {
    public init(_ newsroom: NewsroomID) {
        self.init("byline newsroom tag", newsroom.bytes)
    }
}
