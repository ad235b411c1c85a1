internal import NIOCore

/// Decides when all links pause, so that the owner's event loop can read its other sockets.
///
/// An event loop reads its sockets only when it has no task, and two busy links always leave it
/// one. Without a pause, local requests and beacons would wait until those links are done.
struct LinkPause {
    /// The recent time spent on the links' events. It decays between the events.
    private var work = TimeAmount.zero
    private var lastEventEnd: NIODeadline?
    /// Callbacks that resume the paused links.
    private var resumptions: [() -> Void] = []
    private var end: Scheduled<Void>?

    /// Counts the handling of one event, and returns whether its link must pause.
    mutating func countWork(from start: NIODeadline, to finish: NIODeadline) -> Bool {
        if let lastEventEnd, resumptions.isEmpty {
            let decay = (start - lastEventEnd).nanoseconds / TransportLimits.linkWorkDecayDivisor
            work = max(.zero, work - .nanoseconds(decay))
        }
        lastEventEnd = finish
        work += finish - start
        return work >= TransportLimits.linkWorkAtOnce
    }

    /// Pauses a link, and postpones the end of the pause for all paused links.
    mutating func add(resuming resume: @escaping () -> Void, until newEnd: Scheduled<Void>) {
        resumptions.append(resume)
        exchange(&end, with: newEnd)?.cancel()
    }

    /// Ends the pause, and returns the callbacks that resume the links.
    mutating func finish() -> [() -> Void] {
        work = .zero
        return exchange(&resumptions, with: [])
    }
}
