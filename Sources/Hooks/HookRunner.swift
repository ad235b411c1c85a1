public import BylineClient
internal import Dispatch
internal import Foundation
public import Logging
internal import Synchronization

/// Runs the executables in the home's `hooks` directory when events occur. Each receives the event
/// on standard input, as the JSON that `byline watch --json` prints.
///
/// The caller never waits for a hook. Hooks run on a few serial queues, or lanes. An article always
/// uses the same lane, so its events are delivered in order.
public final class HookRunner: Sendable {
    private let directory: String
    private let home: String
    private let environment: [String: String]
    private let limits: HookLimits
    private let logger: Logger
    private let lanes: [DispatchQueue]
    private let state = Mutex(State())

    private struct State {
        var waiting = 0
        var isClosed = false
        /// The deadline for hooks that are still running when the daemon stops.
        var closing: ContinuousClock.Instant?
        var counts = Counts()
        /// The last error of each hook that has not succeeded since.
        var problems: [String: String] = [:]
    }

    /// Counters since the daemon started.
    public struct Counts: Hashable, Sendable {
        /// The number of hooks that exited with status 0.
        public var done: UInt64 = 0
        /// The number of hooks that could not start, exited with an error or were terminated.
        public var failed: UInt64 = 0
        /// The number of events dropped because the queue was full.
        public var dropped: UInt64 = 0
    }

    /// Creates a runner for the hooks in a home's `hooks` directory.
    ///
    /// - Parameters:
    ///   - location: The daemon's home, which is also the hooks' working directory.
    ///   - limits: The hooks' timeouts.
    public init(of location: HomeLocation, limits: HookLimits = HookLimits(), logger: Logger) {
        home = location.state
        directory = home + "/hooks"
        // Unless the home was given explicitly, a hook finds it by the same variables as the
        // daemon.
        environment = ProcessInfo.processInfo.environment
            .merging(location.named.map { ["BYLINE_HOME": $0] } ?? [:]) { $1 }
        self.limits = limits
        self.logger = logger
        lanes = (0..<HookLimits.atOnce).map { DispatchQueue(label: "byline.hooks.\($0)") }
    }

    /// The counters since the daemon started.
    public var counts: Counts { state.withLock { $0.counts } }

    /// One message for each failing hook.
    public var problems: [String] {
        state.withLock { $0.problems.sorted { $0.key < $1.key }.map(\.value) }
    }

    /// Queues an event's hooks, if the hooks directory exists.
    public func take(_ event: Event) {
        let names = HookName.names(for: event)
        guard !names.isEmpty, let article = event.article, access(directory, F_OK) == 0 else {
            return
        }
        let isTaken = state.withLock { state in
            guard !state.isClosed else { return false }
            guard state.waiting < HookLimits.waiting else {
                state.counts.dropped += 1
                return false
            }
            state.waiting += 1
            return true
        }
        guard isTaken else { return }
        lanes[Self.lane(of: article)].async {
            self.run(names, event, article)
            self.state.withLock { $0.waiting -= 1 }
        }
    }

    /// Stops the runner. Drops the queued events, and waits for running hooks, which get the grace
    /// period to finish.
    public func close() {
        state.withLock {
            $0.isClosed = true
            $0.closing = .now + limits.grace
        }
        for lane in lanes { lane.sync {} }
    }

    private static func lane(of article: String) -> Int {
        Int(article.utf8.reduce(0 as UInt32) { $0 &* 31 &+ UInt32($1) }) % HookLimits.atOnce
    }

    // MARK: Running on a lane

    private func run(_ names: [String], _ event: Event, _ article: String) {
        guard !state.withLock({ $0.isClosed }) else { return }
        for name in names {
            do throws(Obstacle) {
                guard let path = try HookFile.path(of: name, in: directory) else {
                    clear(name)
                    continue
                }
                try run(path, as: name, event, article)
            } catch {
                fail(name, "hook \(name): \(error)")
            }
        }
    }

    private func run(
        _ path: String, as name: String, _ event: Event, _ article: String
    ) throws(Obstacle) {
        guard let input = try? APICoding.encode(event) else {
            throw Obstacle("its event cannot be encoded as JSON; please report this bug")
        }
        let variables = ["BYLINE_EVENT": event.name.rawValue, "BYLINE_ARTICLE": article]
        let process = try HookProcess(
            path: path, in: home, environment: environment.merging(variables) { $1 },
            input: input + Data("\n".utf8))
        let due = ContinuousClock.now + limits.patience
        let how = process.end(within: limits) {
            state.withLock { $0.closing.map { min($0, due) } ?? due }
        }
        let said = String(decoding: process.said, as: UTF8.self)
            .trimmingCharacters(in: .whitespacesAndNewlines)
        guard let how else {
            logger.info(
                "hook \(name) ran", metadata: ["article": "\(article)", "said": "\(said)"])
            clear(name)
            return state.withLock { $0.counts.done += 1 }
        }
        fail(name, "hook \(name) \(how); its output is in bylined's log", said: said)
    }

    private func clear(_ name: String) {
        state.withLock { $0.problems[name] = nil }
    }

    private func fail(_ name: String, _ problem: String, said: String = "") {
        logger.warning("\(problem)", metadata: said.isEmpty ? nil : ["said": "\(said)"])
        state.withLock {
            $0.counts.failed += 1
            $0.problems[name] = problem
        }
    }
}
