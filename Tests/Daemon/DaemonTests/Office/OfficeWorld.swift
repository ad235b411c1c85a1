import Dispatch
import Foundation
import NIOCore

@testable import NewsroomAPI
@testable import Storage

/// What the machines of an office share. Its daemons and files end with its last reference.
///
/// Only the test's own task may change it.
final class OfficeWorld: @unchecked Sendable {
    let time: SimulatedTime
    let network = MemoryNetwork()
    /// In memory if possible, because a daemon flushes each write.
    let directory =
        (access("/dev/shm", W_OK) == 0 ? "/dev/shm/" : NSTemporaryDirectory()) + "byline-"
        + UUID().uuidString.prefix(8)
    /// By host.
    var runs: [String: DaemonRun] = [:]

    init(hasRealDate: Bool) throws {
        time = SimulatedTime(hasRealDate: hasRealDate)
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: false,
            attributes: [.posixPermissions: 0o700])
    }

    deinit {
        try? FileManager.default.removeItem(atPath: directory)
        Task { [runs] in for run in runs.values { await run.end(isCrash: true) } }
    }

    func settle() async {
        var readings: Int
        repeat {
            readings = time.readings
            for run in runs.values { run.journal.tasks.sync {} }
            network.later {}
            await withCheckedContinuation { idle in
                network.work.notify(queue: .global()) { idle.resume() }
            }
        } while readings != time.readings
    }

    /// Runs `cause`, and waits until it has reached a node, for example through a socket.
    func awaitingAction<Value>(of cause: () async throws -> Value) async rethrows -> Value {
        await settle()
        let readings = time.readings
        let value = try await cause()
        await time.waitForReading(after: readings)
        await settle()
        return value
    }

    func advance(by duration: Duration) async {
        let end = time.elapsed + duration.milliseconds
        let interval = NewsroomAPILimits.refresh.milliseconds
        await settle()
        repeat {
            let refresh = (time.elapsed / interval + 1) * interval
            while let fire = time.nextTimer(until: min(refresh, end)) {
                fire()
                await settle()
            }
            guard time.elapsed == refresh else { return }
            for run in runs.values where !run.clock.isAsleep { await run.refresh() }
        } while time.elapsed < end
    }
}
