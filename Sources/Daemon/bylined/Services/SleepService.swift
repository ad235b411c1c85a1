internal import Logging
internal import Logind
internal import Newsroom
internal import Node
internal import ServiceLifecycle

/// Notifies the node of sleep and wake, and delays the sleep until the announcement is sent.
struct SleepService: Service {
    let node: NodeActor
    let logger: Logger

    func run() async throws {
        let monitor = SleepMonitor(logger: logger)
        await withGracefulShutdownHandler {
            for await event in monitor.events { await handle(event) }
        } onGracefulShutdown: {
            monitor.stop()
        }
    }

    private func handle(_ event: SleepMonitor.Event) async {
        switch event {
        case .sleeping(let inhibitor):
            logger.info("this machine is about to sleep")
            await node.dispatch(.sleeping)
            try? await Task.sleep(for: DaemonLimits.sleepDelay)
            inhibitor?.release()
        case .woke:
            logger.info("this machine is awake")
            await node.dispatch(.woke)
        }
    }
}
