internal import CMalloc
internal import NewsroomAPI
internal import ServiceLifecycle
internal import TimeLimits

/// Keeps a long-running daemon light: it indexes the history, and returns freed memory.
struct UpkeepService: Service {
    let newsroom: LocalNewsroom

    func run() async throws {
        // Unless this is set, glibc raises it with each large block, up to 64 MiB for each thread.
        mallopt(M_TRIM_THRESHOLD, DaemonLimits.spareHeapBytes)
        await cancelWhenGracefulShutdown {
            while !Task.isCancelled {
                let removals = await newsroom.removals
                await newsroom.indexHistory()
                // Freed pages between live ones stay with the process until it asks.
                malloc_trim(0)
                // The index dates the end of a removed member's tenures when it finds them.
                _ = await within(DaemonLimits.upkeepPause) {
                    await newsroom.waitForRemoval(after: removals)
                }
            }
        }
    }
}
