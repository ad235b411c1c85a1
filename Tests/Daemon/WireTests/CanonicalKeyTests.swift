import Crypto
import Newsroom
import Replication
import Testing

@testable import Wire

@Suite("Canonical keys")
struct CanonicalKeyTests {
    /// R is the identity and S is zero. This verifies under a small-order point whenever the hash
    /// of the message and key is a multiple of the point's order.
    private let emptySignature: [UInt8] = [1] + Array(repeating: 0, count: 63)

    private let smallOrder = [
        "0100000000000000000000000000000000000000000000000000000000000000",
        "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
        "0000000000000000000000000000000000000000000000000000000000000000",
        "0000000000000000000000000000000000000000000000000000000000000080",
        "26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05",
        "26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc85",
        "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a",
        "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac03fa",
    ]

    @Test("Small-order points, for which BoringSSL accepts forged signatures, are rejected")
    func smallOrderKeys() throws {
        for hex in smallOrder {
            let key = try #require(Bytes32(hex: hex))
            let message = try #require(forgery(under: key))
            #expect(throws: WireError.badKey) {
                try Ed25519Verifier().verify(emptySignature, over: message, by: MemberID(key))
            }
        }
    }

    @Test("A non-canonical key encoding, which BoringSSL accepts, is rejected")
    func nonCanonicalKeys() throws {
        // The non-canonical encodings from p to 2^255 - 1. BoringSSL reduces p + 1 to the identity.
        for low in 0xed...0xff {
            let bytes = [UInt8(low)] + [UInt8](repeating: 0xff, count: 30) + [0x7f]
            for sign: UInt8 in [0, 0x80] {
                let key = try #require(Bytes32(bytes.dropLast() + [0x7f | sign]))
                #expect(!CanonicalKey.accepts(key))
            }
        }
        let identity = try #require(
            Bytes32([0xee] + [UInt8](repeating: 0xff, count: 30) + [0x7f]))
        #expect(forgery(under: identity) != nil)
        #expect(throws: WireError.badKey) {
            try Ed25519Verifier().verify(emptySignature, over: [1], by: MemberID(identity))
        }
    }

    @Test("Generated keys are accepted")
    func honestKeys() {
        var random = SplitMix64(seed: 11)
        for _ in 0..<500 {
            #expect(CanonicalKey.accepts(Identity(using: &random).member.key))
        }
    }

    @Test("Bytes that are not a point on the curve verify no signature")
    func offCurve() throws {
        // No point on the curve has y = 2.
        let key = try #require(Bytes32([2] + [UInt8](repeating: 0, count: 31)))
        #expect(throws: WireError.badSignature) {
            try Ed25519Verifier().verify(emptySignature, over: [1], by: MemberID(key))
        }
    }

    /// A message for which the bare library accepts the empty signature.
    private func forgery(under key: Bytes32) -> [UInt8]? {
        guard let bare = try? Curve25519.Signing.PublicKey(rawRepresentation: key.bytes) else {
            return nil
        }
        return (0..<UInt8.max).map { [$0] }.first {
            bare.isValidSignature(emptySignature, for: $0)
        }
    }
}
