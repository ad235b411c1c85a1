internal import BylineClient
internal import Synchronization
internal import UnixSignals

/// `byline watch` on a terminal: a live view that updates until it is interrupted.
struct LiveWatch {
    let client: DaemonClient
    let desk: String?
    /// Signals that the view needs to be redrawn.
    private let changes = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
    private let log = Log()

    /// The event log of the view. Events that concern the editor are printed again when the view
    /// closes.
    private final class Log: Sendable {
        /// The ids of the notices on the screen.
        let shownNotices = Mutex<[String]>([])
        private let lines = Mutex<(all: [String], personal: [String])>(([], []))

        var all: [String] { lines.withLock { $0.all } }
        var personal: [String] { lines.withLock { $0.personal } }

        func add(_ text: String, isPersonal: Bool = false) {
            let line = "\(Clock.now().second)  \(text)"
            lines.withLock { lines in
                lines.all = lines.all.suffix(CommandLimits.viewedEvents) + [line]
                if isPersonal { lines.personal.append(line) }
            }
        }
    }

    func run() async throws {
        // Contact the daemon before switching screens, so that an error stays visible.
        var view = NewsroomView()
        view.name = try await client.status().name
        let resizes = await UnixSignalsSequence(trapping: .sigwinch, .sigcont)
        defer { try? Output.lines(log.personal) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            defer { group.cancelAll() }
            group.addTask { for await _ in resizes { changes.continuation.yield() } }
            group.addTask {
                // Keep relative times such as "3 min ago" current.
                while true {
                    try await Task.sleep(for: CommandLimits.viewRefresh)
                    changes.continuation.yield()
                }
            }
            group.addTask { try await follow() }
            group.addTask { [view] in try await show(view) }
            try await group.next()
        }
    }

    private func follow() async throws {
        var memory = WatchMemory()
        var lines = EventLines()
        try await StreamFollower.follow {
            try await client.events(EventFilter(desk: desk))
        } each: { event -> Void? in
            for event in memory.news(event) {
                guard let line = lines.line(for: event), event.name != .snapshot else { continue }
                log.add(line, isPersonal: event.isPersonal)
            }
            changes.continuation.yield()
            return nil
        } reporting: { text in
            log.add(text)
            changes.continuation.yield()
        }
    }

    /// Marks the notices on the screen as seen whenever the editor presses Enter. Drawing them
    /// proves nothing: the terminal may be a detached tmux session.
    private func acknowledge() async {
        for await _ in Keyboard.enterPresses() {
            let notices = log.shownNotices.withLock { $0 }
            // If the daemon does not answer, the notices stay on the screen.
            if !notices.isEmpty { _ = try? await client.see(notices) }
            changes.continuation.yield()
        }
    }

    /// Redraws the view whenever it is out of date, at a limited rate.
    private func show(_ view: NewsroomView) async throws {
        var view = view
        let screen = Screen()
        async let _: Void = acknowledge()
        for await _ in changes.stream {
            do {
                let status = try await client.status()
                view.caveat = status.caveat
                view.isCutOff = status.cutOff
                view.locks = try await client.locks(desk: desk)
                view.members = try await client.presence()
                view.notices = try await client.notices()
                view.hasDaemon = true
            } catch {
                // Closing the view cancels the requests.
                try Task.checkCancellation()
                view.hasDaemon = false
            }
            view.log = log.all
            guard let size = Terminal.size else { return }
            try screen.show(view.lines(within: size, now: Clock.now()))
            let shown = view.notices(within: size.lines).compactMap(\.notice)
            log.shownNotices.withLock { $0 = shown }
            try await Task.sleep(for: CommandLimits.viewPause)
        }
    }
}
