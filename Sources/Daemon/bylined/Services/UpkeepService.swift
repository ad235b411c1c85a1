internal import CMalloc
internal import NewsroomAPI
internal import ServiceLifecycle

/// Keeps a long-running daemon light: it indexes the history, and returns freed memory.
struct UpkeepService: Service {
    let newsroom: LocalNewsroom

    func run() async throws {
        // Unless this is set, glibc raises it with each large block, up to 64 MiB for each thread.
        mallopt(M_TRIM_THRESHOLD, DaemonLimits.spareHeapBytes)
        await cancelWhenGracefulShutdown {
            async let removals: Void = newsroom.indexHistoryAtRosterChanges()
            while !Task.isCancelled {
                await newsroom.indexHistory()
                // Freed pages between live ones stay with the process until it asks.
                malloc_trim(0)
                try? await Task.sleep(for: DaemonLimits.upkeepPause)
            }
            await removals
        }
    }
}
