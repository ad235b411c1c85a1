import Foundation
import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import Simulator
@testable import Storage

/// After any writes, the simulated disk and the real database give a daemon the same boot state.
@Suite(.long) struct DiskConformanceTests {
    /// A real home in its own directory, and the simulated disk of the same machine.
    private final class Pair {
        let directory: URL
        let repository: Repository
        private var disk: Disk
        let draw: RecordDraw

        init(seed: UInt64) throws {
            draw = RecordDraw(seed: seed)
            directory = FileManager.default.temporaryDirectory
                .appendingPathComponent("byline-disk-\(UUID().uuidString)")
            let founder = draw.founded.identities[0]
            let facts = draw.founded.facts(1)
            let key = draw.founded.newsroomKey
            try Home.create(
                at: directory.path, identity: founder, newsroom: draw.founded.newsroom,
                records: facts.map { .fact($0) } + [.newsroomKey(key)])
            repository = try Home.open(at: directory.path).repository()
            disk = Disk(facts: facts, newsroomKey: key)
        }

        /// Writes to both. Returns whether they agree on the write's success.
        func write(_ records: [Record]) -> Bool {
            let isWritten = disk.apply(records)
            do throws(StorageError) {
                try repository.write(records)
                return isWritten
            } catch {
                guard case .promiseBroken = error else { return false }
                return !isWritten
            }
        }

        /// Returns the boot state of each.
        func boots() throws -> (disk: Boot, database: Boot) {
            let member = draw.founded.identities[0].member
            let newsroom = draw.founded.newsroom
            return (
                disk.boot(member: member, newsroom: newsroom),
                try repository.load(member: member, newsroom: newsroom)
            )
        }

        func remove() throws {
            try repository.close()
            try FileManager.default.removeItem(at: directory)
        }
    }

    @Test(arguments: 1...12 as ClosedRange<UInt64>)
    func `the simulated disk and the database agree after random writes`(seed: UInt64) throws {
        let pair = try Pair(seed: seed)
        for step in 1...120 {
            let records = pair.draw.transaction()
            #expect(pair.write(records), "seed \(seed), step \(step): \(records)")
            guard step.isMultiple(of: 10) else { continue }
            let (disk, database) = try pair.boots()
            #expect(disk == database, "seed \(seed), step \(step)")
        }
        try pair.remove()
    }

    @Test
    func `the simulated disk and the database evict the least recently used address`() throws {
        let pair = try Pair(seed: 1)
        let member = pair.draw.founded.identities[1].member
        func address(_ number: Int) -> Endpoint { Endpoint(host: "h\(number)", port: 1) }
        let count = NewsroomLimits.addresses
        let first = (0..<count).map { Record.peer(member, address($0)) }
        #expect(pair.write(first + [.peer(member, address(0)), .peer(member, address(count))]))
        let (disk, database) = try pair.boots()
        #expect(disk == database)
        #expect(disk.peers.count == count && disk.peers[address(1)] == nil)
        try pair.remove()
    }

    @Test func `given too many notices, the simulated disk and the database delete the same ones`()
        throws
    {
        let pair = try Pair(seed: 2)
        let notices = (1...NewsroomLimits.notices + 9).map {
            pair.draw.notice(stamp: UInt64($0), at: Int64($0 / 4))
        }
        #expect(pair.write(notices.map { .notice($0) }))
        var boots = try pair.boots()
        #expect(boots.disk == boots.database)
        #expect(boots.disk.notices.count == NewsroomLimits.notices)
        #expect(pair.write(notices.suffix(40).map { .noticeSeen($0.claim) }))
        #expect(pair.write(notices.map { .notice($0) }))
        boots = try pair.boots()
        #expect(boots.disk == boots.database)
        try pair.remove()
    }

    @Test func `the simulated disk and the database keep the same recent actions`() throws {
        let pair = try Pair(seed: 3)
        let count = UInt64(NewsroomLimits.actionWindow) + 20
        #expect(pair.write((10...count).map { .ownAction(pair.draw.action(stamp: $0)) }))
        #expect(pair.write([.ownAction(pair.draw.action(stamp: 1))]))
        let (disk, database) = try pair.boots()
        #expect(disk == database)
        #expect(disk.ownActions.count == NewsroomLimits.actionWindow)
        try pair.remove()
    }

    @Test func `the simulated disk and the database retain seen notices equally long`() {
        #expect(Disk.seenNotices == StorageLimits.seenNoticeRetention)
    }

    @Test func `a power cut loses only the peers' entries that came after the last sync`() {
        let draw = RecordDraw(seed: 1)
        var disk = Disk(facts: draw.founded.facts(1), newsroomKey: nil)
        let entry = draw.entry()
        func outcomes() -> Set<[NewsroomEntry]> {
            var random = SplitMix64(seed: 1)
            return Set(
                (0..<32).map { _ in
                    var copy = disk
                    copy.losePower(using: &random)
                    return copy.boot(member: entry.member, newsroom: draw.founded.newsroom)
                        .memory.peerEntries
                })
        }
        disk.apply([.memory(.peerEntries([entry]))])
        #expect(outcomes() == [[], [entry]])
        disk.apply([.ceiling(.zero)])
        #expect(outcomes() == [[], [entry]], "a transaction without a change does not sync")
        disk.apply([.ceiling(LamportStamp(clamping: 7))])
        #expect(outcomes() == [[entry]])
    }
}
