internal import Foundation

/// Distributes seeds over child processes. A crash or hang counts as a failure of the child's
/// current seed, and the rest of its block goes to another child.
struct Pool {
    private struct Worker {
        let child: Child
        /// The seeds that the worker has not reported yet. It is running the first.
        var block: ClosedRange<UInt64>?
    }

    private let arguments: [String]
    private let jobs: Int
    /// The seeds that have not been assigned to a worker.
    private var open: [ClosedRange<UInt64>]
    private var workers: [Worker] = []

    init(_ arguments: [String], seeds: ClosedRange<UInt64>, jobs: Int) {
        self.arguments = arguments
        self.jobs = jobs
        open = [seeds]
    }

    /// Runs all seeds and passes each result to `onResult` as it arrives.
    mutating func run(_ onResult: (SeedResult) -> Void) throws {
        while true {
            while workers.count < jobs, let block = nextBlock() {
                workers.append(try start(block))
            }
            guard !workers.isEmpty else { return }
            var descriptors = workers.map {
                pollfd(fd: $0.child.descriptor, events: Int16(POLLIN), revents: 0)
            }
            guard poll(&descriptors, UInt(descriptors.count), -1) > 0 else { continue }
            for index in descriptors.indices.reversed() where descriptors[index].revents != 0 {
                try listen(to: index, onResult)
            }
        }
    }

    private mutating func nextBlock() -> ClosedRange<UInt64>? {
        guard let seeds = open.popLast() else { return nil }
        let length = seeds.upperBound - seeds.lowerBound
        // Starting a child takes time, so blocks are large. They shrink so that all workers stay
        // busy until the end (guided self-scheduling; Polychronopoulos and Kuck 1987).
        let share = jobs == 1 ? length : length / UInt64(jobs) / 2
        let blockSize = min(63, share) + 1
        guard length >= blockSize else { return seeds }
        let last = seeds.lowerBound + (blockSize - 1)
        open.append((last + 1)...seeds.upperBound)
        return seeds.lowerBound...last
    }

    private func start(_ block: ClosedRange<UInt64>) throws -> Worker {
        let range = ["--from", "\(block.lowerBound)", "--through", "\(block.upperBound)"]
        return Worker(child: try Child(["worker"] + range + arguments), block: block)
    }

    private mutating func listen(to index: Int, _ onResult: (SeedResult) -> Void) throws {
        guard let lines = workers[index].child.read() else {
            let worker = workers.remove(at: index)
            return reap(worker, onResult)
        }
        for line in lines {
            let result = try JSONDecoder().decode(SeedResult.self, from: Data(line.utf8))
            workers[index].block = Pool.rest(of: workers[index].block, after: result.seed)
            onResult(result)
        }
    }

    /// Reaps a worker. If it ended early, reports its current seed as failed and requeues the rest.
    private mutating func reap(_ worker: Worker, _ onResult: (SeedResult) -> Void) {
        let end = worker.child.wait()
        guard let block = worker.block else { return }
        let failure: SeedResult.Failure
        switch end {
        case .killed(SIGPROF):
            failure = .init(
                invariant: "hang",
                what: "used more than \(WorkerCommand.cpuLimitSeconds) CPU seconds")
        case .killed(let signal):
            failure = .init(invariant: "I11", what: "crashed with signal \(signal)")
        case .exited(let status):
            failure = .init(invariant: "I11", what: "exited early with status \(status)")
        }
        onResult(SeedResult(seed: block.lowerBound, failure: failure))
        if let rest = Pool.rest(of: block, after: block.lowerBound) { open.append(rest) }
    }

    private static func rest(
        of block: ClosedRange<UInt64>?, after seed: UInt64
    ) -> ClosedRange<UInt64>? {
        block.flatMap { seed < $0.upperBound ? (seed + 1)...$0.upperBound : nil }
    }
}
