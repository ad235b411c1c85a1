import Dispatch
import Newsroom
import Node
import Storage
import Synchronization

/// A daemon's real database, behind a switch.
final class TestDisk: RecordStore {
    enum Mode { case working, stalled, full }

    private typealias Write = ([Record], @Sendable (Result<Void, StorageError>) -> Void)

    let repository: Repository
    private let network: MemoryNetwork
    private let state = Mutex((mode: Mode.working, stalled: [Write]()))

    init(_ repository: Repository, on network: MemoryNetwork) {
        self.repository = repository
        self.network = network
    }

    func switchTo(_ mode: Mode) {
        let stalled = state.withLock { exchange(&$0, with: (mode, [])).stalled }
        for (records, completion) in stalled { write(records, completion: completion) }
    }

    func write(
        _ records: [Record], completion: @escaping @Sendable (Result<Void, StorageError>) -> Void
    ) {
        let mode = state.withLock {
            if $0.mode == .stalled { $0.stalled.append((records, completion)) }
            return $0.mode
        }
        if mode == .full { completion(.failure(.full(path: "byline.sqlite"))) }
        guard mode == .working else { return }
        network.work.enter()
        repository.write(records) { [network] result in
            completion(result)
            network.later { network.work.leave() }
        }
    }
}
