import GRDB
import Newsroom
import Replication
import Testing

@testable import Storage

@Suite struct SyncTests {
    private let home: TestHome
    private let repository: Repository
    private let observer = ModeObserver()
    private var cache: NewsroomValues.Record { .memory(.forgetPeerEntries(home.member)) }

    init() throws {
        home = try TestHome()
        repository = try home.repository()
        repository.queue.add(transactionObserver: observer)
    }

    @Test func `only a transaction with nothing but peers' entries commits without a sync`() throws
    {
        try repository.write([cache, .memory(.peerEntries([]))])
        try repository.write([cache, .ceiling(LamportStamp(clamping: 7))])
        let departure = LastSeen(member: home.member, at: .unknown, hasLeft: true)
        try repository.write([.memory(.lastSeen(departure)), cache])
        try repository.write([cache])
        #expect(observer.modes == [.normal, .full, .full, .normal])
        #expect(try repository.queue.inDatabase(mode) == .full)
    }

    @Test func `a failed write of peers' entries leaves the database syncing`() throws {
        try repository.queue.write { try $0.drop(table: "peer_entries") }
        #expect(throws: StorageError.self) { try repository.write([cache]) }
        #expect(try repository.queue.inDatabase(mode) == .full)
    }
}

private func mode(of db: Database) throws -> Database.Synchronous? {
    try Int.fetchOne(db, sql: "PRAGMA synchronous").flatMap(Database.Synchronous.init)
}

/// Records the mode in which each transaction has committed.
private final class ModeObserver: TransactionObserver {
    var modes: [Database.Synchronous?] = []

    func observes(eventsOfKind eventKind: DatabaseEventKind) -> Bool { false }
    func databaseDidChange(with event: DatabaseEvent) {}
    func databaseDidRollback(_ db: Database) {}
    func databaseDidCommit(_ db: Database) { modes.append(try? mode(of: db)) }
}
