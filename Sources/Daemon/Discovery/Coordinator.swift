internal import Logging

/// Selects the backend, and converts the backends' reports into events. Runs on the loop's thread.
///
/// In mode `auto`, the avahi-daemon backend always exists, either running or waiting. The embedded
/// backend is the fallback while it waits.
final class Coordinator {
    let settings: DiscoverySettings
    let loop: PollLoop
    let names: InstanceNames

    private var daemon: AvahiDaemonBackend?
    private var embedded: EmbeddedBackend?
    private var sessions: [DiscoveryState.Backend: Int] = [:]
    private var sessionCount = 0
    private var table = SightingTable()
    private var state: DiscoveryState?
    private var hasReachedDaemon = false
    private var starter: PollTimer?
    private var fallback: PollTimer?
    private var lingering: [Int: PollTimer] = [:]
    /// The name prefixes of the services that are not resolved.
    private var skipped: Set<String> = []
    private var skipping: PollTimer?

    init(_ settings: DiscoverySettings, _ loop: PollLoop) {
        self.settings = settings
        self.loop = loop
        names = InstanceNames(memberTag: settings.advertisement.memberTag, run: settings.run)
    }

    func startSoon() {
        starter = PollTimer(loop, after: .zero) { [unowned self] in start() }
    }

    private func start() {
        starter = nil
        switch settings.mode {
        case .auto, .avahi:
            let backend = AvahiDaemonBackend(self)
            daemon = backend
            backend.start()
        case .embedded: startEmbedded()
        case .off: enter(.off)
        }
    }

    /// Withdraws the service and frees everything. No events follow.
    func stop() {
        starter = nil
        fallback = nil
        lingering = [:]
        skipping = nil
        daemon?.stop()
        daemon = nil
        embedded?.stop()
        embedded = nil
    }

    func skip(_ prefixes: Set<String>) {
        skipped = prefixes
        // On the loop's thread, where all other calls to the backends run.
        skipping = PollTimer(loop, after: .zero) { [unowned self] in
            daemon?.browser?.updateResolutions()
            embedded?.browser?.updateResolutions()
        }
    }

    func isSkipped(_ name: String) -> Bool {
        skipped.contains(InstanceNames.prefix(ofInstance: name))
    }

    private func startEmbedded() {
        guard embedded == nil else { return }
        let backend = EmbeddedBackend(self)
        embedded = backend
        backend.start()
    }

    // MARK: Reports from backends

    /// Returns a unique number for a new session with a backend.
    func nextSession(_ kind: DiscoveryState.Backend) -> Int {
        sessionCount += 1
        sessions[kind] = sessionCount
        return sessionCount
    }

    /// Records that a backend is browsing and announcing.
    func backendStarted(_ kind: DiscoveryState.Backend) {
        if kind == .avahi {
            hasReachedDaemon = true
            fallback = nil
            embedded?.stop()
            embedded = nil
            if let session = sessions.removeValue(forKey: .embedded) {
                expireSightingsLater(session)
            }
        }
        enter(.running(kind))
    }

    /// Records that a backend is unavailable for `reason` and is retrying.
    func backendUnavailable(_ kind: DiscoveryState.Backend, _ reason: String) {
        if kind == .avahi { scheduleFallback() }
        if kind == .embedded || embedded == nil { enter(.waiting(reason)) }
    }

    func recordSighting(_ resolved: ResolvedService, at key: SightingKey) {
        emit(table.record(resolved, at: key))
    }

    func removeSighting(_ key: SightingKey) { emit(table.remove(key)) }

    private func scheduleFallback() {
        guard settings.mode == .auto, embedded == nil, fallback == nil else { return }
        // Skip the grace period if avahi-daemon was never reached, because it is not restarting.
        let grace = hasReachedDaemon ? DiscoveryLimits.fallbackGrace : .zero
        fallback = PollTimer(loop, after: grace) { [unowned self] in
            fallback = nil
            startEmbedded()
        }
    }

    /// Expires the sightings of an ended session after `DiscoveryLimits.sightingLinger`. They are
    /// no longer updated.
    func expireSightingsLater(_ session: Int) {
        lingering[session] = PollTimer(loop, after: DiscoveryLimits.sightingLinger) {
            [unowned self] in
            lingering[session] = nil
            for event in table.removeAll(session: session) { emit(event) }
        }
    }

    private func enter(_ newState: DiscoveryState) {
        guard newState != state else { return }
        state = newState
        switch newState {
        case .off: settings.logger.info("discovery is switched off")
        case .running(let backend):
            settings.logger.info("discovery is running", metadata: ["by": "\(backend)"])
        case .waiting(let reason):
            settings.logger.notice("discovery is waiting", metadata: ["why": "\(reason)"])
        }
        settings.handler(.stateChanged(newState))
    }

    private func emit(_ event: DiscoveryEvent?) {
        if let event { settings.handler(event) }
    }
}
