internal import Crypto

/// The keys that TLS has proved on one link. A machine in the middle has two links, and must use a
/// key of its own on each.
package struct LinkKeys: Hashable, Sendable {
    let admin: [UInt8]
    let newcomer: [UInt8]

    package init(admin: [UInt8], newcomer: [UInt8]) {
        self.admin = admin
        self.newcomer = newcomer
    }

    /// Fixes the newcomer's share of the digits before she has seen the admin's.
    package func commitment(to nonce: [UInt8], of party: Party) -> [UInt8] {
        hash("byline pairing commitment", [nonce] + party.fields)
    }

    package func digits(
        _ greeting: Greeting, adminNonce: [UInt8], _ party: Party, newcomerNonce: [UInt8]
    ) -> Digits {
        let fields = [adminNonce, newcomerNonce] + greeting.fields + party.fields
        let start = hash("byline pairing digits", fields).prefix(8)
        return Digits(number: start.reduce(0) { $0 << 8 | UInt64($1) })
    }

    private func hash(_ label: String, _ fields: [[UInt8]]) -> [UInt8] {
        Array(SHA256.hash(data: PairingFrame.join([Array(label.utf8), admin, newcomer] + fields)))
    }
}

/// The six digits that the newcomer reads out, and the admin types.
package struct Digits: Hashable, Sendable, CustomStringConvertible {
    private static let range: UInt64 = 1_000_000
    private let value: UInt64

    init(number: UInt64) { value = number % Self.range }

    /// Reads the digits of any script, and ignores blanks and hyphens.
    package init?(typed: String) {
        let characters = typed.filter { !$0.isWhitespace && $0 != "-" }
        let values = characters.compactMap(\.wholeNumberValue).filter { (0...9).contains($0) }
        guard characters.count == PairingLimits.digits, values.count == characters.count else {
            return nil
        }
        self.init(number: values.reduce(0) { $0 * 10 + UInt64($1) })
    }

    /// Such as "042 917".
    package var description: String {
        let padded = String(Self.range + value).dropFirst()
        return "\(padded.prefix(3)) \(padded.suffix(3))"
    }
}
