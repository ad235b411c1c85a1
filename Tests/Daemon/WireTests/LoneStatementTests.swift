import Newsroom
import Testing

@testable import Wire

/// Compares the fast path for a single statement with SwiftProtobuf.
@Suite struct LoneStatementTests {
    private func envelope(_ kind: SingleStatementEnvelope.Kind, _ statement: SignedStatement)
        -> [UInt8]
    {
        Byline_V1_Envelope.filled {
            switch kind {
            case .entry: $0.entries.entries = [statement.field]
            case .beacon: $0.beacons.beacons = [statement.field]
            case .ack: $0.acks.acks = [statement.field]
            }
        }.wireBytes
    }

    private func statement(_ size: Int) -> SignedStatement {
        var random = SplitMix64(seed: UInt64(size))
        return SignedStatement(
            content: randomBytes(size, using: &random), signature: randomBytes(64, using: &random))
    }

    @Test(arguments: [SingleStatementEnvelope.Kind.entry, .beacon, .ack])
    func `the codec for a single statement reads and writes the same bytes as SwiftProtobuf`(
        kind: SingleStatementEnvelope.Kind
    )
        throws
    {
        for statement in (Array(1...300) + [16_000]).map(statement) {
            let bytes = envelope(kind, statement)
            let lone = try #require(SingleStatementEnvelope(envelope: bytes))
            #expect(lone.kind == kind && lone.statement == statement && lone.envelope == bytes)
        }
        for message in try House().messages() {
            #expect(MessageCodec.encode(message) == MessageCodec.envelope(message).wireBytes)
        }
    }

    @Test(arguments: [1, 58, 60, 128, 16_400])
    func `the codec for a single statement accepts only bytes that SwiftProtobuf would write`(
        size: Int
    ) {
        let good = envelope(.beacon, statement(size))
        var spoiled = (0..<80).map { Array(good.dropLast($0)) } + [good + [0x10, 1]]
        for place in Array(0..<10) + [good.count - 66, good.count - 65] {
            spoiled += (0...255).map { Array(good[..<place]) + [$0] + good[(place + 1)...] }
        }
        for bytes in spoiled {
            guard let lone = SingleStatementEnvelope(envelope: bytes) else { continue }
            #expect(envelope(lone.kind, lone.statement) == bytes)
        }
    }
}
