import Newsroom
import Replication
import Testing
import Wire

@testable import NewsroomLog

@Suite struct EntryBatchingTests {
    private let entries = (1...UInt64(3)).map { number in
        Signer(identity: Founding.shared.identities[0], newsroom: Founding.shared.newsroom).sign(
            .presence(Presence(base: Version(1))), key: .presence,
            instance: Instance(start: LamportStamp(clamping: 1), nonce: 1),
            version: Version(number), lamport: LamportStamp(clamping: number))
    }

    private func multicast(_ indexes: Int...) -> Effect {
        .multicast(.entries(indexes.map { entries[$0] }))
    }

    private func send(_ indexes: Int..., to links: [UInt64] = [1, 2]) -> Effect {
        .send(.entries(indexes.map { entries[$0] }), to: links.map { LinkID($0) })
    }

    @Test func `entries that go the same way share one message`() {
        let effects = [multicast(0), send(0), .gather, multicast(1), send(1), multicast(2)]
        #expect(effects.batchingEntries() == [multicast(0, 1, 2), send(0, 1), .gather])
    }

    @Test func `no entry overtakes another message, or its own datagram`() {
        let orders: [[Effect]] = [
            [send(0), send(1, to: [1]), send(2)],
            [send(0), .send(.facts([]), to: [LinkID(1)]), send(1)],
            [send(0), .close(LinkID(1)), send(1)],
            [multicast(0), .multicast(.beacons([])), multicast(1)],
            [send(0), multicast(1), send(1)],
        ]
        for effects in orders { #expect(effects.batchingEntries() == effects) }
    }
}
